/**
 * Decides which process wrote each line of a log: by its fields, by the word at its beginning, or by its file.
 *
 * The lines of a lane count as being in program order. So where in doubt, lanes are kept apart: that loses an order, and
 * joining them would invent one.
 */
import { oncePer } from "../../../memoise.ts";
import { listed } from "../../../text/listed.ts";
import type { InputFile, Problems } from "../problems.ts";
import { nodesMax } from "../settle.ts";
import type { Label, LogLine } from "./line.ts";

export interface PlacedLine {
  readonly line: LogLine;
  readonly host: string;
  /** With its label, unless that names the lane. */
  readonly words: string;
  /** Differs between the processes of a lane, if the lines tell them apart. */
  readonly process: string;
}

/** Without the endings of a log, and the numbers and dates of one that was rotated. */
const stemOf = oncePer(
  ({ name }: InputFile) =>
    name
      .replace(/\.(gz|zst)$/i, "")
      .replace(/\.(log|txt|out|jsonl?|ndjson)(?:[.-][\d_.-]+)?$/i, "")
      .replace(/(?<=.)[._-]\d{4}-?\d\d-?\d\d$/, "") || name,
);

const marks = ["node", "service", "instance"] as const;
type Marks = Partial<Record<(typeof marks)[number] | "file", string | undefined>>;

export function placed(files: readonly (readonly LogLine[])[], problems: Problems): PlacedLine[] {
  const lines = files.flat();
  const known = new Set(lines.values().flatMap(({ label, place }) => [label?.name, stemOf(place.file)]));
  const all = files.flatMap((own) => marksOf(own, known));
  const isOneFile = new Set(all.map(({ file }) => file)).size === 1;
  const unnamed = lines.filter((_, index) => (all[index]!.node ?? all[index]!.service) === undefined);
  const labelled = new Set(
    areNames(unnamed, isOneFile) ? unnamed.filter(({ label }) => label !== undefined) : [],
  );
  const sources = new Set<string>();
  const paths = all.map(({ node, service, instance, file }, index) => {
    const label = labelled.has(lines[index]!) ? lines[index]!.label!.name : undefined;
    const field = node ?? service ?? (label === undefined && isOneFile ? instance : undefined);
    if (field === undefined) sources.add(label === undefined ? "the files" : "the first word of the lines");
    return [field ?? label ?? file!, service ?? "", instance ?? "", file!];
  });
  let names = namesOf(paths);
  if (new Set(names).size > nodesMax) names = paths.map(([name]) => name!);
  if (sources.size > 0)
    problems.say(
      `Lanes are named after ${listed([...sources])}, and each lane is assumed to be one process: if that is wrong, give a pattern with the group host.`,
    );
  return lines.map((line, index) => ({
    line,
    host: names[index]!,
    words:
      line.label === undefined || labelled.has(line)
        ? line.words
        : `${line.label.written} ${line.words}`.trim(),
    process: `${all[index]!.instance} ${line.pid}`,
  }));
}

/**
 * A field may be about somebody else, as in "calling service=bank". It counts if most lines have it, and not with one of
 * the `known` labels and files other than their own.
 */
function marksOf(lines: readonly LogLine[], known: ReadonlySet<string | undefined>): Marks[] {
  const file = lines[0] && stemOf(lines[0].place.file);
  const found = lines.map((): Marks => ({ file }));
  for (const mark of marks) {
    const values = lines.flatMap((line) => line[mark] ?? []);
    const ofOthers = lines.filter(
      ({ [mark]: name, label }) => name && name !== file && name !== label?.name && known.has(name),
    );
    if (2 * (values.length - ofOthers.length) <= lines.length) continue;
    const only = new Set(values).size === 1 ? values[0] : undefined;
    for (const [index, line] of lines.entries()) found[index]![mark] = line[mark] ?? only;
  }
  return found;
}

const namesMax = 100;
/** Words with which sentences begin. */
const opening =
  /(ed|ing)$|^(get|post|put|delete|got|sent|send|new|start|stop|done|end|request|response|call|handle|read|write|the|an?|no)$/i;
const department = /^(bill|shipp|pric|rout|account|order|messag|report|book|track|rat)ing$/;

/** A name with a dot is that of a class or a source file. */
const isName = ({ name, isBare }: Label) =>
  !name.includes(".") && (!opening.test(name) || department.test(name) || (!isBare && /^[a-z]/.test(name)));

/** In a file for each process, labels that vary are parts of that process. */
function areNames(lines: readonly LogLine[], isOneFile: boolean): boolean {
  const labels = lines.flatMap(({ label }) => label ?? []);
  const names = [...new Map(labels.map((label) => [label.name, label])).values()];
  if (labels.length < 0.8 * lines.length || names.length > namesMax) return false;
  const files = Map.groupBy(lines, ({ place }) => stemOf(place.file)).values();
  if (!isOneFile && files.some((own) => new Set(own.flatMap(({ label }) => label?.name ?? [])).size > 1))
    return false;
  if (labels.every(({ written }) => written.startsWith("["))) return true;
  const isFew = !labels.some(({ isBare }) => isBare) || names.length <= Math.max(8, labels.length / 3);
  return isFew && 2 * names.filter(isName).length >= names.length;
}

/** Each path begins with a name. Of its other parts, those are added that tell processes of that name apart. */
function namesOf(paths: readonly (readonly string[])[]): string[] {
  const names = paths.map(([name]) => name!);
  for (let part = 1; part < (paths[0]?.length ?? 0); part++)
    for (const [name, members] of Map.groupBy(names.keys(), (index) => names[index]!)) {
      if (new Set(members.map((index) => paths[index]![part])).size === 1) continue;
      for (const index of members) {
        const word = paths[index]![part]!;
        // Pods and files are often named after their service.
        names[index] = word === "" ? name : word.startsWith(name) ? word : `${name}-${word}`;
      }
    }
  return names;
}
