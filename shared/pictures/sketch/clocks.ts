/**
 * The clocks of a sketch, as textbooks count them: each local event, send, receive and restart is one event. A
 * broadcast is one send. A lane keeps its clock over a crash.
 */
import { emptyClock, format, merge, tick, type VectorClock } from "../../clock/vector-clock.ts";
import type { Item, Sketch, SketchLane } from "./types.ts";

export interface Stamp {
  readonly lamport: number;
  readonly vector: VectorClock;
}

const zero: Stamp = { lamport: 0, vector: emptyClock };

/** A crash has no stamp. */
export function stampsOf({ items }: Sketch): ReadonlyMap<Item, Stamp> {
  const [stamps, latest] = [new Map<Item, Stamp>(), new Map<SketchLane, Stamp>()];
  for (const item of items) {
    if (item.kind === "crash") continue;
    const [own, sent] = [
      latest.get(item.lane) ?? zero,
      item.kind === "receive" ? stamps.get(item.send)! : zero,
    ];
    const stamp = {
      lamport: Math.max(own.lamport, sent.lamport) + 1,
      vector: tick(merge(own.vector, sent.vector), item.lane.id),
    };
    stamps.set(item, stamp);
    latest.set(item.lane, stamp);
  }
  return stamps;
}

/** "⟨2,1,0⟩" or "3". */
export const stampText = (
  { lanes }: Sketch,
  { lamport, vector }: Stamp,
  kind: "lamport" | "vector",
): string =>
  kind === "lamport"
    ? String(lamport)
    : format(
        vector,
        lanes.map(({ id }) => id),
      );
