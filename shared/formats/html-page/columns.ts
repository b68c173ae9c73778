/**
 * Events as columns, for exported pages. Each column holds only what cannot be predicted from earlier events, so that
 * gzip leaves a few bytes of an event. Nothing is lost.
 *
 * A time is the distance from the one before. A receive points to its send. A clock is the difference from the clock
 * that a correct node would have: the last one of its lane, merged with that of the send.
 */
import type { VectorClock } from "../../clock/vector-clock.ts";
import type { RecordedEvent, TraceEvent } from "../../events/event.ts";

type Kind = readonly [
  TraceEvent["node"],
  life: number,
  TraceEvent["type"],
  TraceEvent["op"],
  name: string,
  peer: string | null,
];

export interface Columns {
  readonly kinds: Kind[];
  /** Index into `kinds`. */
  readonly kind: number[];
  /** The step from the event before in the same lane. */
  readonly seq: number[];
  /** Ticks since the event before, or the time itself as a text. */
  readonly at: (number | string)[];
  /** How far the own entry is ahead of the predicted clock, or the whole clock. */
  readonly clock: (number | VectorClock | null)[];
  /** The id, or how many events ago the message was sent. */
  readonly message: (string | number | null)[];
  readonly key: (string | null)[];
  readonly request: (string | null)[];
  readonly detail: (TraceEvent["detail"] | null)[];
}

/** A double resolves this many parts of a millisecond in the years 2004 to 2039. */
const ticksPerMs = 4_096;

/** What both directions know of the events so far. */
class Past {
  at = 0;
  readonly seqs = new Map<string, number>();
  readonly #clocks = new Map<string, VectorClock>();

  take({ node, seq, at, clock }: TraceEvent): void {
    this.at = at;
    this.seqs.set(node, seq);
    if (clock !== null) this.#clocks.set(node, clock);
  }

  predict(node: string, send: TraceEvent | undefined): Record<string, number> {
    const clock: Record<string, number> = { ...this.#clocks.get(node) };
    const sendClock = send?.clock;
    for (const name in sendClock) clock[name] = Math.max(clock[name] ?? 0, sendClock[name]!);
    return clock;
  }
}

export function toColumns(events: readonly TraceEvent[]): Columns {
  const columns: Columns = {
    kinds: [],
    kind: [],
    seq: [],
    at: [],
    clock: [],
    message: [],
    key: [],
    request: [],
    detail: [],
  };
  const [past, kinds, sends] = [new Past(), new Map<string, number>(), new Map<string | undefined, number>()];
  for (const [index, event] of events.entries()) {
    const { node, life, type, op, name, peer = null, at, clock, message } = event;
    const kind: Kind = [node, life, type, op, name, peer];
    const kindText = JSON.stringify(kind);
    if (!kinds.has(kindText)) kinds.set(kindText, columns.kinds.push(kind) - 1);
    const [ticks, sent] = [Math.round((at - past.at) * ticksPerMs), sends.get(message)];
    columns.kind.push(kinds.get(kindText)!);
    columns.seq.push(event.seq - (past.seqs.get(node) ?? 0));
    columns.at.push(past.at + ticks / ticksPerMs === at ? ticks : String(at));
    columns.clock.push(
      clock === null ? null : difference(clock, past.predict(node, events[sent ?? -1]), node),
    );
    columns.message.push(sent === undefined ? (message ?? null) : index - sent);
    for (const column of ["key", "request"] as const) columns[column].push(event[column] ?? null);
    columns.detail.push(event.detail ?? null);
    if (type === "send" && message !== undefined) sends.set(message, index);
    past.take(event);
  }
  return columns;
}

function difference(
  clock: VectorClock,
  predicted: Record<string, number>,
  node: string,
): number | VectorClock {
  const ahead = clock[node]! - (predicted[node] ?? 0);
  predicted[node] = (predicted[node] ?? 0) + ahead;
  const names = Object.keys(predicted);
  const isSame =
    names.length === Object.keys(clock).length && names.every((name) => predicted[name] === clock[name]);
  return isSame ? ahead : clock;
}

/** The events get ids from `firstId` on. */
export function fromColumns(columns: Columns, firstId: number): RecordedEvent[] {
  const events: RecordedEvent[] = [];
  const past = new Past();
  for (let index = 0; index < columns.kind.length; index++) {
    const [node, life, type, op, name, peer] = columns.kinds[columns.kind[index]!]!;
    const [time, message] = [columns.at[index]!, columns.message[index]];
    const send = typeof message === "number" ? events[index - message] : undefined;
    let clock = columns.clock[index];
    if (typeof clock === "number") {
      const predicted = past.predict(node, send);
      predicted[node] = (predicted[node] ?? 0) + clock;
      clock = predicted;
    }
    const seq = (past.seqs.get(node) ?? 0) + columns.seq[index]!;
    const at = typeof time === "string" ? Number(time) : past.at + time / ticksPerMs;
    // All events get all fields. With one shape, every later loop over them is faster.
    const event: Record<keyof RecordedEvent, unknown> = {
      id: firstId + index,
      node,
      life,
      seq,
      at,
      type,
      op,
      name,
      clock,
      message: send?.message ?? message ?? undefined,
      peer: peer ?? undefined,
      key: columns.key[index] ?? undefined,
      request: columns.request[index] ?? undefined,
      detail: columns.detail[index] ?? undefined,
    };
    events.push(event as unknown as RecordedEvent);
    past.take(events[index]!);
  }
  return events;
}
