/** The rows for what followed from requests and faults. What a load causes is folded, except for losses. */
import type { TimeMs } from "../../ids.ts";
import { plural } from "../../text/phrases.ts";
import type { Json, RecordedEvent } from "../../events/event.ts";
import { noSubject } from "../search/subject.ts";
import type { Cell, Journal, Table } from "./journal.ts";
import type { Request } from "./requests.ts";
import { rowOf, type Rows } from "./rows.ts";
import type { OutlineRow, RowKind } from "./types.ts";
import { assignmentOf, isStrongAsked } from "../keys/requests.ts";
import type { LimitedKind } from "../impact/figures.ts";
import { togetherMs } from "../impact/phases.ts";
import { type Facts, staleId } from "./facts.ts";

const subjectOf = (asked: RecordedEvent, from: TimeMs, to: TimeMs) => ({
  key: asked.key ?? null,
  isStrong: isStrongAsked(asked),
  request: asked.request ?? null,
  span: { from, to },
});

/** The id of the row and of the fact that this request's write is lost. */
export const lossId = (asked: Pick<RecordedEvent, "id">): string => `loss-${asked.id}`;

/** Of all keys together, so many writes are remembered after they were replaced. */
export const replacedWritesMax = 20_000;

/** The request and the reply of an acknowledged write. */
export interface Acknowledged {
  readonly asked: RecordedEvent;
  readonly reply: RecordedEvent;
}

function withOnly(event: RecordedEvent, fields: readonly string[]): RecordedEvent {
  const detail: Record<string, Json> = {};
  for (const field of fields) if (event.detail?.[field] !== undefined) detail[field] = event.detail[field];
  return { ...event, clock: null, detail };
}

/** It keeps only what a row needs, because it may be remembered for long. */
export const acknowledgedOf = (asked: RecordedEvent, reply: RecordedEvent): Acknowledged => ({
  asked: withOnly(asked, ["value", "digest", "consistency"]),
  reply: withOnly(reply, ["waited"]),
});

/** One fact for this time is enough, because no phase is shorter. */
const limitedMs = togetherMs / 2;

const foldId = (kind: RowKind, load: string): string => `${kind}-of-${load}`;

export class Findings {
  readonly #rows: Rows;
  readonly #facts: Facts;
  readonly #losses: Cell<number>;
  /** The kinds of which there may be more than were found. */
  readonly #limited: Table<LimitedKind, true>;
  /** The outcomes in the rows of losses, by the id of the row. */
  readonly #reasons: Table<string, string>;

  constructor(journal: Journal, rows: Rows, facts: Facts) {
    this.#facts = facts;
    this.#rows = rows;
    this.#losses = journal.cell(0);
    this.#reasons = journal.table();
    this.#limited = journal.table();
  }

  get losses(): number {
    return this.#losses.value;
  }

  get limited(): LimitedKind[] {
    return [...this.#limited.all.keys()].sort();
  }

  /** More of this kind may have happened at this time than were found. */
  limit(of: LimitedKind, at: TimeMs): void {
    const id = `limited-${of}-${Math.floor(at / limitedMs)}`;
    if (!this.#limited.all.has(of)) this.#limited.set(of, true);
    if (this.#facts.get(id) === undefined) this.#facts.put(id, { kind: "limited", of, at });
  }

  /** `load` is the row of the load that has caused it, if one has. */
  add(row: OutlineRow, load: string | undefined): void {
    if (row.kind === "conflict") this.#facts.put(row.id, { kind: row.kind, at: row.at });
    if (load === undefined) return this.#rows.add(row);
    const { kind, at, events } = row;
    const id = foldId(kind, load);
    const subject = { ...noSubject, span: row.subject.span };
    const word = (size: number) => ({
      id,
      kind,
      at,
      title: `${plural(size, kind)} under load`,
      subject,
      events,
    });
    if (!this.#rows.has(id)) this.#rows.put(id, { quota: kind, parent: undefined, word });
    this.#rows.add(row, id);
  }

  /** `missed` is the request of the write. */
  staleRead({ id, at, asked, parent }: Request, reply: RecordedEvent, missed: RecordedEvent): void {
    this.#facts.put(staleId(id), { kind: "stale read", at: this.#facts.get(id)?.at ?? at });
    const title = `Stale read${asked.key === undefined ? "" : ` of ${asked.key}`} at ${asked.node}`;
    const row = rowOf("stale read", reply, title, subjectOf(asked, missed.at, reply.at));
    this.add({ ...row, events: [reply.id, asked.id, missed.id] }, parent);
  }

  /** Its client has given up before the response came. */
  withdrawStaleRead({ id, parent }: Request, reply: RecordedEvent): void {
    const fold = parent && foldId("stale read", parent);
    this.#facts.remove(staleId(id));
    if (this.#rows.remove(rowOf("stale read", reply, "").id, fold) === 0 && fold) this.#rows.remove(fold);
  }

  /** `cause` has destroyed the last copy. The acknowledgement may have been on its way then. */
  loss(asked: RecordedEvent, reply: RecordedEvent, cause: RecordedEvent): void {
    const at = Math.max(cause.at, reply.at);
    const outcome = this.#reasons.get(lossId(asked));
    this.#losses.value += 1;
    this.#facts.put(lossId(asked), { kind: "loss", at });
    this.#rows.add({
      id: lossId(asked),
      kind: "loss",
      at,
      title: `An acknowledged ${asked.op === "delete" ? "delete" : "write"} is lost: ${assignmentOf(asked)}`,
      ...(outcome !== undefined && { outcome }),
      subject: subjectOf(asked, asked.at, at),
      events: [cause.id, asked.id, reply.id],
    });
  }

  /**
   * Gives the reason why a write loses a copy `at` this time. Its loss may be listed already, later or never. `id` is
   * that of its request.
   */
  explainLoss(id: number, at: TimeMs, outcome: string | undefined): void {
    if (outcome === undefined) this.#reasons.delete(lossId({ id }));
    else this.#reasons.set(lossId({ id }), outcome);
    this.#rows.change(lossId({ id }), (old) => {
      const { outcome: _, ...row } = old;
      return old.at < at ? old : { ...row, ...(outcome && { outcome }) };
    });
  }

  /** A copy has turned up, for example on an old disk. */
  withdrawLoss(asked: RecordedEvent): void {
    this.#losses.value -= 1;
    this.#facts.remove(lossId(asked));
    this.#rows.remove(lossId(asked));
  }
}
