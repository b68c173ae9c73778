/** Reads the files of an import. Their content tells their format. Several files are parts of the same run. */
import { badInput, unsupportedFormat } from "../../contract/errors.ts";
import { isRecord } from "../../events/detail.ts";
import { isOrdered, ownDrafts } from "./events.ts";
import { type Execution, executionOf } from "./execution.ts";
import { onlyMetricsOrLogs, unknownJson } from "./foreign.ts";
import { behindSpace, depthMax, scan } from "./json.ts";
import { valuesIn } from "./json-values.ts";
import { compiled, groupsOf, type LogOptions } from "./pattern.ts";
import { roleOf, rolesIn } from "./plain/fields.ts";
import { linesOf, matchedLines } from "./plain/lines.ts";
import { plainDrafts } from "./plain/read.ts";
import { type InputFile, namesOf, Problems, refusal } from "./problems.ts";
import { type Format, recognise, type Recognised } from "./recognise.ts";
import { MemoryBudget, tooLarge } from "./room.ts";
import { runsOf } from "./runs.ts";
import type { Draft } from "./settle.ts";
import type { Stream } from "./streams.ts";
import { otherSignals } from "./traces/omissions.ts";
import { traceDrafts } from "./traces/read.ts";

export interface ReadOptions extends LogOptions {
  /** Without it, everything is read. */
  readonly room?: MemoryBudget;
}

const advice: Readonly<Record<Format, string>> = {
  trace: "A trace needs spans, each with an id and the time of its start.",
  events: 'JSON Lines need one object on each line, with at least "node" and "name".',
  log: "For a log with vector clocks, give a pattern with the groups host, clock and event. For a log with times, give the groups timestamp, host, request and event.",
  plain:
    "A log needs a time on each line. For a log in an unusual format, give a pattern with the groups timestamp, host, request and event.",
};

const formatNames: Readonly<Record<Format, string>> = {
  trace: "a trace",
  events: "JSON Lines",
  log: "a log with vector clocks",
  plain: "a log with times",
};

const hasContent = ({ text, bytes }: InputFile) => bytes !== undefined || /\S/.test(text);
/** Of a file that was cut, nobody knows that. */
const isEmpty = (file: InputFile): boolean => !hasContent(file) && file.isCut !== true;

/** Throws LabError when the files hold no event. */
export function readExecutions(given: readonly InputFile[], options: ReadOptions): Execution[] {
  const files = given.filter(hasContent);
  const [first] = files;
  if (first === undefined) {
    const cut = given.find((file) => !isEmpty(file));
    if (cut === undefined) throw badInput(`${given[0]!.name} is empty.`);
    throw refusal({ file: cut, offset: cut.text.length }, tooLarge);
  }
  const { pattern, room = new MemoryBudget() } = options;
  const binary = files.find(({ bytes }) => bytes !== undefined);
  if (pattern !== undefined && binary !== undefined)
    throw unsupportedFormat(`${binary.name} is OTLP in protobuf: import it without a pattern.`);
  const recognised = pattern === undefined ? files.map(recognise) : [];
  const format = pattern === undefined ? commonFormat(recognised, room) : formatOfPattern(pattern);
  const streams = recognised.flatMap((file) => file.streams);
  const drafts = (problems: Problems): Draft[] => {
    if (format !== "plain") return (format === "trace" ? traceDrafts : eventDrafts)(streams, room, problems);
    const own = pattern === undefined ? null : compiled(pattern, "pattern", []);
    const sources = files.map((file) =>
      own === null
        ? linesOf(file, room.valueCharsMax, problems)
        : matchedLines(withPlainEnds(file), own, options, problems),
    );
    return plainDrafts(sources, room, problems);
  };
  const all = format === "log" ? fromLogs(files, options, room) : [executionOf("", drafts)];
  const found = all.filter(({ events }) => events.length > 0);
  const empty = given.filter(isEmpty);
  const unused = [
    ...(empty.length === 0 ? [] : [`${namesOf(empty)} ${empty.length === 1 ? "is" : "are"} empty.`]),
    ...(options.delimiter !== undefined && format !== "log"
      ? ["The delimiter was not used, because only a log with vector clocks has executions."]
      : []),
  ];
  if (found.length > 0) return found.map((each) => ({ ...each, notes: [...unused, ...each.notes] }));
  const notes = all.flatMap((execution) => execution.notes);
  const cut = notes.find((note) => note.includes(tooLarge));
  if (cut !== undefined) throw badInput(`No event was imported. ${cut}`);
  if (notes.length === 1 && notes[0]!.includes(otherSignals))
    throw unsupportedFormat(`${first.name} ${onlyMetricsOrLogs}.`);
  if (recognised[0]?.kind === "unknown") refuseJson(first);
  throw badInput(`No event was found in ${first.name}. ${advice[format]} ${notes[0] ?? ""}`.trim());
}

/** Throws LabError for a pattern that finds nothing to order the events by. */
function formatOfPattern(pattern: string): Format {
  const groups = groupsOf(pattern);
  if (groups.includes("clock")) return "log";
  if (groups.some((name) => roleOf(name) === "time")) return "plain";
  throw badInput("The pattern needs a group (?<clock>…) or a group (?<timestamp>…).");
}

/**
 * Throws LabError when the files cannot be parts of one run. Beside another format, a plain log is the output of a
 * process that wrote no events, and its lines are reported.
 */
function commonFormat(files: readonly Recognised[], room: MemoryBudget): Format {
  const known = files.flatMap(({ file, kind }) =>
    kind === "foreign" || kind === "unknown" || kind === "plain" ? [] : [{ file, kind }],
  );
  const [first] = known;
  for (const other of files)
    // A Collector may write a file for each signal, and people import all that it wrote.
    if (other.kind === "foreign" && !(first?.kind === "trace" && other.is === onlyMetricsOrLogs))
      throw unsupportedFormat(`${other.file.name} ${other.is}.`);
  const odd = known.find(({ kind }) => kind !== first!.kind);
  if (odd !== undefined)
    throw unsupportedFormat(
      `${odd.file.name} has another format than ${first!.file.name}, ${formatNames[odd.kind]} and not ${formatNames[first!.kind]}: import them one by one.`,
    );
  const hasPlain = files.some(({ kind }) => kind === "plain");
  if (first?.kind !== "events") return first?.kind ?? (hasPlain ? "plain" : "log");
  return needsOrder(
    files.flatMap(({ streams }) => streams),
    hasPlain,
    room,
  )
    ? "plain"
    : "events";
}

/** Whether JSON Lines have no messages, but clocks, or request ids and times, from which to find them. */
function needsOrder(streams: readonly Stream[], hasPlain: boolean, room: MemoryBudget): boolean {
  let hasClues = hasPlain;
  for (const stream of streams)
    for (const { value } of valuesIn({
      stream,
      dividedAt: new Set(),
      charsMax: room.valueCharsMax,
      problems: new Problems(),
    })) {
      if (!isRecord(value)) continue;
      if (isOrdered(value)) return false;
      const { clock, request, time } = hasClues ? {} : rolesIn(value);
      hasClues ||= (clock ?? (request && time)) !== undefined;
    }
  return hasClues;
}

/** Throws LabError for a file of no known format that is JSON, or was meant to be. */
function refuseJson(file: InputFile): void {
  const is = unknownJson(file);
  if (is !== null)
    throw badInput(
      `${file.name} ${is}. Lightcone reads traces of OpenTelemetry, Jaeger and Zipkin, and events with "node" and "name". ${advice.log}`,
    );
  const start = behindSpace(file.text, 0);
  const { isWhole, end, depth } = scan(file.text, start);
  if (depth === depthMax)
    throw refusal({ file, offset: end }, `the JSON is nested too deeply, more than ${depthMax} levels`);
  if (isWhole || !/^(\[\s*)*\{\s*["']/.test(file.text.slice(start, start + 200))) return;
  const isCut = behindSpace(file.text, end) === file.text.length;
  throw refusal(
    { file, offset: end },
    isCut ? "the JSON is cut off before its first event" : "the file is not valid JSON from here on",
  );
}

function eventDrafts(streams: readonly Stream[], room: MemoryBudget, problems: Problems): Draft[] {
  const sources = streams.map((stream) =>
    valuesIn({ stream, dividedAt: new Set(), charsMax: room.valueCharsMax, problems }).map(
      ({ value, offset }) => ({ value, place: stream.placeAt(offset) }),
    ),
  );
  return ownDrafts(room.takeEvents(sources, problems), problems);
}

const withPlainEnds = ({ name, text }: InputFile): InputFile => ({
  name,
  text: text.replaceAll(/\r{1,2}\n/g, "\n"),
});

function fromLogs(files: readonly InputFile[], options: LogOptions, room: MemoryBudget): Execution[] {
  const cuts = new Problems();
  const logs = room.takeLogs(files.map(withPlainEnds), cuts);
  const runs = runsOf(logs, options).map(({ label, drafts }) => executionOf(label, drafts));
  const { sentences } = cuts;
  if (runs.length === 0) return [{ label: "", events: [], notes: sentences }];
  return runs.map((run) => ({ ...run, notes: [...sentences, ...run.notes] }));
}
