/**
 * Reads Jepsen's histories: `history.edn`, one vector of maps or one map after the other.
 *
 *   {:process 0, :type :invoke, :f :write, :value 3, :time 12345, :index 0}
 *
 * `history.txt` has one line for each, with tabs between the process, the type, the function, the value and an error.
 *
 *   0  :invoke  :write  3
 *
 * Maps behind #_ are left out. Jepsen takes the time of an operation before it gives the operation its place in the
 * history. So a line may be a little older than the one before it, and the places count.
 */
import { parseEdn, parseEdnStart } from "./edn.ts";
import { Forms } from "./forms.ts";
import { edn } from "./history-line.ts";
import { HistoryParser } from "./history-parser.ts";
import type { LineOrder } from "./line-order.ts";
import { isRemark, type Line, Lines } from "./lines.ts";
import { nemesis } from "./nemesis.ts";
import type { History } from "../types.ts";
import type { Value } from "../value.ts";

/** A line that is older than the one before it by more than this comes from another log. */
const slackNs = 1e9;

abstract class JepsenOperations extends HistoryParser {
  constructor(file: string, order?: LineOrder) {
    super(file, edn, order, slackNs);
  }

  protected parsed<Result>(parse: (text: string) => Result, { text, line }: Line): Result {
    try {
      return parse(text);
    } catch (error) {
      throw this.error(line, `this EDN cannot be read (${(error as Error).message})`);
    }
  }
}

/** Reads `history.edn`. */
export class JepsenReader extends JepsenOperations {
  readonly #forms = new Forms(this.file, "edn");

  push(chunk: string): void {
    for (const form of this.#forms.push(chunk)) {
      if (/^#_[\s,]*#_/.test(form.text))
        throw this.error(
          form.line,
          '"#_ #_" is not supported; write one #_ directly before each map to discard',
        );
      const [map] = this.parsed(parseEdn, form);
      if (map !== undefined) this.add(map, form.line);
    }
  }

  end(): History {
    this.#forms.end();
    return this.finish();
  }
}

/** The process, the type and the rest of a line of `history.txt`. Where it was pasted, the tabs have become spaces. */
export const textLine = /^\s*:?([\w.-]+)\s+:(invoke|ok|fail|info)\s(.*)/s;

/** What stands before such a line in `jepsen.log`. */
export const logPrefix = /\bjepsen\.util[ :-]+(?=(?:\d+|:nemesis)\s+:)/;

/** Errors and the values of the nemesis are printed as they are: as EDN, or as any text. Null for no text. */
function loosely(text: string): Value {
  const trimmed = text.trim();
  if (trimmed === "") return null;
  if (!/^(?:[:[({"]|nil$)/.test(trimmed)) return trimmed;
  try {
    return parseEdnStart(trimmed, 1).values[0] ?? null;
  } catch {
    // Its message goes on in the next line, so only the name at its head is known.
    return /^\[:([^\s\]]+)/.exec(trimmed)?.[1] ?? trimmed;
  }
}

/** Reads `history.txt`. */
export class JepsenTextReader extends JepsenOperations {
  readonly #lines = new Lines(this.file);
  /** Jepsen prints an error as it is, so it may continue on further lines. */
  #isInError = false;

  push(chunk: string): void {
    for (const line of this.#lines.push(chunk)) this.#read(line);
  }

  end(): History {
    this.#read(this.#lines.end());
    return this.finish();
  }

  /** The part of a line that belongs to the history. */
  protected partOf(text: string): string {
    return text;
  }

  #read({ text: whole, line }: Line): void {
    const text = this.partOf(whole);
    const [, process, type = "", call = ""] = textLine.exec(text) ?? [];
    const wrong = () =>
      this.error(
        line,
        "a line of history.txt has a process, a type, a function and a value, such as 0 :invoke :read nil",
      );
    if (process === undefined) {
      const isOperation = /^\s*\d+\s*$|^\s*\d+\s+(?::|(?:invoke|ok|fail|info)\s)|:(?:invoke|ok)\s/.test(text);
      if (isRemark(text) || (this.#isInError && !isOperation)) return;
      throw wrong();
    }
    if (process === nemesis) {
      this.#isInError = true;
      const [, f = "?", value = ""] = /^\s*:?(\S+)(.*)/s.exec(call) ?? [];
      return this.add({ process, type, f, value: loosely(value) }, line);
    }
    const { values, rest } = this.parsed((both) => parseEdnStart(both, 2), { text: call, line });
    const [f, value] = values;
    if (f === undefined || value === undefined) throw wrong();
    this.#isInError = rest.trim() !== "";
    // Half of a value must not be taken for the whole.
    if (this.#isInError && (type === "invoke" || type === "ok") && !/^ *\t|^ {2}/.test(rest))
      throw this.error(
        line,
        "unexpected text follows the value; a string needs quotes, and an error needs a tab before it",
      );
    this.add({ process, type, f, value, error: loosely(rest) }, line);
  }
}

/** Reads the operations among the other lines of `jepsen.log`. */
export class JepsenLogReader extends JepsenTextReader {
  protected override partOf(text: string): string {
    const prefix = logPrefix.exec(text);
    return prefix === null ? "" : text.slice(prefix.index + prefix[0].length);
  }
}
