/**
 * Decides how the entries of a history file are cited: by their line, or by their index if operations share a line. A
 * JSON array is often written without line breaks, and "line 1" then tells nothing.
 */
import type { Mutable } from "../../mutable.ts";
import { placeInFile } from "../place.ts";
import type { Operation } from "../types.ts";
import { HistoryError } from "./history-error.ts";
import type { HistoryLine } from "./history-line.ts";

export type Place = Pick<HistoryLine, "line" | "citedIndex">;

export class Places {
  readonly #file: string;
  /** The cited index of each operation's invocation, by the operation's id. */
  readonly #indexes: number[] = [];
  #lineOfLastInvocation = 0;
  #areLinesShared = false;

  /** `file` is the name used in errors. */
  constructor(file: string) {
    this.#file = file;
  }

  /** Takes the lines of the invocations, in the order of the file. */
  invocationIn(line: number): void {
    if (line === this.#lineOfLastInvocation) this.#areLinesShared = true;
    this.#lineOfLastInvocation = line;
  }

  /** Takes the invocations, in the order of the operations' ids. */
  addOperation({ citedIndex }: Place): void {
    this.#indexes.push(citedIndex);
  }

  ofEntry({ line, citedIndex }: Place): string {
    return placeInFile(this.#areLinesShared ? { index: citedIndex } : { line })!;
  }

  ofOperation(operation: Operation): string {
    return this.ofEntry(this.#invocationOf(operation));
  }

  error(place: Place, problem: string): HistoryError {
    const where = this.#areLinesShared ? `at ${this.ofEntry(place)}, ` : "";
    return new HistoryError(this.#file, place.line, where + problem);
  }

  errorOfOperation(operation: Operation, problem: string): HistoryError {
    return this.error(this.#invocationOf(operation), problem);
  }

  /** Call it when the whole file is read. */
  giveIndexes(operations: readonly Mutable<Operation>[]): void {
    if (this.#areLinesShared)
      for (const operation of operations) operation.index = this.#indexes[operation.id]!;
  }

  #invocationOf({ id, line }: Operation): Place {
    return { line: line!, citedIndex: this.#indexes[id]! };
  }
}
