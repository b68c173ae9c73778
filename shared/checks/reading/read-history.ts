/**
 * Reads a history from a text file and detects its format: JSON with one operation per line, a JSON array, JSON printed
 * over several lines, EDN, or Jepsen's history.txt. The first characters decide; comment lines before them are skipped.
 */
import { parseEdn } from "./edn.ts";
import { Forms } from "./forms.ts";
import { HistoryError } from "./history-error.ts";
import { functionIn, isStep } from "./history-line.ts";
import type { HistoryParser } from "./history-parser.ts";
import { JepsenLogReader, JepsenReader, JepsenTextReader, logPrefix, textLine } from "./jepsen.ts";
import { JsonFormsReader, JsonLinesReader } from "./json-lines.ts";
import type { LineOrder } from "./line-order.ts";
import { faultsOf } from "./nemesis.ts";
import type { FaultInterval, History } from "../types.ts";
import { isList, isMap, type Value } from "../value.ts";

const parsers = {
  lines: JsonLinesReader,
  forms: JsonFormsReader,
  edn: JepsenReader,
  text: JepsenTextReader,
  log: JepsenLogReader,
};

const refusals = {
  table:
    'this is a table (CSV); write each row as a line of JSON, such as {"process":0,"type":"invoke","f":"read","key":"x"}',
  quoted: "a spreadsheet has put the lines in quotes; save them as plain text, without a table around them",
  fenced: "this line begins a block of Markdown; remove it, and the ``` at the end",
  neither:
    "this is not a history; it must be JSON Lines, Jepsen's history.edn or history.txt, or a recording (.lightcone)",
};

type Format = keyof typeof parsers | keyof typeof refusals;

const isRefused = (format: Format): format is keyof typeof refusals => format in refusals;

/** If the first line is longer than this, the format is decided without its end. */
const headCharsMax = 1 << 16;

/**
 * Reads a history in pieces, so that a large file is in memory only as operations: call `push` as the text arrives,
 * then `end`. Both throw HistoryError. `file` is the name used in errors. `order` decides which line came first when
 * the file does not say it.
 */
export class HistoryReader {
  readonly #file: string;
  readonly #order: LineOrder | undefined;
  #parser: HistoryParser | null = null;
  #head = "";

  constructor(file: string, order?: LineOrder) {
    this.#file = file;
    this.#order = order;
  }

  push(chunk: string): void {
    if (this.#parser !== null) return this.#parser.push(chunk);
    this.#head += chunk;
    const format = formatOf(this.#head, this.#head.length > headCharsMax);
    if (format !== null) this.#begin(format);
  }

  end(): History {
    if (this.#parser === null) this.#begin(formatOf(this.#head, true) ?? "lines");
    return withTransactions(this.#parser!.end());
  }

  /** Number of lines of the file that were left out of the history because they belong to the nemesis. */
  get nemesisLines(): number {
    return this.#parser?.nemesisLines.length ?? 0;
  }

  /** The faults that the lines of the nemesis tell of, once the history has ended. */
  get faults(): readonly FaultInterval[] {
    return faultsOf(this.#parser?.nemesisLines ?? []);
  }

  /** The same faults with nanoseconds for positions. Undefined when a line of the nemesis has no time. */
  get timedFaults(): readonly FaultInterval[] | undefined {
    const lines = this.#parser?.nemesisLines ?? [];
    if (lines.some(({ time }) => time == null)) return undefined;
    return faultsOf(lines.map((line) => ({ ...line, at: line.time! })));
  }

  /** What the reader did not use, or could have read in another way, once the history has ended. One sentence each. */
  get notes(): readonly string[] {
    return this.#parser?.notes ?? [];
  }

  #begin(format: Format): void {
    const head = this.#head;
    const before = introduction.exec(head)![0];
    const lines = before.split("\n").length - 1;
    if (isRefused(format)) throw new HistoryError(this.#file, lines + 1, refusals[format]);
    this.#parser = new parsers[format](this.#file, this.#order);
    this.#head = "";
    this.#parser.push("\n".repeat(lines) + head.slice(before.length));
  }
}

/**
 * Some tests call a transaction "read" or "write" if it does nothing else. A register could hold a list of steps too,
 * but its reads would not ask with one.
 */
function withTransactions(history: History): History {
  const areSteps = history.every(
    ({ f, key, input }) =>
      ["txn", "read", "write"].includes(f) &&
      key === null &&
      isList(input) &&
      input.length > 0 &&
      input.every(isStep),
  );
  if (!areSteps || history.every(({ f }) => f === "write")) return history;
  return history.map((operation) => (operation.f === "txn" ? operation : { ...operation, f: "txn" }));
}

/** White space and comment lines. `#` begins a comment unless it has a meaning in EDN: `#_`, `#{`, `#tag{`. */
const introduction = /^\uFEFF?(?:[\s,]|;[^\n]*\n|\/\/[^\n]*\n|#(?![_{"#:]|[\w./-]+\s?[{[(])[^\n]*\n)*/;

/** Formats by their first characters other than white space. The first match decides. */
const beginnings: readonly (readonly [RegExp, Format])[] = [
  [/^(?:\(|#|\[[#;\]]|\[?\{[^"}])/, "edn"],
  [/^\[\{/, "forms"],
  [/^\{/, "lines"],
  [/^"\{""/, "quoted"],
  [/^`/, "fenced"],
];
/** A beginning that several formats share, or that may be a comment. */
const undecided = /^(?:[[({]|\[\{|;.*|\/.*|#[^{[(]*)$/;

/** Returns null while too little of the file is known. `isEnough`: decide now, with the text that is known. */
function formatOf(head: string, isEnough: boolean): Format | null {
  const before = introduction.exec(head)![0];
  const start = head.slice(before.length, before.length + headCharsMax);
  const marks = start.slice(0, 200).replaceAll(/\s/g, "");
  if (marks === "") return null;
  if (!isEnough && undecided.test(marks)) return null;
  // Only EDN has comments that begin with a semicolon.
  if (/^\s*;/m.test(before)) return "edn";
  const format = beginnings.find(([beginning]) => beginning.test(marks))?.[1];
  // The operation is printed over several lines.
  if (format === "lines" && /^\{[^\S\n]*\n/.test(start)) return "forms";
  if (format !== undefined) return format;
  if (!isEnough && !start.includes("\n")) return null;
  const [line = ""] = start.split("\n", 1);
  if (textLine.test(line)) return "text";
  if (logPrefix.test(start)) return "log";
  // The operations in Jepsen's log follow those lines that tell of the setup.
  if (!isEnough) return null;
  return /[,;\t|]/.test(line) && /process/i.test(line) && /type/i.test(line) ? "table" : "neither";
}

/** The first map of a text. Undefined when the text ends before it, or is not EDN or JSON. */
function firstMap(text: string, syntax: "edn" | "json"): Value | undefined {
  const forms = new Forms("", syntax);
  try {
    // In pieces, so that a mistake behind the first map does not hide it.
    for (const piece of text.split(/(?<=\})/))
      for (const form of forms.push(piece)) {
        const map = syntax === "edn" ? parseEdn(form.text)[0] : (JSON.parse(form.text) as Value);
        if (map !== undefined) return map;
      }
    return undefined;
  } catch {
    return undefined;
  }
}

/** Whether a text begins with an operation, in any format. Its beginning is enough. */
export function isHistory(text: string): boolean {
  const head = text.slice(0, 2 * headCharsMax);
  const format = formatOf(head, true);
  if (format === null || isRefused(format)) return false;
  if (format === "text" || format === "log") return true;
  const first = firstMap(head.replace(introduction, ""), format === "edn" ? "edn" : "json");
  if (!isMap(first) || !("process" in first) || functionIn(first) === undefined) return false;
  return typeof first["type"] === "string" && /^:?(invoke|ok|fail|info)$/.test(first["type"]);
}

/** Follows "it" or the name of a file, in the refusal of a command that needs events. */
export const onlyHistory =
  "is a history, which has operations but no messages: drop it on the window, or check it with lightcone check FILE --model MODEL --report report.html";
