/** What one process prints: messages on stdout, and its log on stderr. A bad line is marked, and the next one counts. */
import { isUtf8 } from "node:buffer";
import type { NodeId } from "../../../../shared/ids.ts";
import { LogTail, plainLines } from "../../../../shared/text/log.ts";
import { parseMessage } from "../../../../shared/kinds/program/host/message.ts";
import {
  endlessLine,
  flawedLine,
  invalidText,
  unfinishedLine,
  unknownParticipant,
} from "../../../../shared/kinds/program/host/sentences.ts";
import type { Host } from "./host.ts";
import { LineReader } from "../../../lab/hosting/line-reader.ts";
import type { Spawned } from "../../../lab/hosting/workplace.ts";

const messageBytesMax = 16 * 2 ** 20;
const logLineBytesMax = 2 ** 20;
/** A line that does not grow for this long has been left without its end. */
const stuckMs = 2_000;

export class ProgramOutput {
  readonly stdout: LineReader;
  readonly stderr: LineReader;
  readonly log = new LogTail();
  /** Makes the sentence about the last line that was dropped. */
  complaint: (() => string) | null = null;
  readonly #node: NodeId;
  readonly #host: Host;
  #wasStuck = false;

  constructor(node: NodeId, { stdout, stderr, secrets }: Spawned, host: Host) {
    this.#node = node;
    this.#host = host;
    this.stdout = new LineReader(stdout, messageBytesMax, {
      onLines: (bytes) => this.#takeLines(bytes),
      onLongLine: (head) => this.#complain("endless-line", () => endlessLine(node, head, messageBytesMax)),
    });
    this.stderr = new LineReader(stderr, logLineBytesMax, {
      onLines: (bytes) => this.#takeLog(secrets.hideValues(bytes.toString())),
      onLongLine: (head) => this.#takeLog(secrets.hideValues(`${head}…`)),
    });
  }

  /** Call it now and then while the process runs. */
  lookForUnfinishedLines(): void {
    if (this.stderr.isStuckFor(stuckMs)) this.stderr.finishLine();
    const isStuck = this.stdout.isStuckFor(stuckMs);
    if (isStuck && !this.#wasStuck) {
      const sentence = () => unfinishedLine(this.#node, this.stdout.unfinished);
      this.#host.misbehaviours.warn(this.#node, "no-newline", sentence);
    }
    this.#wasStuck = isStuck;
  }

  /** Each line is decoded by itself, so that a recorded body keeps no other line in memory. */
  #takeLines(bytes: Buffer): void {
    const isValid = isUtf8(bytes);
    for (let from = 0; from <= bytes.length;) {
      const found = bytes.indexOf(0x0a, from);
      const end = found === -1 ? bytes.length : found;
      const line = bytes.toString("utf8", from, end);
      if (!isValid && !isUtf8(bytes.subarray(from, end)))
        this.#host.misbehaviours.warn(this.#node, "not-utf8", () => invalidText(this.#node, line));
      this.#takeLine(line);
      from = end + 1;
    }
  }

  #takeLine(line: string): void {
    const node = this.#node;
    const { router, nodes } = this.#host;
    const message = parseMessage(line);
    if ("flaw" in message) return this.#complain(message.flaw, () => flawedLine(node, line, message));
    const unknown = !router.knows(message.dest)
      ? "dest"
      : message.src === node || router.knows(message.src)
        ? null
        : "src";
    if (unknown === null) return router.send(node, message);
    this.#complain(`unknown-${unknown}`, () =>
      unknownParticipant(node, line, unknown, message[unknown], nodes),
    );
  }

  #complain(kind: string, sentence: () => string): void {
    this.complaint = sentence;
    this.#host.misbehaviours.warn(this.#node, kind, sentence);
  }

  #takeLog(text: string): void {
    const lines = plainLines(text);
    const { trace, logs, options } = this.#host;
    this.log.add(lines);
    logs.get(this.#node)?.add(lines);
    if (lines.trim() !== "") trace.log(this.#node, lines);
    options.onLog?.(this.#node, lines);
  }
}
