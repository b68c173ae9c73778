/**
 * The true order of events (happened-before), with which the nodes' own clocks are compared.
 *
 * Happened-before is the smallest order that contains program order (each event of a lane before the next, over all
 * lives of the node) and every message edge (a send before each of its receives). Nothing else is used here, and above
 * all no clocks of the nodes and no wall time. Every event has a row with the number of events of each lane in its
 * past, itself included (see causal-rows.ts). Then a → b is one comparison: b's row reaches a's place in a's lane.
 *
 * A lost message is an event of the network and not of a node: it follows its send, and no node ever knows of it.
 *
 * Source: Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System"; Mattern 1989, §4 (rows).
 */
import { descends, type VectorClock } from "../../clock/vector-clock.ts";
import type { NodeId } from "../../ids.ts";
import { oncePer } from "../../memoise.ts";
import { CausalRows, type LanePosition } from "./rows.ts";
import { isJoined } from "../cluster.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { type EventLog, lowerBound, programOrder } from "../event-log.ts";
import { behind, type Mismatch, reused, withoutAbsent, withoutPruned } from "./mismatch.ts";

export type Relation = "before" | "after" | "concurrent" | "same";

/** One lane's part of the light cone of an event. Null where the cone does not reach the lane. */
export interface ConeEdge {
  readonly lastPast: RecordedEvent | null;
  readonly firstFuture: RecordedEvent | null;
}

/** The places from which the relations of an event are computed. */
interface Viewpoint {
  /** Null for a loss, which happens before nothing. */
  readonly place: LanePosition | null;
  readonly witness: LanePosition | null;
}

/**
 * Size of a cache that is kept until the event log changes. In most comparisons, one of the two events is the same as in
 * the last one.
 */
const standingsMax = 10_000;

export class Causality {
  readonly #eventLog: EventLog;
  readonly #rows: CausalRows;
  readonly #standings = new Map<number, Viewpoint>();
  #version = -1;

  /**
   * `isCause` decides by the receive event which messages count; by default all. If some are left out, the order is
   * incomplete.
   */
  constructor(eventLog: EventLog, isCause: (receive: RecordedEvent) => boolean = () => true) {
    this.#eventLog = eventLog;
    this.#rows = new CausalRows(eventLog, isCause);
  }

  /** How `a` stands to `b`. Throws RangeError for an id that is not in the event log. */
  relation(a: number, b: number): Relation {
    if (a === b) return "same";
    const [one, other] = [this.#standing(a), this.#standing(b)];
    if (this.#precedes(one, other)) return "before";
    return this.#precedes(other, one) ? "after" : "concurrent";
  }

  /**
   * Number of events of each lane in the causal past, the event itself included. For a lost message, the past of its
   * send.
   */
  truth(id: number): VectorClock {
    const place = this.#witness(this.#known(id));
    const clock: Record<string, number> = {};
    if (place === null) return clock;
    for (const lane of this.#rows.lanes) {
      const count = this.#rows.count(place, lane);
      if (count > 0) clock[lane.node] = count;
    }
    return clock;
  }

  /**
   * Length of the longest chain of cause and effect that ends here, in events: a Lamport clock that cannot be wrong.
   */
  depth(id: number): number {
    const place = this.#witness(this.#known(id));
    return place === null ? 0 : this.#rows.depth(place);
  }

  /**
   * For each lane, the first event whose depth may have changed since the last call; unchanged lanes are left out.
   * Meant for one reader that stores results computed from depths. Without `isAnew`, pieces of the past that were added
   * since are ignored in all depths.
   */
  takeFresh(isAnew: boolean): ReadonlyMap<NodeId, RecordedEvent> {
    this.catchUp();
    return this.#rows.takeFresh(isAnew);
  }

  /** Direct causes: the event before it in its lane, and the send for a receive. */
  causes(id: number): readonly number[] {
    const event = this.#event(id);
    return [this.#beside(event, -1), this.#rows.sendOf(event)].flatMap((cause) => cause?.id ?? []);
  }

  /** Direct effects: the next event of its lane, and for a send its receives or its loss. */
  effects(id: number): readonly number[] {
    const event = this.#event(id);
    const next = this.#beside(event, 1);
    const effects = next === undefined ? [] : [next.id];
    if (event.type === "send" && event.message !== undefined) {
      for (const receive of this.#eventLog.receives(event.message)) effects.push(receive.id);
      const lost = this.#eventLog.lost(event.message);
      if (lost !== undefined) effects.push(lost.id);
    }
    return effects;
  }

  /** Every event that happened before this one. Takes time and memory in proportion to the result. */
  past(id: number): ReadonlySet<number> {
    const past = new Set<number>();
    const place = this.#witness(this.#known(id));
    if (place === null) return past;
    for (const lane of this.#rows.lanes) {
      const end = this.#rows.count(place, lane);
      for (let position = 0; position < end; position++) past.add(lane.chain[position]!.id);
    }
    past.delete(id);
    return past;
  }

  /** Number of events that this event could have known, could have influenced, and neither. O(lanes × log events). */
  counts(id: number): { readonly past: number; readonly future: number; readonly concurrent: number } {
    const event = this.#known(id);
    const place = this.#witness(event);
    const isLeaf = event.type === "lost";
    let [past, future, total] = [0, 0, 0];
    for (const lane of this.#rows.lanes) {
      if (lane.node === labLane && event.node !== labLane) continue;
      total += lane.chain.length;
      if (place === null) continue;
      past += this.#rows.count(place, lane);
      if (!isLeaf) future += lane.chain.length - this.#rows.reached(place, lane);
    }
    if (place === null) return { past, future, concurrent: total };
    if (isLeaf) return { past, future: 0, concurrent: total - past };
    return { past: past - 1, future: future - 1, concurrent: total - past - future + 1 };
  }

  /** The edges of the event's light cone in each lane. In its own lane both edges are the event itself. */
  cone(id: number): ReadonlyMap<NodeId, ConeEdge> {
    const event = this.#known(id);
    const place = this.#witness(event);
    const cone = new Map<NodeId, ConeEdge>();
    if (place === null) return cone;
    for (const lane of this.#rows.lanes) {
      const lastPast = lane.chain[this.#rows.count(place, lane) - 1] ?? null;
      const firstFuture =
        event.type === "lost" ? null : (lane.chain[this.#rows.reached(place, lane)] ?? null);
      if (lastPast !== null || firstFuture !== null) cone.set(lane.node, { lastPast, firstFuture });
    }
    return cone;
  }

  /** Null when the event's own clock agrees with the truth, or when it has none. */
  mismatch(id: number): Mismatch | null {
    const event = this.#known(id);
    if (event.clock === null) return null;
    const place = this.#rows.place(event);
    if (place === null) return null;
    const { lane, position } = place;
    const counter = event.clock[event.node] ?? 0;
    const highest = position === 0 ? 0 : lane.highest[position - 1]!;
    if (counter <= highest) return reused(event, counter, highest);
    for (const cause of [lane.chain[position - 1], this.#rows.sendOf(event)]) {
      if (cause?.clock == null || descends(event.clock, cause.clock)) continue;
      const expected = isJoined(this.#eventLog)
        ? withoutAbsent(cause.clock, event.clock)
        : withoutPruned(cause.clock, event, lane.cuts);
      if (descends(event.clock, expected)) continue;
      return behind(event, event.clock, cause, expected);
    }
    return null;
  }

  /** The neighbour in program order. It is found without the rows, so a table of events need not wait for them. */
  #beside(event: RecordedEvent, step: 1 | -1): RecordedEvent | undefined {
    if (event.type === "lost") return undefined;
    const lane = this.#eventLog.lane(event.node);
    let position = lowerBound(lane, (other) => programOrder(other, event) < 0) + step;
    while (lane[position]?.type === "lost") position += step;
    return lane[position];
  }

  #precedes({ place }: Viewpoint, { witness }: Viewpoint): boolean {
    if (place === null || witness === null) return false;
    return this.#rows.count(witness, place.lane) > place.position;
  }

  #standing(id: number): Viewpoint {
    this.catchUp();
    const known = this.#standings.get(id);
    if (known !== undefined) return known;
    const event = this.#known(id);
    const witness = this.#witness(event);
    const standing = { place: event.type === "lost" ? null : witness, witness };
    if (this.#standings.size >= standingsMax) this.#standings.clear();
    this.#standings.set(id, standing);
    return standing;
  }

  /** The place whose row holds the past of `event`: its own, or that of its send if it is a loss. */
  #witness(event: RecordedEvent): LanePosition | null {
    if (event.type !== "lost") return this.#rows.place(event);
    const send = this.#rows.sendOf(event);
    return send === undefined ? null : this.#rows.place(send);
  }

  #known(id: number): RecordedEvent {
    this.catchUp();
    return this.#event(id);
  }

  #event(id: number): RecordedEvent {
    const event = this.#eventLog.event(id);
    if (event === undefined)
      throw new RangeError(`no event ${id} among ${this.#eventLog.size} in the event log`);
    return event;
  }

  /** Processes new events now, so that a later query need not wait. */
  catchUp(): void {
    const { version } = this.#eventLog;
    if (version === this.#version) return;
    this.#standings.clear();
    this.#rows.catchUp();
    this.#version = version;
  }
}

/** The order by all messages, shared by all readers of an event log. */
export const causalityOf = oncePer((eventLog: EventLog) => new Causality(eventLog));
