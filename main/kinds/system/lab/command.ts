/** A process of a node, or a command of its set-up, with its output. Servers log on either stream, so both count alike. */
import { setTimeout as wait } from "node:timers/promises";
import { withoutPassword } from "../../../../shared/kinds/system/cluster-password.ts";
import { passwordHider } from "../../../../shared/kinds/system/passwords.ts";
import { LogTail, plainLines } from "../../../../shared/text/log.ts";
import { LineReader } from "../../../lab/hosting/line-reader.ts";
import type { ProcessTree } from "../../../lab/hosting/process-tree.ts";
import type { Spawned } from "../../../lab/hosting/workplace.ts";
import type { NodeLog } from "./node-log.ts";

const lineBytesMax = 65_536;
/** The last output may come a moment after the end of the process. */
const endingMs = 1_000;
/** So many lines are searched for the reason of a failure. */
const reasonLines = 100;

export type Exit = Awaited<Spawned["exited"]>;

export class Command {
  readonly name: string;
  readonly cwd: string;
  readonly pid: number;
  readonly tree: ProcessTree;
  /** Resolves when all its processes have ended, and its output was read. */
  readonly ended: Promise<Exit>;
  readonly startedAt = performance.now();
  hasExited = false;
  readonly #readers: readonly LineReader[];
  readonly #tail = new LogTail();

  constructor(name: string, cwd: string, spawned: Spawned, log: NodeLog, password: string) {
    this.name = name;
    this.cwd = cwd;
    this.pid = spawned.pid;
    this.tree = spawned.tree;
    this.#readers = [spawned.stdout, spawned.stderr].map((stream) => {
      const hidePasswords = passwordHider();
      const take = (text: string) => {
        const lines = hidePasswords(spawned.secrets.hideValues(withoutPassword(plainLines(text), password)));
        this.#tail.add(lines);
        log.add(name, lines);
      };
      return new LineReader(stream, lineBytesMax, {
        onLines: (bytes: Buffer) => take(bytes.toString()),
        onLongLine: (head: string) => take(`${head}…`),
      });
    });
    spawned.stdin.on("error", () => undefined);
    this.ended = this.#untilEnded(spawned);
  }

  /** Its last lines, with one that has no end yet, such as a question for a password. */
  lastLines(): string[] {
    for (const reader of this.#readers) reader.finishLine();
    return this.#tail.last(reasonLines);
  }

  async #untilEnded({ exited, stdin, stdout, stderr }: Spawned): Promise<Exit> {
    const exit = await exited;
    this.hasExited = true;
    const closed = Promise.all(this.#readers.map((reader) => reader.closed));
    await Promise.race([closed, wait(endingMs, undefined, { ref: false })]);
    for (const stream of [stdin, stdout, stderr]) stream.destroy();
    for (const reader of this.#readers) reader.finishLine();
    return exit;
  }
}
