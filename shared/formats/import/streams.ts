/**
 * Takes the frames of Docker, Kubernetes and systemd off the lines of a file. They stand inside of pretty-printed JSON,
 * and the lines of several containers may alternate. So what each container has printed becomes a stream of its own.
 * The colours of a terminal are taken off too.
 */
import { isRecord, text } from "../../events/detail.ts";
import { parseJson } from "./json.ts";
import type { InputFile, FileLocation } from "./problems.ts";

export interface Stream {
  /** The name of the container, if the file has it; otherwise empty. */
  readonly container: string;
  readonly text: string;
  /** The place in the file of an offset in `text`. */
  readonly placeAt: (offset: number) => FileLocation;
}

interface Line {
  readonly container: string;
  readonly printed: string;
  /** Where `printed` begins in the file. */
  readonly offset: number;
  readonly isFramed: boolean;
}

export const compose = String.raw`(?<service>[\w.-]{1,200}) +\| ?`;
export const kubectl = String.raw`\[pod/(?<pod>[^\]/]{1,300})[^\]]{0,300}\] `;
const journal = String.raw`[A-Z][a-z]{2} [ \d]\d [\d:]{8} \S{1,300} [^\s:]{1,300}: `;
/** A runtime of Kubernetes divides long lines, and marks all pieces but the last with P. */
const time = String.raw`\d{4}-\d\d-\d\dT[\d:.]{8,18}(?:Z|[+-]\d\d:\d\d) (?:std(?:out|err) (?<piece>[FP]) )?`;
const frame = new RegExp(`^(?:${compose}|${kubectl}|${journal})?(?:${time})?`);

// oxlint-disable-next-line no-control-regex
export const colour = /\x1b\[[\d;]*m/g;

const linesSampled = 50;
const linesJoinedAtOnce = 1_000;
/** With more, what stands before the bars is not their names. */
const containersMax = 10_000;

function* linesOf(file: InputFile, hasFrames: boolean): Generator<Line> {
  for (const { 0: coloured, index: offset } of file.text.matchAll(/[^\n]+\n?/g)) {
    const line = coloured.replaceAll(colour, "");
    if (!hasFrames) {
      yield { container: "", printed: line, offset, isFramed: false };
      continue;
    }
    // Docker's own log files have an object for each line.
    const entry = line.startsWith('{"log":"') ? parseJson(line) : undefined;
    const logged = isRecord(entry) && "stream" in entry ? text(entry["log"]) : null;
    if (logged !== null) {
      yield { container: "", printed: logged, offset, isFramed: true };
      continue;
    }
    const { 0: prefix, groups: { service, pod, piece } = {} } = frame.exec(line)!;
    const printed = line.slice(prefix.length);
    yield {
      container: service ?? pod ?? "",
      printed: piece === "P" ? printed.replace(/\r?\n$/, "") : printed,
      offset: offset + prefix.length,
      isFramed: prefix !== "",
    };
  }
}

export const wholeOf = (file: InputFile): Stream => ({
  container: "",
  text: file.text,
  placeAt: (offset) => ({ file, offset }),
});

export function streamsOf(file: InputFile): Stream[] {
  const sample = linesOf(file, true).take(linesSampled).toArray();
  const hasFrames =
    sample.length > 0 && sample.filter(({ isFramed }) => isFramed).length * 2 >= sample.length;
  if (!hasFrames && file.text.search(colour) === -1) return [wholeOf(file)];
  const printedBy = new Map<string, { text: string; lines: string[] }>();
  for (const { container, printed } of linesOf(file, hasFrames)) {
    const known = printedBy.get(container) ?? { text: "", lines: [] };
    if (printedBy.set(container, known).size > containersMax) return [wholeOf(file)];
    // A string for each line would need several times the memory of the text.
    if (known.lines.push(printed) === linesJoinedAtOnce) known.text += known.lines.splice(0).join("");
  }
  return Array.from(printedBy, ([container, { text, lines }]) => ({
    container,
    text: text + lines.join(""),
    placeAt: (offset) => new FramedLocation(file, hasFrames, container, offset),
  }));
}

/** It is searched only when it is needed. */
class FramedLocation implements FileLocation {
  readonly file: InputFile;
  readonly #hasFrames: boolean;
  readonly #container: string;
  readonly #inStream: number;

  constructor(file: InputFile, hasFrames: boolean, container: string, inStream: number) {
    this.file = file;
    this.#hasFrames = hasFrames;
    this.#container = container;
    this.#inStream = inStream;
  }

  get offset(): number {
    let left = this.#inStream;
    for (const { container, printed, offset } of linesOf(this.file, this.#hasFrames)) {
      if (container !== this.#container) continue;
      if (left < printed.length) return offset + left;
      left -= printed.length;
    }
    return this.file.text.length;
  }
}
