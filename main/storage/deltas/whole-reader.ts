/**
 * Makes the rows of a log whole for a reader that begins anywhere in it. It loads and holds nothing until it meets a
 * delta. A delta whose base is lost stays one.
 */
import type { WholeRows } from "../../../shared/node/tables/deltas.ts";
import type { Committed, Position } from "../../../shared/node/tables/types.ts";
import { type LogHistory, loadingBases, runSlice } from "./history.ts";

export class WholeReader {
  readonly #history: LogHistory;
  readonly #rows: WholeRows;
  #loading: Generator<void> | null = null;
  /** After this position, a newer checkpoint may have a base that is missing. Null when nothing is loaded. */
  #reloadAfter: Position | null = null;

  constructor(history: LogHistory, rows: WholeRows) {
    this.#history = history;
    this.#rows = rows;
  }

  /**
   * Must get the transactions in order. "loading": call `load` until it is done, and pass this one again. "dropped": it
   * is about to leave the log, and its bases are gone.
   */
  next(committed: Committed): Committed | "loading" | "dropped" {
    const { position, mutations } = committed;
    if (this.#rows.lacksBase(mutations)) {
      if (position > (this.#reloadAfter ?? 0)) {
        this.#loading = this.#loadingAt(position - 1);
        return "loading";
      }
      if (position < this.#history.droppedBefore()) {
        for (const mutation of mutations) this.#rows.next(mutation);
        return "dropped";
      }
    }
    if (this.#reloadAfter === null && !mutations.some((each) => this.#rows.isDelta(each))) return committed;
    this.#reloadAfter ??= 0;
    return { ...committed, mutations: mutations.map((each) => this.#rows.next(each)) };
  }

  /** Loads for a moment. Returns true when `next` can go on. */
  load(): boolean {
    if (this.#loading !== null && runSlice(this.#loading)) this.#loading = null;
    return this.#loading === null;
  }

  /** Frees its memory and files. It can be used again. */
  release(): void {
    this.#loading?.return(undefined);
    this.#loading = this.#reloadAfter = null;
    this.#rows.clear();
  }

  *#loadingAt(position: Position): Generator<void> {
    yield* loadingBases(this.#history, position, this.#rows);
    const positions = this.#history.checkpoints().map((each) => each.position);
    this.#reloadAfter = Math.min(...positions.filter((each) => each > position));
  }
}
