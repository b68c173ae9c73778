/** What the lab says when a server misbehaves. Each text quotes the end of the server's output, and says what to do. */
import { listed } from "../../../../shared/text/listed.ts";
import { hidePasswords } from "../../../../shared/kinds/system/passwords.ts";
import { crashLine, plainLines, quoted } from "../../../../shared/text/log.ts";
import type { Exit } from "./command.ts";
import type { CommandResult } from "./driver/types.ts";

const quoteCharsMax = 400;

/** A command as a sentence names it, with its last lines. */
export interface Culprit {
  readonly node: string;
  readonly name: string;
  readonly lines: readonly string[];
}

/** Where and as whom a command ran. */
export interface Surroundings {
  readonly cwd: string;
  /** The system file names no other folder than the node's. */
  readonly isNodeFolder: boolean;
  readonly isNobody: boolean;
}

const seconds = (ms: number) => `${ms / 1_000} s`;
const howOf = ({ code, signal }: Exit) =>
  signal === null ? `ended with exit code ${code}` : `was ended by ${signal}`;

const subjectOf = ({ name, node }: Culprit) => (name === node ? name : `${name} on ${node}`);

const show = (shown: readonly string[]) => shown.map((line) => quoted(line.trim(), quoteCharsMax)).join(", ");

const portInUse = /address (?:already )?in use/i;
const notFound = /no such file|missing script/i;
const complaint =
  /error\b|exception\b|\b(?:fatal|panic|denied|cannot|can't|could not|failed|invalid|unknown|unrecognized|not defined|in use)\b/i;

/** The end of the output, after the last complaint above it. A stack or a usage text often follows the reason. */
function outputOf({ lines }: Culprit): string {
  if (lines.length === 0) return "It has printed nothing.";
  const usage = lines.findIndex((line) => /^\s*usage\b/i.test(line));
  const said = lines.slice(0, usage > 0 ? usage : undefined);
  const [reason] = [portInUse, crashLine, notFound, complaint].flatMap(
    (pattern) => said.findLast((line) => pattern.test(line)) ?? [],
  );
  const end = lines.slice(-3);
  if (reason === undefined || end.includes(reason)) return `Its output ends with ${show(end)}.`;
  return `Its output says ${show([reason])}, and ends with ${show(end.slice(-1))}.`;
}

const hasPortInUse = ({ lines }: Culprit) => lines.some((line) => portInUse.test(line));

const ownPorts =
  'Each node needs ports of its own: name every port of the server under "ports", and pass it on as {NAME.listen.port}, or turn it off.';

function adviceOn(culprit: Culprit, exit: Exit, { cwd, isNodeFolder, isNobody }: Surroundings): string {
  const says = (pattern: RegExp) => culprit.lines.some((line) => pattern.test(line));
  if (exit.signal === "SIGKILL")
    return "The lab did not do that: check whether the machine ran out of memory.";
  if (hasPortInUse(culprit)) return ownPorts;
  if (isNobody && says(/permission denied|EACCES/i))
    return 'It runs as "nobody": let that account read its files, or run the lab as an ordinary user.';
  if (process.getuid?.() === 0 && !isNobody && says(/\b(?:as|with) "?root\b|"root" execution/i))
    return 'Set "root: false" in the system file, or run the lab as an ordinary user.';
  const folder = isNodeFolder
    ? `It ran in the node's own folder, ${cwd}. To run it beside the system file, add cwd: "{here}".`
    : `It ran in ${cwd}.`;
  return `Check its command and its files in the system file. ${folder}`;
}

/** The first sentence about a process that has ended by itself. */
export const endHeadline = (culprit: Culprit, exit: Exit, hasServed: boolean): string =>
  `${subjectOf(culprit)} ${howOf(exit)}${hasServed ? "" : " before it was ready"}.`;

export function endedByItself(
  culprit: Culprit,
  exit: Exit,
  hasServed: boolean,
  around: Surroundings,
): string {
  const foreground = "Use the server's flag or setting that keeps it in the foreground.";
  if (exit.code === 0 && exit.hasLeftProcesses)
    return `${subjectOf(culprit)} went to the background, and was ended. ${outputOf(culprit)} ${foreground}`;
  const ended = `${endHeadline(culprit, exit, hasServed)} ${outputOf(culprit)}`;
  if (hasServed && exit.signal !== "SIGKILL")
    return culprit.lines.length === 0 ? ended : `${ended} Look for the reason in its output.`;
  if (exit.code === 0) return `${ended} A server must keep running. ${foreground}`;
  return `${ended} ${adviceOn(culprit, exit, around)}`;
}

export const restarts = (culprit: Culprit, exit: Exit): string =>
  `${subjectOf(culprit)} ${howOf(exit)}, and is started again. ${outputOf(culprit)} Only the first restart in the cluster gets this warning.`;

export const setUpFailed = (culprit: Culprit, exit: Exit, around: Surroundings): string =>
  `The set-up command ${culprit.name} on ${culprit.node} ${howOf(exit)}. ${outputOf(culprit)} ${adviceOn(culprit, exit, around)}`;

export const setUpHangs = (culprit: Culprit, ms: number): string =>
  `The set-up command ${culprit.name} on ${culprit.node} has not ended within ${seconds(ms)}. ${outputOf(culprit)} Put a server under "processes", or raise "ready-within".`;

export const setUpLeftProcess = (node: string, name: string): string =>
  `The set-up command ${name} on ${node} left a process in the background, which was ended: start, use and stop it in one script.`;

export const neededIsDown = (node: string, needed: string): string =>
  `${node} cannot be set up, because it needs ${needed}, which does not run: start ${needed} first.`;

export const neededInCircle = (node: string, needed: string): string =>
  `${node} cannot be set up, because it needs ${needed}, which waits for ${node}: remove one of the "needs".`;

export const portTaken = (node: string, port: string, address: string): string =>
  `${node} cannot start, because another program has taken its port "${port}", ${address}: end that program, or start a new cluster.`;

const forWorkers = 'If it is a worker, give it "listens: []" and "clients: false".';

/** `others`: the addresses on which it listens instead. */
export function neverListens(
  culprit: Culprit,
  port: string,
  address: string,
  others: readonly string[],
  ms: number,
): string {
  const instead = others.length === 0 ? "" : ` It listens on ${listed(others)}.`;
  const advice = hasPortInUse(culprit)
    ? ownPorts
    : `Pass it {${port}.listen} or {${port}.listen.port}${others.length === 0 ? ', or raise "ready-within"' : ""}. ${forWorkers}`;
  return `${culprit.name} on ${culprit.node} does not listen on its port "${port}", ${address}, after ${seconds(ms)}.${instead} ${outputOf(culprit)} ${advice}`;
}

export const neverReady = (culprit: Culprit, why: string, ms: number): string =>
  `${culprit.node} listens, but is not ready after ${seconds(ms)}: ${why.replace(/\.$/, "")}. ${outputOf(culprit)} Check what it waits for, or raise "ready-within".`;

/** A clause for `neverReady`. */
export function checkFailed(
  name: string,
  { code, stdout, stderr }: CommandResult,
  prints: string | undefined,
): string {
  const how =
    code === 0
      ? `does not print /${prints}/`
      : code === null
        ? "does not end"
        : `ends with exit code ${code}`;
  const lines = hidePasswords(plainLines(`${stdout.slice(-2_000)}\n${stderr.slice(-2_000)}`))
    .split("\n")
    .filter((line) => line.trim() !== "");
  return `${name} ${how}${lines.length === 0 ? "" : `, and says ${show(lines.slice(-2))}`}`;
}

export const neverStops = (culprit: Culprit, signal: string, ms: number): string =>
  `${culprit.name} on ${culprit.node} has not ended within ${seconds(ms)} of ${signal}, and was killed. ${outputOf(culprit)} Name the signal that ends it as "stop" of the process.`;

export const listensInPublic = (node: string, addresses: readonly string[]): string =>
  `${node} listens on ${listed(addresses)}, so other machines may reach it: bind it to 127.0.0.1 in the system file.`;

export const slowNotes =
  'The regular expression of "log.show" takes too long, so there are no more notes: remove a repetition inside a repetition, such as (.*)*.';
