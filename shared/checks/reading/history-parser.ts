/** What the readers of all formats share: everything after the text of a line has become a map. */
import { HistoryError } from "./history-error.ts";
import {
  commonFields,
  FieldError,
  type Fields,
  type HistoryLine,
  historyLine,
  type Notation,
  rareFields,
  UnusableField,
} from "./history-line.ts";
import type { LineOrder } from "./line-order.ts";
import { nemesis, type NemesisLine } from "./nemesis.ts";
import { OtherFields } from "./other-fields.ts";
import { Pairing } from "./pairing.ts";
import { type Place, Places } from "./places.ts";
import type { History } from "../types.ts";
import { isMap, type Value } from "../value.ts";

/** Reads a history in pieces: call `push` as the file arrives, then `end`. Both throw HistoryError. */
export abstract class HistoryParser {
  protected readonly file: string;
  readonly #notation: Notation;
  readonly #places: Places;
  readonly #pairing: Pairing;
  readonly #others: OtherFields;
  /** One note for each known field that was ignored. */
  readonly #ignored = new Map<string, string>();
  #entries = 0;

  constructor(file: string, notation: Notation, order?: LineOrder, slackNs = 0) {
    this.file = file;
    this.#notation = notation;
    this.#places = new Places(file);
    this.#pairing = new Pairing(file, this.#places, { ...(order && { order }), slackNs });
    this.#others = new OtherFields(notation);
  }

  abstract push(chunk: string): void;
  abstract end(): History;

  get nemesisLines(): readonly NemesisLine[] {
    return this.#pairing.nemesisLines;
  }

  get notes(): readonly string[] {
    return [...this.#others.notes, ...this.#ignored.values(), ...this.#pairing.notes];
  }

  protected add(map: Value, line: number): void {
    const notation = this.#notation;
    if (!isMap(map)) throw this.error(line, `an operation is ${notation.map}, such as ${notation.example}`);
    const position = this.#entries++;
    const place = { line, citedIndex: typeof map["index"] === "number" ? map["index"] : position };
    if (map["type"] === "invoke") this.#places.invocationIn(line);
    try {
      this.#pairing.add(this.#lineOf(map, place));
    } catch (error) {
      throw error instanceof FieldError
        ? this.#places.error(place, `${notation.name(error.field)} ${error.message}`)
        : error;
    }
  }

  protected finish(): History {
    const { problem } = this.#others;
    if (problem !== null) throw this.#places.error(problem.line, problem.text);
    return this.#pairing.finish();
  }

  protected error(line: number, problem: string): HistoryError {
    return new HistoryError(this.file, line, problem);
  }

  #lineOf(fields: Fields, place: Place): HistoryLine {
    const line = historyLine(place, fields, this.#notation);
    if (line.process === nemesis) return line;
    for (const field in fields) {
      if (commonFields.has(field) || fields[field] === null) continue;
      const take = rareFields.get(field);
      try {
        if (take === undefined) this.#others.add(field, fields, line);
        else take(line, fields[field]!);
      } catch (error) {
        if (!(error instanceof UnusableField)) throw error;
        const note = `The field ${this.#notation.name(field)} (${this.#places.ofEntry(place)}) was ignored: it ${error.message}.`;
        if (!this.#ignored.has(field)) this.#ignored.set(field, note);
      }
    }
    return line;
  }
}
