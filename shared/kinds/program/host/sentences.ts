/** What the host says when a program misbehaves. Each sentence quotes the program, and says what to do. */
import { inShort } from "../../../checks/value.ts";
import { escapeLine } from "../../../text/escape.ts";
import { listed } from "../../../text/listed.ts";
import { crashLine, quoted } from "../../../text/log.ts";
import { serviceNames } from "../settings.ts";
import type { Failure } from "../types.ts";
import type { Flaw } from "./message.ts";

const nodesNamedMax = 6;

const dropped = (node: string, line: string, why: string) =>
  `${node} printed ${quoted(line.trimEnd())}, which was dropped: ${why}`;

export function flawedLine(node: string, line: string, flaw: Flaw): string {
  switch (flaw.flaw) {
    case "not-json":
      if (line.trim() === "")
        return `${node} printed an empty line on stdout. End each message with one newline only.`;
      return dropped(node, line, `it is not a JSON object. ${adviceOnText(line.trim())}`);
    case "extra-field":
      return dropped(
        node,
        line,
        `a message has only "src", "dest" and "body". Move ${inShort(flaw.field)} into the body.`,
      );
    case "bad-body":
      return dropped(node, line, 'it needs an object as "body". Put "type" and the other fields there.');
    case "bad-src":
      return dropped(node, line, 'it needs a string as "src". Use the "node_id" of init.');
    case "bad-dest":
      return dropped(node, line, 'it needs a string as "dest". A reply goes to the "src" of its request.');
  }
}

function adviceOnText(line: string): string {
  if (/^\{.*\}\s*\{\s*"/.test(line)) return "End each message with a newline.";
  if (line === "{") return "Print each message on one line, without indentation.";
  if (/^\{\s*(?:'|\w+:)/.test(line)) return "Print messages with the language's JSON encoder.";
  if (line.startsWith("{"))
    return "Print each message with its newline in one piece, under a lock if there are threads.";
  return "Only messages belong on stdout: print everything else on stderr.";
}

export function unknownParticipant(
  node: string,
  line: string,
  field: "src" | "dest",
  name: string,
  nodes: readonly string[],
): string {
  const some = nodes.length > nodesNamedMax ? `${nodes[0]} to ${nodes.at(-1)}` : listed(nodes);
  const advice =
    field === "src"
      ? 'Use the "node_id" of init, and send nothing before init.'
      : `The nodes are ${some}, and the services are ${listed(serviceNames)}.`;
  return dropped(node, line, `its "${field}" is ${inShort(name)}, and nobody has that name. ${advice}`);
}

export const invalidText = (node: string, line: string): string =>
  `${node} printed bytes that are not UTF-8, and they were replaced: ${quoted(line)}. Write stdout in UTF-8.`;

export const unreadableBody = (node: string, body: string): string =>
  dropped(node, body, "a number in it is too large, or it is nested too deeply. Send smaller values.");

export const endlessLine = (node: string, head: string, bytesMax: number): string =>
  `${node} printed more than ${bytesMax / 2 ** 20} MB without a newline, and the line was dropped. It begins with ${quoted(head)}. End each message with a newline.`;

export const unfinishedLine = (node: string, text: string): string =>
  `${node} printed ${quoted(text)} without a newline, so it was not sent. End each message with a newline, and flush stdout.`;

export const notReading = (node: string): string =>
  `${node} has stopped reading stdin, and its messages pile up. Keep reading while a handler waits for a reply or a lock.`;

export const closedStream = (node: string, stream: "stdin" | "stdout", log: readonly string[]): string =>
  `${node} has closed its ${stream}, so it cannot ${stream === "stdin" ? "receive" : "send"} messages. Keep ${stream} open.${fromLog(log)}`;

export const strayReplies = {
  "no-in-reply-to": 'Set "in_reply_to" to the "msg_id" of the request, as a number.',
  "unexpected-reply":
    'The client waits for no reply with that "in_reply_to". Answer each request once, with its "msg_id".',
  "departed-client": 'That client has left. Answer each request once, and send the reply to its "src".',
} as const;

export const strayReply = (
  node: string,
  client: string,
  body: string,
  kind: keyof typeof strayReplies,
): string => `${node} sent ${quoted(body)} to ${client}, which ignored it. ${strayReplies[kind]}`;

/** What is known of a process that has not answered. */
export interface Silence {
  readonly unfinished: string;
  /** The sentence about the last dropped line. */
  readonly complaint: string | null;
  readonly log: readonly string[];
}

/** `type` is "init", or that of a request of the set-up. */
export function failedStart(
  node: string,
  type: string,
  { code, message }: Failure,
  silence: Silence,
): string {
  const handler = `Add a handler for "${type}" that replies with "${type}_ok".`;
  const said = escapeLine(message);
  const log = fromLog(silence.log);
  if (code === "malformed-reply") return said;
  if (code === "not-supported") return `${node} does not know ${type}. ${said} ${handler}`;
  if (code !== "timeout") return `${node} refused ${type}. ${said} It must reply with "${type}_ok".${log}`;
  if (silence.unfinished !== "") return `${said} ${unfinishedLine("It", silence.unfinished)}${log}`;
  if (silence.complaint !== null) return `${said} ${silence.complaint}${log}`;
  if (type !== "init") return `${said} ${handler}${log}`;
  return `${said} Read stdin line by line without waiting for its end, and flush stdout after each message.${log}`;
}

export interface Ending {
  readonly code: number | null;
  readonly signal: string | null;
  /** The request of the start that it had not answered yet. */
  readonly before: string | null;
  readonly hasLeftProcesses: boolean;
  readonly log: readonly string[];
}

/** The exit code of cmd for an unknown command, and of the python.exe that only leads to the Store. */
const notInstalledOnWindows = 9009;

export function endedByItself(node: string, { code, signal, before, hasLeftProcesses, log }: Ending): string {
  const how = signal === null ? `ended with exit code ${code}` : `was ended by ${signal}`;
  const ended = `${node} ${how}${before === null ? "" : ` before it answered ${before}`}.${fromLog(log)}`;
  if (signal === "SIGKILL")
    return `${ended} The lab did not do that: check whether the machine ran out of memory.`;
  if (code === notInstalledOnWindows)
    return `${ended} On Windows, this code means that a program is not installed. For Python, install it, and write python in place of python3.`;
  if (log.some((line) => /\/dev\/std/.test(line) && /ENXIO|no such device/i.test(line)))
    return `${ended} Use the language's own stdin and stdout: without mkfifo, the files in /dev cannot be opened.`;
  if (code === 0 && hasLeftProcesses)
    return `${ended} It left a process in the background, which was ended too. Run the node in the foreground.`;
  if (code === 0) return `${ended} A node must keep reading stdin until it is killed.`;
  if (
    before === "init" &&
    log.some((line) => /no such file|not found|cannot find|could not find|no module/i.test(line))
  )
    return `${ended} Nodes run in a temporary folder: use whole paths, and build the program first.`;
  return `${ended} ${log.length === 0 ? "Its stderr is empty: log errors there." : "Fix that error."}`;
}

const placeLine = /^\s*(?:File "|at )|\.go:\d+/;

const show = (lines: readonly string[]) => lines.map((line) => quoted(line.trim(), 240)).join(", ");

/** The part of stderr that most likely explains a failure, as a sentence after a space; "" when there is none. */
function fromLog(log: readonly string[]): string {
  if (log.length === 0) return "";
  const at = log.findLastIndex((line) => crashLine.test(line));
  if (at === -1) return ` Its stderr ends with ${show(log.slice(-2))}.`;
  const [crash = "", ...after] = log.slice(at);
  // Rust puts the message below the place. Python puts the place above the message.
  const more = crash.endsWith(":")
    ? after[0]
    : (after.find((line) => placeLine.test(line)) ??
      log.slice(0, at).findLast((line) => placeLine.test(line)));
  return ` Its stderr says ${show(more === undefined ? [crash] : [crash, more])}.`;
}
