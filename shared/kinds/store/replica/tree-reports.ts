/**
 * Reports the input of a node's Merkle trees to a lab: the node's ring, and the digest and size of each key. A reader
 * builds the same trees from them (../trace/divergence/digests.ts).
 *
 * The first report lists all keys, and each later one those that a step has changed. Reports are numbered, so a reader
 * notices a missing one. A report is a field of an event that its step emits anyway, because an event of its own would
 * tick the node's clock. Without a lab, nothing is noted or hashed.
 */
import type { Detail } from "../../../events/event.ts";
import type { TreeReport } from "../../../events/names.ts";
import type { Key } from "../../../ids.ts";
import type { Emitted, NodeOutput, Tagged } from "../../../node/types.ts";
import { digestOf, digestText, reportedKeysMax } from "../merkle/digest.ts";
import type { Ring } from "../ring/ring.ts";
import { placesOf } from "../ring/zones.ts";
import type { Parts } from "./parts.ts";

/** The keys of a report must fit into one message to a lab. */
const charactersMax = 2_000_000;

type Unnumbered = Omit<TreeReport, "number">;

const isTooLong = (keys: Iterable<Key>): boolean =>
  Iterator.from(keys).reduce((sum, key) => sum + key.length, 0) > charactersMax;

/** Equal rings are the same object only while a cache keeps them. */
const nameOf = ({ nodes, zones }: Ring): string => placesOf(nodes, zones).join();

/** Other readers pass on the details of requests, replies and sends. */
const isCarrier = ({ type, name }: Emitted): boolean =>
  type === "local" && name !== "request" && name !== "reply";

export class TreeReports {
  readonly #parts: Pick<Parts, "store" | "placements" | "config">;
  /** The keys that have changed since the last report. Null while no lab records. */
  #changed: Set<Key> | null = null;
  #isWatching = false;
  #number = 0;
  /** The ring of the last report. Null if the next report must list everything. */
  #ring: Ring | null = null;
  /** The number of keys at which the node had too many. Null while it has fewer. */
  #stoppedAt: number | null = null;

  constructor(parts: Pick<Parts, "store" | "placements" | "config">) {
    this.#parts = parts;
  }

  /** Called before each step. */
  begin(isRecorded: boolean): void {
    if (isRecorded === (this.#changed !== null)) return;
    [this.#changed, this.#ring, this.#stoppedAt] = [isRecorded ? new Set() : null, null, null];
    if (!this.#isWatching) this.#parts.store.watch((key) => this.#changed?.add(key));
    this.#isWatching = true;
  }

  /** Everything as it is now, for a lab that has missed events. Reading it changes nothing. */
  get present(): Detail {
    return { merkle: { number: this.#number, ...this.#listing() } };
  }

  /** Adds the report of a step to one of its events. */
  addedTo<Body extends Tagged>(output: NodeOutput<Body>): NodeOutput<Body> {
    const { events } = output;
    const report = this.#changed === null || events.length === 0 ? null : this.#next(this.#changed);
    if (report === null) return output;
    const index = Math.max(0, events.findIndex(isCarrier));
    const detail = { ...events[index]!.detail, merkle: { number: ++this.#number, ...report } as Detail };
    return { ...output, events: events.with(index, { ...events[index]!, detail }) };
  }

  #next(changed: Set<Key>): Unnumbered | null {
    const [{ size }, { ring }] = [this.#parts.store.all, this.#parts.placements];
    const before = this.#ring;
    const hasMoved = ring !== before && (before === null || nameOf(ring) !== nameOf(before));
    this.#ring = ring;
    if (changed.size === 0 && !hasMoved) return null;
    const keys = [...changed];
    changed.clear();
    if (this.#stoppedAt !== null && size >= this.#stoppedAt) return null;
    const isBulk = size > reportedKeysMax || keys.length > reportedKeysMax || isTooLong(keys);
    if (before !== null && this.#stoppedAt === null && !isBulk)
      return { ...(hasMoved && { ring: this.#traced(ring) }), keys: this.#rowsOf(keys) };
    const [listing, wasStopped] = [this.#listing(), this.#stoppedAt !== null];
    this.#stoppedAt = listing.tooMany ? Math.min(size, reportedKeysMax + 1) : null;
    return listing.tooMany && wasStopped ? null : listing;
  }

  #listing(): Unnumbered {
    const { all } = this.#parts.store;
    if (all.size > reportedKeysMax || isTooLong(all.keys())) return { tooMany: true };
    return { all: true, ring: this.#traced(this.#parts.placements.ring), keys: this.#rowsOf(all.keys()) };
  }

  #traced({ nodes, virtualNodes, zones }: Ring): NonNullable<TreeReport["ring"]> {
    return { nodes, virtualNodes, n: this.#parts.config.n, ...(zones && { zones }) };
  }

  #rowsOf(keys: Iterable<Key>): NonNullable<TreeReport["keys"]> {
    return Array.from(keys, (key) => {
      const state = this.#parts.store.all.get(key);
      return [key, state === undefined ? null : [digestText(key, state), digestOf(key, state).size]];
    });
  }
}
