/**
 * The rows of one table. A picture of them can be taken at any moment without cost.
 *
 * Writing a snapshot of a million rows takes longer than a node may stop. So it is written in slices while rows go on
 * changing, and it must not show these changes. Copying the rows first would cause the stop that must be avoided.
 * Iterating over a map that changes meanwhile would visit some keys twice and miss others. So the rows that a picture
 * shows are not changed. Changes go into a layer above them. When no picture needs the lower layer any more, the upper
 * one is merged into it, a few rows with each further change. Without a picture there is one layer, and a change is one
 * `Map.set`.
 *
 * There is at most one layer more than there are open pictures.
 *
 * Source: the persistent layers of log-structured merge trees (O'Neil, Cheng, Gawlick, O'Neil 1996), two deep.
 */
import type { Mutation } from "./types.ts";

/** Null means that the row below was deleted. */
type Layer = Map<string, Mutation | null>;

/** Rows merged with each change when no picture is open. It must be more than one, so that merging ends. */
const foldedAtOnce = 4;

export class LayeredRows {
  /** The layers from the lowest up; never empty. The lowest has no null entries: deleted rows are simply missing. */
  readonly #layers: Layer[];
  /** Number of rows, counted through all layers. */
  #size: number;
  /** For each layer, the number of open pictures that show it as their topmost layer. */
  readonly #open: number[] = [0];
  #openCount = 0;
  #folding: Iterator<[string, Mutation | null]> | null = null;

  constructor(rows: ReadonlyMap<string, Mutation> = new Map()) {
    this.#layers = [new Map(rows)];
    this.#size = rows.size;
  }

  get size(): number {
    return this.#size;
  }

  copy(): LayeredRows {
    const isPlain = this.#layers.length === 1;
    if (isPlain) return new LayeredRows(this.#layers[0] as Map<string, Mutation>);
    const picture = this.picture();
    const rows = new Map(Array.from(picture.rows(), (row) => [row.key, row]));
    picture.close();
    return new LayeredRows(rows);
  }

  get(key: string): Mutation | undefined {
    for (let height = this.#layers.length - 1; height > 0; height -= 1) {
      const found = this.#layers[height]!.get(key);
      if (found !== undefined) return found ?? undefined;
    }
    return this.#layers[0]!.get(key) ?? undefined;
  }

  apply(mutation: Mutation): void {
    if (this.#layers.length > 1 || this.#openCount > 0) {
      this.#applyAbove(mutation);
      return;
    }
    const rows = this.#layers[0]!;
    if (mutation.row === undefined) rows.delete(mutation.key);
    else rows.set(mutation.key, mutation);
    this.#size = rows.size;
  }

  /**
   * The rows at this moment, whatever changes later. The caller must close it, or changes will need more and more
   * memory.
   */
  picture(): RowsPicture {
    if (this.#openCount === 0) while (this.#layers.length > 1) this.#fold();
    const height = this.#layers.length - 1;
    this.#open[height]! += 1;
    this.#openCount += 1;
    const layers = this.#layers.slice();
    return new RowsPicture(layers, this.#size, () => {
      this.#open[height]! -= 1;
      this.#openCount -= 1;
    });
  }

  #applyAbove(mutation: Mutation): void {
    const { key, row } = mutation;
    const wasThere = this.get(key) !== undefined;
    const isThere = row !== undefined;
    if (!wasThere && !isThere) return;
    if (wasThere !== isThere) this.#size += isThere ? 1 : -1;
    if (this.#open.at(-1)! > 0) {
      this.#layers.push(new Map());
      this.#open.push(0);
    }
    this.#layers.at(-1)!.set(key, isThere ? mutation : null);
    if (this.#openCount === 0) this.#fold();
  }

  /**
   * Merges a few rows of the second layer into the lowest. A row that changes meanwhile is still visited, because a
   * changed entry stays in the map's order and a new one comes at its end.
   */
  #fold(): void {
    const [lowest, above] = this.#layers;
    this.#folding ??= above!.entries();
    for (let folded = 0; folded < foldedAtOnce; folded += 1) {
      const next = this.#folding.next();
      if (next.done === true) {
        this.#folding = null;
        this.#layers.splice(1, 1);
        this.#open.splice(1, 1);
        return;
      }
      const [key, mutation] = next.value;
      above!.delete(key);
      if (mutation === null) lowest!.delete(key);
      else lowest!.set(key, mutation);
    }
  }
}

/** The rows of a table at one moment. */
export class RowsPicture {
  readonly size: number;
  readonly #layers: readonly Layer[];
  readonly #closed: () => void;
  #isOpen = true;

  constructor(layers: readonly Layer[], size: number, closed: () => void) {
    this.#layers = layers;
    this.size = size;
    this.#closed = closed;
  }

  *rows(): Generator<Mutation> {
    for (const [height, layer] of this.#layers.entries()) {
      const above = this.#layers.slice(height + 1);
      for (const [key, mutation] of layer) {
        if (!this.#isOpen) throw new Error("a picture is read after it was closed");
        if (mutation !== null && !above.some((other) => other.has(key))) yield mutation;
      }
    }
  }

  close(): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#closed();
  }
}
