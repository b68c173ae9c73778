/**
 * Merges the live events of nodes on different hosts into one stream, on the lab's clock, with each cause first.
 *
 * A measured clock offset is wrong by up to half a round trip, and by more while a clock drifts or steps. That is longer
 * than a message takes. So the offset only places an event roughly, and the order is enforced afterwards.
 *
 * Guarantees, whatever the clocks and offsets are:
 * 1. The events of a node leave in program order. Their times and lives never decrease.
 * 2. A receipt leaves after its send and has no earlier time, or that send never leaves.
 * 3. No event has a time after the moment at which it leaves, or waits longer than `waitMsMax`.
 * 4. Each event that is left out after the first one of its node is inside a gap.
 *
 * A receipt waits for its send only while that can still come. The sender's answer to a fence settles this without a
 * clock: the fence was sent after the receipt had arrived, so the send is older than the answer.
 *
 * A send that comes after its receipt was recorded is left out, as a gap. This happens when a node returns after more
 * than 2 seconds. To wait longer would stall every lane for one lost node, and to record the send late would break the
 * order that all readers rely on.
 */
import type { MessageId, TimeMs } from "../../ids.ts";
import type { TraceEvent } from "../../events/event.ts";
import type { LabEventDetails } from "../../events/names.ts";

export const waitMsMax = 10_000;

/** Sends that come too late are spread over many batches. One gap covers them, unless they are this far apart. */
const gapQuietMs = 1_000;

export type Gap = LabEventDetails["gap"];

export interface MergeOutput {
  readonly onEvent: (event: TraceEvent) => void;
  readonly onGap: (gap: Gap) => void;
}

/** `events` is null when their number is not known. */
type Waiting =
  | { readonly event: TraceEvent; readonly arrivedAt: TimeMs }
  | { readonly events: number | null };

class Lane {
  readonly node: string;
  waiting: Waiting[] = [];
  /** The time of the last event that has left. */
  at: TimeMs = Number.NEGATIVE_INFINITY;
  /** The node's own number of its present life, and the one that is recorded. */
  life = { own: -1, recorded: -1 };
  /** All sends that happened before this time have arrived, unless they never will. */
  heardUpTo: TimeMs = Number.POSITIVE_INFINITY;
  /** A gap that has not been reported yet. `to` is null until an event follows it. */
  gap: { from: TimeMs; to: TimeMs | null; events: number | null; quietSince?: TimeMs } | null = null;
  readonly waitingSends = new Set<MessageId>();
  /** The times of its sends that have left. */
  readonly sent: Recent;
  /** Its messages whose receipts have left without their sends. */
  readonly givenUp: Recent;

  constructor(node: string, memory: number) {
    this.node = node;
    [this.sent, this.givenUp] = [new Recent(memory), new Recent(memory)];
  }
}

export class CausalMerge {
  readonly #output: MergeOutput;
  readonly #memory: number;
  readonly #lanes = new Map<string, Lane>();

  /** `memory`: how many messages of each sender are remembered at least. A node must keep fewer for a lab that returns. */
  constructor(output: MergeOutput, memory = 100_000) {
    this.#output = output;
    this.#memory = memory;
  }

  /** The node is a member from now on. None of its events gets an earlier time. */
  add(node: string, now: TimeMs): void {
    this.#lane(node).at = now;
  }

  /**
   * Events of this life may arrive from now on. Returns the life as it is recorded: a node that lost its disk and starts
   * on a host whose clock is behind has a lower number than before, and readers sort a lane by it.
   */
  open(node: string, life: number): number {
    const lane = this.#lane(node);
    lane.heardUpTo = Number.NEGATIVE_INFINITY;
    if (life !== lane.life.own) lane.life = { own: life, recorded: Math.max(life, lane.life.recorded + 1) };
    return lane.life.recorded;
  }

  /** Nothing is expected from the node until it is opened again. */
  close(node: string): void {
    this.#lane(node).heardUpTo = Number.POSITIVE_INFINITY;
  }

  /** The node has answered a fence that was sent at this time. */
  confirm(node: string, askedAt: TimeMs): void {
    const lane = this.#lane(node);
    lane.heardUpTo = Math.max(lane.heardUpTo, askedAt);
  }

  /** Takes events of the open life, in program order. The node's clock is `offsetMs` ahead of the lab's. */
  take(node: string, events: readonly TraceEvent[], offsetMs: number, now: TimeMs): void {
    const lane = this.#lane(node);
    for (const event of events) {
      const at = Math.min(event.at - offsetMs, now);
      lane.waiting.push({ event: { ...event, at, life: lane.life.recorded }, arrivedAt: now });
      if (event.type === "send" && event.message !== undefined) lane.waitingSends.add(event.message);
    }
  }

  /** This many events of the node will not come; null when their number is not known. */
  skip(node: string, events: number | null): void {
    this.#lane(node).waiting.push({ events });
  }

  /** Whether events of the node are waiting. */
  holds(node: string): boolean {
    return this.#lane(node).waiting.length > 0;
  }

  /** The nodes whose sends are waited for. A fence to each ends the wait. */
  awaited(): Set<string> {
    const heads = [...this.#lanes.values()].map(({ waiting }) => waiting[0]);
    return new Set(heads.flatMap((head) => (head && "event" in head ? (head.event.peer ?? []) : [])));
  }

  /** Passes on all that need not wait any more. */
  release(now: TimeMs): void {
    const lanes = [...this.#lanes.values()];
    for (;;) {
      let hasMoved = false;
      for (const lane of lanes) hasMoved = this.#advance(lane, false) || hasMoved;
      if (hasMoved) continue;
      const late = this.#longestWaiting();
      if (late === null || now - late.since < waitMsMax) break;
      this.#advance(late.lane, true);
    }
    for (const lane of lanes) {
      const { gap } = lane;
      if (gap?.to != null && now - (gap.quietSince ??= now) >= gapQuietMs) this.#report(lane, gap.to);
    }
  }

  /** Passes on everything, for the end of the recording. */
  finish(now: TimeMs): void {
    for (const lane of this.#lanes.values()) this.close(lane.node);
    this.release(Number.POSITIVE_INFINITY);
    for (const lane of this.#lanes.values()) if (lane.gap !== null) this.#report(lane, lane.gap.to ?? now);
  }

  /** With `isForced`, the first event leaves even without its send. Returns whether any has left. */
  #advance(lane: Lane, isForced: boolean): boolean {
    let done = 0;
    for (const item of lane.waiting) {
      if ("events" in item) widen(lane, item.events, null);
      else if ((isForced && done === 0) || !this.#mustWait(item.event, item.arrivedAt))
        this.#pass(lane, item.event);
      else break;
      done += 1;
    }
    if (done > 0) lane.waiting = lane.waiting.slice(done);
    return done > 0;
  }

  #mustWait(event: TraceEvent, arrivedAt: TimeMs): boolean {
    const sender = this.#senderOf(event);
    const message = event.message!;
    if (sender === undefined || sender.sent.has(message) || sender.givenUp.has(message)) return false;
    return sender.waitingSends.has(message) || sender.heardUpTo < arrivedAt;
  }

  #pass(lane: Lane, event: TraceEvent): void {
    const at = Math.max(event.at, lane.at, this.#timeOfSend(event));
    const { type, message } = event;
    if (type === "send" && message !== undefined) {
      lane.waitingSends.delete(message);
      if (lane.givenUp.has(message)) return widen(lane, 1, at);
      lane.sent.set(message, at);
    }
    if (lane.gap?.to === null) this.#report(lane, at);
    lane.at = at;
    this.#output.onEvent({ ...event, at });
  }

  /** The earliest time that a receipt may have. If its send has not left, it never will. */
  #timeOfSend(event: TraceEvent): TimeMs {
    const sender = this.#senderOf(event);
    if (sender === undefined) return Number.NEGATIVE_INFINITY;
    const at = sender.sent.get(event.message!);
    if (at === undefined) sender.givenUp.set(event.message!, 0);
    return at ?? sender.sent.forgotten;
  }

  /** Undefined unless the event is a receipt. Its sender need not be a member yet. */
  #senderOf({ type, message, peer }: TraceEvent): Lane | undefined {
    return type === "receive" && message !== undefined && peer !== undefined ? this.#lane(peer) : undefined;
  }

  /** A lane that waits behind another one is freed with it, so the walk follows the waits to their end. */
  #longestWaiting(): { lane: Lane; since: TimeMs } | null {
    const headOf = ({ waiting }: Lane) => waiting[0] as Extract<Waiting, { arrivedAt: TimeMs }>;
    const blocked = [...this.#lanes.values()].filter(({ waiting }) => waiting.length > 0);
    let [lane] = blocked.sort((a, b) => headOf(a).arrivedAt - headOf(b).arrivedAt);
    if (lane === undefined) return null;
    const since = headOf(lane).arrivedAt;
    for (let steps = 0; steps < blocked.length; steps++) {
      const { event } = headOf(lane);
      const sender: Lane = this.#senderOf(event)!;
      if (!sender.waitingSends.has(event.message!)) break;
      lane = sender;
    }
    return { lane, since };
  }

  #report(lane: Lane, to: TimeMs): void {
    const { from, events } = lane.gap!;
    lane.gap = null;
    this.#output.onGap({ node: lane.node, from, to, events });
  }

  #lane(node: string): Lane {
    let lane = this.#lanes.get(node);
    if (lane === undefined) this.#lanes.set(node, (lane = new Lane(node, this.#memory)));
    return lane;
  }
}

/** Adds missing events to the lane's gap, or begins one. `at` is their time, if it is known. */
function widen(lane: Lane, events: number | null, at: TimeMs | null): void {
  const before = lane.gap ?? { from: lane.at, to: lane.at, events: 0 };
  const sum = events === null || before.events === null ? null : before.events + events;
  const to = at === null || before.to === null ? null : Math.max(before.to, at);
  lane.gap = { from: before.from, to, events: sum };
}

/** The times of the latest messages: between `size` and twice as many. */
class Recent {
  /** The latest time among those that were dropped. */
  forgotten: TimeMs = Number.NEGATIVE_INFINITY;
  readonly #size: number;
  #newer = new Map<MessageId, TimeMs>();
  #older = new Map<MessageId, TimeMs>();

  constructor(size: number) {
    this.#size = size;
  }

  has(message: MessageId): boolean {
    return this.get(message) !== undefined;
  }

  get(message: MessageId): TimeMs | undefined {
    return this.#newer.get(message) ?? this.#older.get(message);
  }

  set(message: MessageId, at: TimeMs): void {
    if (this.#newer.size >= this.#size) {
      for (const dropped of this.#older.values()) this.forgotten = Math.max(this.forgotten, dropped);
      [this.#older, this.#newer] = [this.#newer, new Map()];
    }
    this.#newer.set(message, at);
  }
}
