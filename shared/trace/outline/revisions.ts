/**
 * The revisions of an outline. A row that has not changed stays the same object, so that a view need not draw it again.
 * A window that reads the outline from the lab gets only the id of such a row.
 */
import { areSame } from "../../lists.ts";
import { emptyOutline, type Outline, type OutlineRow } from "./types.ts";

/** Raise it when a stored outline must be made again. */
export const outlineVersion = 16;

type SentRow = string | (Omit<OutlineRow, "rows"> & { readonly rows?: readonly SentRow[] });

export interface OutlineUpdate {
  readonly revision: number;
  /** Null when nothing has changed. */
  readonly outline: (Omit<Outline, "rows"> & { readonly rows: readonly SentRow[] }) | null;
}

interface Revised {
  /** As the fold has made it last, and the equal one that readers have. */
  readonly made: OutlineRow;
  readonly row: OutlineRow;
  readonly revision: number;
}

const areEqual = <Whole extends Outline | OutlineRow>(a: Whole, b: Whole): boolean =>
  areSame(a.rows ?? [], b.rows ?? []) &&
  JSON.stringify({ ...a, rows: null }) === JSON.stringify({ ...b, rows: null });

export class Revisions {
  outline = emptyOutline;
  #revision = 1;
  #rows = new Map<string, Revised>();

  take(outline: Outline): void {
    const [before, revision] = [this.#rows, this.#revision + 1];
    this.#rows = new Map();
    const keep = (made: OutlineRow): OutlineRow => {
      const row = made.rows === undefined ? made : { ...made, rows: made.rows.map(keep) };
      let known = before.get(made.id);
      if (known?.made !== made)
        known = known && areEqual(known.row, row) ? { ...known, made } : { made, row, revision };
      this.#rows.set(made.id, known);
      return known.row;
    };
    const next = { ...outline, rows: outline.rows.map(keep) };
    if (!areEqual(this.outline, next)) [this.outline, this.#revision] = [next, revision];
  }

  /** For a reader that has this revision, or 0. */
  since(known: number): OutlineUpdate {
    const [{ outline }, revision] = [this, this.#revision];
    const send = (row: OutlineRow): SentRow => {
      if (this.#rows.get(row.id)!.revision <= known) return row.id;
      return row.rows === undefined ? row : { ...row, rows: row.rows.map(send) };
    };
    return { revision, outline: known === revision ? null : { ...outline, rows: outline.rows.map(send) } };
  }
}

export function updated(before: Outline, { outline }: OutlineUpdate): Outline {
  if (outline === null) return before;
  const known = new Map(before.rows.flatMap((row) => [row, ...(row.rows ?? [])]).map((row) => [row.id, row]));
  const read = (sent: SentRow): OutlineRow => {
    if (typeof sent === "string") return known.get(sent)!;
    const { rows, ...row } = sent;
    return rows === undefined ? row : { ...row, rows: rows.map(read) };
  };
  return { ...outline, rows: outline.rows.map(read) };
}
