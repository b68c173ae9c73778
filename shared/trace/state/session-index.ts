/**
 * What the lab keeps of a session, so that windows can read any part of it at once: states at intervals,
 * where the events of each key are, the number of events over time, the outline and the chart of requests. For
 * the session that is being recorded it grows with it; for a recorded one it is made when a window needs it. The states
 * and the ids go to a spill store, and the rest has a limit.
 */
import type { Key, MessageId, NodeId } from "../../ids.ts";
import { type Density, DensityCount } from "./density.ts";
import { texts } from "../../events/detail.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { changesAllKeys } from "../keys/holdings.ts";
import type { SessionChart } from "../impact/sums.ts";
import { KeyEvents } from "./key-events.ts";
import { type KeyframeOptions, Keyframes } from "./keyframes.ts";
import { memorySpill, type SpillStore } from "./spill.ts";
import { OutlineFold } from "../outline/fold.ts";
import type { OutlineUpdate } from "../outline/revisions.ts";
import { fieldOf } from "../../events/typed.ts";

/** A million events of the store have fewer requests. */
const factsMax = 100_000;

/** Older events of a key tell nothing about its versions that newer ones do not tell. */
const ofKeyMax = 5_000;
/** Messages that hand over keys and may still arrive. */
const sentMax = 1_000;

interface IndexOptions extends KeyframeOptions {
  /** False for an index that only finds events and states. The outline and the chart are most of the work. */
  readonly hasOutline?: boolean;
}

export class SessionIndex {
  readonly keyframes: Keyframes;
  readonly #count = new DensityCount();
  readonly #hasOutline: boolean;
  #outline: OutlineFold | undefined;
  readonly #spill: SpillStore;
  readonly #keys: KeyEvents;
  /** For messages that hand over keys: the id of the send, and for each node the last one that arrived. */
  readonly #sent = new Map<MessageId, number>();
  readonly #arrived = new Map<NodeId, readonly number[]>();
  /** Ids of the events that change everything a node holds. */
  #holdings: number[] = [];

  constructor({ spill = memorySpill(), hasOutline = true, ...options }: IndexOptions = {}) {
    this.#hasOutline = hasOutline;
    this.#spill = spill;
    this.keyframes = new Keyframes({ ...options, spill });
    this.#keys = new KeyEvents(spill);
  }

  /** Frees the spill store. Nothing can be read afterwards. */
  close(): void {
    this.#spill.close();
  }

  /** Takes events as they were recorded, in the order of ids and without gaps. */
  take(events: readonly RecordedEvent[]): void {
    this.keyframes.take(events);
    if (this.#hasOutline && events[0] !== undefined)
      (this.#outline ??= new OutlineFold(events[0], undefined, factsMax)).take(events);
    for (const event of events) {
      this.#count.take(event);
      if (changesAllKeys(event)) this.#holdings.push(event.id);
      if (event.name === "HANDOVER") this.#carry(event);
      if (event.type !== "local") continue;
      const [{ key }, keys] = [event, fieldOf(event, "keys")];
      if (key !== undefined) this.#keys.add(key, event.id);
      if (keys === undefined) continue;
      // The keys that arrived are those that the sender held when it sent the message.
      const message = event.name === "handover" ? (this.#arrived.get(event.node) ?? []) : [];
      for (const each of new Set(texts(keys)))
        if (each !== key) for (const id of [...message, event.id]) this.#keys.add(each, id);
    }
  }

  /** Forgets the events before the newest keyframe from which `id` can be read. Returns the first id that is left. */
  forgetBefore(id: number): number {
    const first = this.keyframes.forgetBefore(id);
    this.#keys.forgetBefore(first);
    this.#holdings = this.#holdings.filter((each) => each >= first);
    return first;
  }

  /** For a reader that has this revision, or 0. */
  outlineSince(revision: number): OutlineUpdate {
    return this.#outline?.read().since(revision) ?? { revision: 0, outline: null };
  }

  chart(): SessionChart | null {
    return this.#outline?.chart() ?? null;
  }

  get density(): Density | null {
    return this.#count.density;
  }

  /** Ids, in their order, of the newest events before `before` that tell which versions of the key a node holds. */
  ofKey(key: Key, before: number): number[] {
    return idsOfKey(this.#keys.of(key, before, ofKeyMax), this.#holdings, before);
  }

  /** The ids from which `ofKey` chooses, so that they can be stored. */
  get places(): {
    readonly keys: Pick<KeyEvents, "keys" | "of">;
    readonly holdings: readonly number[];
  } {
    return { keys: this.#keys, holdings: this.#holdings };
  }

  #carry({ id, node, type, message }: RecordedEvent): void {
    if (message === undefined) return;
    if (type === "send") this.#sent.set(message, id);
    // The network may duplicate a message, so it is remembered for a while.
    if (this.#sent.size > sentMax) this.#sent.delete(this.#sent.keys().next().value!);
    if (type !== "receive") return;
    const send = this.#sent.get(message);
    this.#arrived.set(node, send === undefined ? [] : [send, id]);
  }
}

/** The newest events of a key before `before`, and the changes of all holdings. A key may be older than the session. */
export function idsOfKey(ofKey: readonly number[], holdings: readonly number[], before: number): number[] {
  const own = ofKey.filter((id) => id < before).slice(-ofKeyMax);
  const since = holdings.filter((id) => id < before && (own.length < ofKeyMax || id >= own[0]!));
  return [...new Set([...own, ...since])].sort((a, b) => a - b);
}
