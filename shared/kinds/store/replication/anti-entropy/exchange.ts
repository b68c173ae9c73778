/**
 * One comparison with another node, on the asking side.
 *
 * It goes from one hash over all common ranges down to the keys, and opens only parts that differ. So two equal nodes
 * exchange a single hash, and with d differing keys among n, the cost is about d times the number of levels. A key that
 * differs is not repaired at once, because a write that is still on its way to one of the replicas looks the same. So
 * such keys are compared again after a while, and only those that differ in exactly the same way are sent.
 *
 * The comparison goes depth first and pauses for repairs, so it needs little memory however much differs. Every
 * question has a time-out. If an answer does not come, the exchange ends, and the next one begins again.
 */
import type { Key, NodeId, TimeMs } from "../../../../ids.ts";
import { depthMax, fanout } from "../../merkle/tree.ts";
import { takeBatch } from "../batch.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { Message } from "../messages.ts";
import type { PartOptions } from "../part.ts";
import { internal } from "../../../../node/outbox.ts";
import { keysUnder, ownDigest } from "./answer.ts";
import type { AntiEntropyMessage } from "./messages.ts";
import type { KeyRanges } from "./ranges.ts";
import { accept, batchGap, batchKeysMax } from "./repair.ts";
import { sendSized, type Unsized } from "./wire.ts";

/** Most tree nodes or leaves in one question. */
const opened = 32;
/** Most differing keys that are collected before they are compared again. */
const suspectsMax = 500;
/** Shortest time for a write to arrive. If two round trips take longer, that time is used. */
const settleMin: TimeMs = 300;
/** Most keys in the final event. If there are more, it has their number. */
const listedMax = 1_000;

export type Outcome = "equal" | "repaired" | "given up";

export interface ExchangeOptions {
  readonly id: string;
  readonly peer: NodeId;
  readonly reason: "interval" | "command";
  readonly ranges: KeyRanges;
  readonly data: PartOptions;
}

/** Nodes in the tree of a range that differ. They must be opened or listed by keys. */
interface Branches {
  readonly range: string;
  readonly prefixes: readonly string[];
  readonly areLeaves: boolean;
}

/** The exchange waits for an answer, for writes that are on their way ("settling"), or for the next batch's turn. */
type Waiting = { readonly for: "answer" | "settling" | "turn"; readonly until: TimeMs };

export class MerkleExchange {
  readonly id: string;
  readonly peer: NodeId;
  readonly #options: ExchangeOptions;
  #step = 0;
  #askedAt: TimeMs = 0;
  #slowest: TimeMs = 0;
  #waiting: Waiting | null = null;
  readonly #branches: Branches[] = [];
  /** Keys that differed in the first comparison, with both digests. */
  #suspects = new Map<Key, string>();
  readonly #damaged = new Set<Key>();
  #hashes = 0;
  #bytes = 0;
  #everything = 0;
  readonly #repaired: Key[] = [];
  #repairs = 0;
  #outcome: Outcome | null = null;

  constructor(options: ExchangeOptions) {
    this.id = options.id;
    this.peer = options.peer;
    this.#options = options;
  }

  get isOver(): boolean {
    return this.#outcome !== null;
  }

  get deadline(): TimeMs {
    return this.#waiting?.until ?? Infinity;
  }

  start(fx: ReplicationEffects): void {
    const { ranges, peer, reason } = this.#options;
    const shared = ranges.sharedWith(peer);
    for (const range of shared) this.#everything += ranges.forest.tree(range)!.size;
    fx.local("exchange", internal, { exchange: this.id, peer, ranges: shared, reason });
    this.#compare(fx, 0, "", [["", ranges.rootOver(shared)]]);
  }

  /** The trees must be up to date. Messages that do not answer the last question are ignored. */
  receive(fx: ReplicationEffects, message: AntiEntropyMessage): void {
    this.#bytes += message.bytes;
    if (this.#waiting?.for !== "answer" || message.step !== this.#step) {
      fx.rare.reached("an answer to a comparison that was not waited for");
      return;
    }
    this.#slowest = Math.max(this.#slowest, fx.now - this.#askedAt);
    this.#waiting = null;
    switch (message.kind) {
      case "COMPARED":
        this.#compared(message);
        if (message.level === 0 && message.differ.length > 0) this.#compareRanges(fx);
        break;
      case "COMPARED_KEYS":
        this.#comparedKeys(fx, message);
        break;
      case "REPAIRED":
        this.#accept(fx, message);
        break;
      default:
        fx.rare.reached("a comparison declined");
        return this.giveUp(fx);
    }
    if (this.#waiting === null) this.#advance(fx);
  }

  tick(fx: ReplicationEffects): void {
    if (!this.#waiting || this.#waiting.until > fx.now || this.isOver) return;
    const waitedFor = this.#waiting.for;
    this.#waiting = null;
    if (waitedFor === "answer") {
      fx.rare.reached("an exchange given up");
      this.giveUp(fx);
    } else if (waitedFor === "settling") this.#askAgain(fx);
    else this.#advance(fx);
  }

  giveUp(fx: ReplicationEffects): void {
    this.#end(fx, "given up");
  }

  #advance(fx: ReplicationEffects): void {
    const isFull = this.#suspects.size >= suspectsMax;
    if (this.#damaged.size > 0) this.#repair(fx);
    else if (this.#suspects.size > 0 && (isFull || this.#branches.length === 0)) this.#settle(fx);
    else if (this.#branches.length > 0) this.#open(fx, this.#branches.pop()!);
    else this.#end(fx, this.#repairs > 0 ? "repaired" : "equal");
  }

  #end(fx: ReplicationEffects, outcome: Outcome): void {
    this.#outcome = outcome;
    this.#waiting = null;
    const more = this.#repairs - this.#repaired.length;
    fx.local("exchange-ended", internal, {
      exchange: this.id,
      peer: this.peer,
      outcome,
      hashes: this.#hashes,
      keys: this.#repaired,
      ...(more > 0 ? { more } : {}),
      bytes: this.#bytes,
      everything: this.#everything,
    });
  }

  #compareRanges(fx: ReplicationEffects): void {
    const { ranges, peer } = this.#options;
    const shared = ranges.sharedWith(peer);
    this.#compare(
      fx,
      1,
      "",
      shared.map((range) => [range, ranges.root(range)]),
    );
  }

  #open(fx: ReplicationEffects, { range, prefixes, areLeaves }: Branches): void {
    const { ranges } = this.#options;
    if (areLeaves) {
      this.#compareKeys(fx, range, prefixes, keysUnder(ranges, range, prefixes), false);
      return;
    }
    const children = prefixes.flatMap((prefix) =>
      Array.from({ length: fanout }, (_, digit) => prefix + digit.toString(16)),
    );
    const level = children[0]!.length + 1;
    this.#compare(
      fx,
      level,
      range,
      children.map((prefix) => [prefix, ranges.hash(range, prefix)]),
    );
  }

  #compared({ level, range, differ }: Message<"COMPARED">): void {
    const { ranges } = this.#options;
    if (level === 0) return;
    if (level === 1) {
      for (const [name, , isLeaf] of differ) {
        this.#branches.push({ range: name, prefixes: [""], areLeaves: isLeaf && ranges.isLeaf(name, "") });
      }
      return;
    }
    const leaves: string[] = [];
    const inner: string[] = [];
    for (const [prefix, , isLeaf] of differ) {
      const isEnd = prefix.length >= depthMax || (isLeaf && ranges.isLeaf(range, prefix));
      (isEnd ? leaves : inner).push(prefix);
    }
    for (let at = 0; at < inner.length; at += opened) {
      this.#branches.push({ range, prefixes: inner.slice(at, at + opened), areLeaves: false });
    }
    for (let at = 0; at < leaves.length; at += opened) {
      this.#branches.push({ range, prefixes: leaves.slice(at, at + opened), areLeaves: true });
    }
  }

  #comparedKeys(fx: ReplicationEffects, { differ }: Message<"COMPARED_KEYS">): void {
    const before = this.#suspects;
    const isAgain = this.#isAgain;
    if (isAgain) this.#suspects = new Map();
    for (const [key, asked, own] of differ) {
      const pair = `${asked} ${own}`;
      if (!isAgain) this.#suspects.set(key, pair);
      else if (before.get(key) === pair) this.#damaged.add(key);
    }
    if (isAgain && this.#damaged.size < before.size)
      fx.rare.reached("a difference that was a write in flight");
  }

  /** True when the present question is about keys that differed before. */
  #isAgain = false;

  #settle(fx: ReplicationEffects): void {
    this.#waiting = { for: "settling", until: fx.now + Math.max(settleMin, 2 * this.#slowest) };
  }

  #askAgain(fx: ReplicationEffects): void {
    const { ranges } = this.#options;
    const keys = [...this.#suspects.keys()].map((key) => ownDigest(ranges, key));
    this.#compareKeys(fx, "", [], keys, true);
  }

  #repair(fx: ReplicationEffects): void {
    const { store } = this.#options.data;
    const keysMax = fx.rare.buggify("repairs of one key") ? 1 : batchKeysMax;
    const items = takeBatch(this.#damaged, store, keysMax);
    this.#ask(fx, { kind: "REPAIR", ...this.#next(), items });
    this.#sent = items.map(([key]) => key);
  }

  /** The keys of the batch that is being sent. */
  #sent: readonly Key[] = [];

  #accept(fx: ReplicationEffects, { items, rest }: Message<"REPAIRED">): void {
    accept(fx, this.#options.data, this.peer, items);
    const again = new Set(rest);
    for (const key of this.#sent) {
      if (again.has(key)) continue;
      this.#damaged.delete(key);
      this.#repairs += 1;
      if (this.#repaired.length < listedMax) this.#repaired.push(key);
    }
    this.#sent = [];
    // There is a pause even after the last batch, because the accepted states must be added to the trees before the
    // next question.
    this.#waiting = { for: "turn", until: fx.now + (this.#damaged.size > 0 ? batchGap : 0) };
  }

  #compare(
    fx: ReplicationEffects,
    level: number,
    range: string,
    nodes: readonly (readonly [string, string])[],
  ): void {
    this.#hashes += nodes.length;
    const ring = this.#options.ranges.fingerprint;
    this.#ask(fx, { kind: "COMPARE", ...this.#next(), ring, level, range, nodes });
  }

  #compareKeys(
    fx: ReplicationEffects,
    range: string,
    prefixes: readonly string[],
    keys: Message<"COMPARE_KEYS">["keys"],
    again: boolean,
  ): void {
    this.#hashes += keys.length;
    this.#isAgain = again;
    const ring = this.#options.ranges.fingerprint;
    this.#ask(fx, { kind: "COMPARE_KEYS", ...this.#next(), ring, range, prefixes, keys, again });
  }

  #next(): { exchange: string; step: number } {
    this.#step += 1;
    return { exchange: this.id, step: this.#step };
  }

  #ask(fx: ReplicationEffects, message: Unsized): void {
    this.#askedAt = fx.now;
    this.#waiting = { for: "answer", until: fx.now + this.#options.data.config.requestTimeout };
    this.#bytes += sendSized(fx, this.peer, message);
  }
}
