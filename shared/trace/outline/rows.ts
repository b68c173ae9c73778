/**
 * The rows of an outline while it grows. Their number is bounded: each row counts against a quota, which keeps its
 * oldest and its newest rows. Failed requests have quotas of their own, so that successes never displace them.
 *
 * A row is worded only when somebody reads the outline, because most rows of a long load never are.
 */
import type { TimeMs } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { areSame } from "../../lists.ts";
import { noSubject, type Subject } from "../search/subject.ts";
import { count, type Journal, type Table } from "./journal.ts";
import type { Outline, OutlineRow, RowKind } from "./types.ts";

const oldestKept = 250;
const newestKept = 750;
const top = "";

export interface Draft {
  readonly quota: string;
  /** The id of the row that it is folded into. */
  readonly parent: string | undefined;
  /** `size` is the number of rows that are folded into it. */
  readonly word: (size: number) => OutlineRow;
}

interface Worded {
  readonly size: number;
  readonly row: OutlineRow;
}

export const rowOf = (
  kind: RowKind,
  { id, at }: RecordedEvent,
  title: string,
  subject: Partial<Subject> = {},
): OutlineRow => ({
  id: `${kind}-${id}`,
  kind,
  at,
  title,
  subject: { ...noSubject, span: { from: at, to: at }, ...subject },
  events: [id],
});

export function reaching(row: OutlineRow, at: TimeMs): OutlineRow {
  const { from, to } = row.subject.span!;
  return { ...row, subject: { ...row.subject, span: { from: Math.min(from, at), to: Math.max(to, at) } } };
}

/** The rows for which a row of many stands. In the page of an earlier release, a request holds its choices by hand. */
export const foldedIn = ({ kind, rows }: OutlineRow): OutlineRow["rows"] =>
  kind === "request" ? undefined : rows;

const draftOf = (row: OutlineRow, parent?: string): Draft => ({
  quota: parent === undefined ? row.kind : `folded ${row.kind}`,
  parent,
  word: () => row,
});

/** A loss has the time of the fault that caused it, and a conflict may have that of its write. */
const isEffect = ({ kind }: OutlineRow): boolean => kind === "loss" || kind === "conflict";

export const rowOrder = (a: OutlineRow, b: OutlineRow): number =>
  a.at - b.at ||
  Number(isEffect(a)) - Number(isEffect(b)) ||
  a.events[0]! - b.events[0]! ||
  (a.id < b.id ? -1 : 1);

export class Rows {
  readonly #journal: Journal;
  readonly #drafts: Table<string, Draft>;
  /** By parent, with those that are left out. */
  readonly #sizes: Table<string, number>;
  readonly #used: Table<string, number>;
  /** For each quota, the ids of its newest rows in a ring. */
  readonly #rings = new Map<string, Table<number, string>>();
  readonly #worded = new WeakMap<Draft, Worded>();

  constructor(journal: Journal) {
    this.#journal = journal;
    this.#drafts = journal.table();
    this.#sizes = journal.table();
    this.#used = journal.table();
  }

  get isEmpty(): boolean {
    return this.#drafts.all.size === 0;
  }

  has(id: string): boolean {
    return this.#drafts.all.has(id);
  }

  /** For a row whose words do not depend on its size. */
  titleOf(id: string): string | undefined {
    return this.#drafts.get(id)?.word(0).title;
  }

  add(row: OutlineRow, parent?: string): void {
    this.put(row.id, draftOf(row, parent));
  }

  /** `before` is where the row has stood so far, unless it is new. */
  put(id: string, draft: Draft, before?: Omit<Draft, "word">): void {
    if (before === undefined || before.parent !== draft.parent) {
      count(this.#sizes, draft.parent ?? top);
      if (before !== undefined) count(this.#sizes, before.parent ?? top, -1);
    }
    if (before?.quota !== draft.quota) this.#makeRoom(id, draft.quota);
    else if (!this.has(id)) return;
    this.#drafts.set(id, draft);
  }

  /** For a row whose words do not depend on its size. */
  change(id: string, changed: (row: OutlineRow) => OutlineRow): void {
    const draft = this.#drafts.get(id);
    if (draft !== undefined) this.#drafts.set(id, draftOf(changed(draft.word(0)), draft.parent));
  }

  /** Returns how many rows its parent has left. */
  remove(id: string, parent = top): number {
    this.#drafts.delete(id);
    return count(this.#sizes, parent, -1) - 1;
  }

  #makeRoom(id: string, quota: string): void {
    const used = count(this.#used, quota);
    if (used < oldestKept) return;
    if (!this.#rings.has(quota)) this.#rings.set(quota, this.#journal.table());
    const ring = this.#rings.get(quota)!;
    const displaced = ring.get(used % newestKept);
    if (this.#drafts.get(displaced)?.quota === quota) {
      this.#drafts.delete(displaced);
      this.#sizes.delete(displaced);
    }
    ring.set(used % newestKept, id);
  }

  read(): Pick<Outline, "rows" | "leftOut"> {
    const byParent = Map.groupBy(this.#drafts.all, ([, { parent }]) => parent ?? top);
    const rowsIn = (parent: string): OutlineRow[] =>
      (byParent.get(parent) ?? [])
        .map(([id, draft]) => this.#word(draft, this.#sizes.get(id) ?? 0, rowsIn(id)))
        .sort(rowOrder);
    return listing(rowsIn(top), this.#sizes.get(top) ?? 0);
  }

  #word(draft: Draft, size: number, rows: readonly OutlineRow[]): OutlineRow {
    const known = this.#worded.get(draft);
    if (known?.size === size && areSame(known.row.rows ?? [], rows)) return known.row;
    const own = draft.word(size);
    const row = size === 0 ? own : { ...own, subject: covering(own, rows), ...listing(rows, size) };
    this.#worded.set(draft, { size, row });
    return row;
  }
}

const listing = (rows: readonly OutlineRow[], size: number) => ({
  rows,
  ...(size > rows.length && { leftOut: size - rows.length }),
});

/** A row of many has the span of all, and the key of the first that failed, or else of the first that has one. */
function covering({ subject }: OutlineRow, rows: readonly OutlineRow[]): Subject {
  const spans = [subject.span!, ...rows.map((row) => row.subject.span!)];
  const from = Math.min(...spans.map((span) => span.from));
  const keyed = rows.filter((row) => row.subject.key !== null);
  const first = keyed.find(({ status }) => status === "failed") ?? keyed[0];
  const { key, isStrong } = subject.key === null && first !== undefined ? first.subject : subject;
  return { ...subject, key, isStrong, span: { from, to: Math.max(...spans.map((span) => span.to)) } };
}
