/**
 * The number of events of each lane and operation over time: the picture of a whole session in little memory, however
 * long it is. When the session outgrows its buckets, they become twice as wide.
 */
import type { NodeId, TimeMs } from "../../ids.ts";
import { type EventOperation, operations, type RecordedEvent } from "../../events/event.ts";

const bucketsMax = 512;
const widthMin = 1_000;

/** By lane, then by operation: the number of events in each bucket. */
type Counts = Readonly<Record<string, Readonly<Partial<Record<EventOperation, readonly number[]>>>>>;

export interface Density {
  /** The beginning of the first bucket. */
  readonly from: TimeMs;
  /** The duration of a bucket in ms. */
  readonly width: number;
  readonly lanes: Counts;
}

export class DensityCount {
  #from: TimeMs | null = null;
  #width = widthMin;
  readonly #lanes = new Map<NodeId, Map<EventOperation, number[]>>();

  take({ node, op, type, at }: RecordedEvent): void {
    if (type === "lost") return;
    this.#from ??= Math.floor(at / widthMin) * widthMin;
    while (at >= this.#from + bucketsMax * this.#width) this.#widen();
    const bucket = Math.max(0, Math.floor((at - this.#from) / this.#width));
    let lane = this.#lanes.get(node);
    if (lane === undefined) this.#lanes.set(node, (lane = new Map<EventOperation, number[]>()));
    let counts = lane.get(op);
    if (counts === undefined) lane.set(op, (counts = []));
    while (counts.length <= bucket) counts.push(0);
    counts[bucket]! += 1;
  }

  #widen(): void {
    this.#width *= 2;
    for (const lane of this.#lanes.values())
      for (const [op, counts] of lane)
        lane.set(
          op,
          Array.from(
            { length: Math.ceil(counts.length / 2) },
            (_, index) => counts[index * 2]! + (counts[index * 2 + 1] ?? 0),
          ),
        );
  }

  /** Null before the first event. */
  get density(): Density | null {
    if (this.#from === null) return null;
    const lanes = [...this.#lanes].map(([node, counts]) => [node, Object.fromEntries(counts)] as const);
    return { from: this.#from, width: this.#width, lanes: Object.fromEntries(lanes) };
  }
}

/** The number of events of some lanes between two moments, by operation. Buckets count in proportion. */
export function countBetween(
  density: Density,
  nodes: readonly string[],
  from: TimeMs,
  to: TimeMs,
  ops: readonly EventOperation[] = operations,
): readonly (readonly [EventOperation, number])[] {
  const first = Math.max(0, Math.floor((from - density.from) / density.width));
  const last = Math.floor((to - density.from) / density.width);
  const mix: [EventOperation, number][] = [];
  for (const op of ops) {
    let total = 0;
    for (const node of nodes) {
      const counts = density.lanes[node]?.[op] ?? [];
      for (let bucket = first; bucket <= last && bucket < counts.length; bucket++) {
        const start = density.from + bucket * density.width;
        const share = (Math.min(to, start + density.width) - Math.max(from, start)) / density.width;
        total += counts[bucket]! * Math.max(0, share);
      }
    }
    if (total > 0) mix.push([op, total]);
  }
  return mix;
}
