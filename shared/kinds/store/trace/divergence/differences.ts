/**
 * Differences between replicas at a moment: the keys of which two owners hold different versions.
 *
 * Every write makes replicas differ until it has reached them all. That does not count: a difference is "under way" if
 * both nodes held the same versions at some time in the last second, and no write is known to have missed one of them.
 *
 * Where a copy is unknown, a comparison that the two nodes made themselves can still prove that they are equal.
 */
import type { Key, NodeId, TimeMs } from "../../../../ids.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { blindSpot } from "../../../../trace/gaps.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { eventsOfRequest, exchangeEvents } from "../../../../trace/search/subjects.ts";
import { type Change, type StoredDots, type Ledger, ledgerOf } from "../replicas/ledger.ts";
import { isOwnedBy, type Pair, type LeafPosition, type Placement, type Range } from "./placement.ts";
import { detailOf } from "../../../../events/typed.ts";
import { handPeriod, momentAfter } from "../../../../trace/hand.ts";

type KeyVerdict = "equal" | "differs" | "under way" | "unknown";

export interface SharedKey {
  readonly place: LeafPosition;
  readonly held: readonly [StoredDots, StoredDots];
  readonly verdict: KeyVerdict;
}

export interface PairDiff {
  readonly pair: Pair;
  readonly ranges: readonly Range[];
  /** The keys that both own and at least one holds. */
  readonly keys: readonly SharedKey[];
  readonly differing: readonly LeafPosition[];
  readonly underWay: number;
  readonly unknown: number;
  /** False when the nodes may differ in keys that are not in `keys`. */
  readonly isListed: boolean;
  /** False when the nodes may hold keys that are not in `keys`, even if a comparison has found them equal. */
  readonly isCounted: boolean;
}

export interface Difference {
  readonly pair: Pair;
  readonly keys: readonly Key[];
}

/** How all replicas of the cluster stand to each other. */
export interface Agreement {
  /** The number of keys on which any two owners differ. */
  readonly differing: number;
  readonly hasWritesInFlight: boolean;
  /** False when more keys may differ. */
  readonly isKnown: boolean;
}

/** Longer than a message takes in slow motion. */
const underWayMs = 1_000;
/** The events of a busy node may be recorded this much later than those of the others. */
const lagMsMax = 3_000;

/** The replicas of a session at one moment. Answers are computed when they are first needed. */
export class Survey {
  readonly placement: Placement;
  readonly isExact: boolean;
  readonly #eventLog: EventLog;
  readonly #ledger: Ledger;
  readonly #at: TimeMs;
  readonly #isPresent: boolean;
  readonly #diffs = new Map<string, PairDiff>();
  readonly #proofs = new Map<string, Proof | null>();
  #all: { readonly differences: readonly Difference[]; readonly agreement: Agreement } | null = null;

  /** `at` is null for the end of the history. `isExact`: writes under way count as differences too. */
  constructor(eventLog: EventLog, placement: Placement, at: TimeMs | null, isExact = false) {
    this.isExact = isExact;
    this.placement = placement;
    this.#eventLog = eventLog;
    this.#ledger = ledgerOf(eventLog);
    this.#at = at ?? eventLog.last;
    this.#isPresent = at === null;
  }

  /** Every pair that differs, in natural order of its nodes. */
  get differences(): readonly Difference[] {
    return (this.#all ??= this.#compareAll()).differences;
  }

  get agreement(): Agreement {
    return (this.#all ??= this.#compareAll()).agreement;
  }

  #compareAll() {
    const verdicts = new Set<KeyVerdict>();
    const found = new Map(this.placement.pairs.map((pair): [Pair, Key[]] => [pair, []]));
    for (const key of this.#ledger.keys) {
      const place = this.placement.of(key);
      const held = this.#ledger.heldBy(key, place.range.owners, this.#at);
      if (held.every((each) => each !== null && each === held[0])) continue;
      for (const pair of place.range.pairs) {
        const { verdict } = this.keyOf(place, pair);
        verdicts.add(verdict);
        if (verdict === "differs") found.get(pair)!.push(key);
      }
    }
    const all = [...found].map(([pair, keys]) => ({ pair, keys }));
    const isListed = (pair: Pair) => this.#isCounted(pair) || this.#proofOf(pair) !== null;
    const agreement = {
      differing: new Set(all.flatMap(({ keys }) => keys)).size,
      hasWritesInFlight: verdicts.has("under way"),
      isKnown: !verdicts.has("unknown") && this.placement.pairs.every(isListed),
    };
    return { differences: all.filter(({ keys }) => keys.length > 0), agreement };
  }

  #isCounted(pair: Pair): boolean {
    return pair.every((node) => this.#ledger.isListed(node, this.#at));
  }

  diffOf(pair: Pair): PairDiff {
    const known = this.#diffs.get(pair.join());
    if (known !== undefined) return known;
    const keys: SharedKey[] = [];
    for (const key of this.#ledger.keys) {
      const place = this.placement.of(key);
      if (!isOwnedBy(place.range, pair)) continue;
      const shared = this.keyOf(place, pair);
      if (shared.held[0] !== "" || shared.held[1] !== "") keys.push(shared);
    }
    const those = (verdict: KeyVerdict) => keys.filter((each) => each.verdict === verdict);
    const isCounted = this.#isCounted(pair);
    const diff = {
      pair,
      ranges: this.placement.sharedBy(pair),
      keys,
      differing: those("differs").map(({ place }) => place),
      underWay: those("under way").length,
      unknown: those("unknown").length,
      isListed: isCounted || this.#proofOf(pair) !== null,
      isCounted,
    };
    this.#diffs.set(pair.join(), diff);
    return diff;
  }

  /** Both nodes must own the key. */
  keyOf(place: LeafPosition, pair: Pair): SharedKey {
    const { owners } = place.range;
    const all = this.#ledger.heldBy(place.key, owners, this.#at);
    const a = all[owners.indexOf(pair[0])] ?? null;
    const b = all[owners.indexOf(pair[1])] ?? null;
    const held = [a, b] as const;
    const verdict = a === null || b === null ? this.#infer(place, pair, held) : a === b ? "equal" : "differs";
    const isUnderWay = verdict === "differs" && !this.isExact && this.#isUnderWay(place.key, pair);
    return { place, held, verdict: isUnderWay ? "under way" : verdict };
  }

  #isUnderWay(key: Key, pair: Pair): boolean {
    const from = Math.min(this.#heardUntil(pair[0]), this.#heardUntil(pair[1])) - underWayMs;
    if (!this.#ledger.changesAfter(key, from)) return false;
    // By hand, a copy does not arrive by itself.
    if (handPeriod(this.#eventLog, momentAfter(this.#at)) !== undefined) return false;
    if (pair.some((node) => this.#ledger.hasMissed(key, node, from, this.#at))) return false;
    const [ours, theirs] = pair.map((node) => this.#ledger.heldDuring(key, node, from, this.#at));
    if (!ours!.some((held) => theirs!.includes(held))) return false;
    // A write with a smaller N is not sent to every owner.
    const changes = pair.flatMap((node) => this.#ledger.changeAt(key, node, this.#at) ?? []);
    const newest = changes.toSorted((a, b) => b.event.at - a.event.at)[0];
    const replicas = detailOf(this.#requestOf(newest), "request").replicas ?? [];
    return replicas.length === 0 || pair.every((node) => replicas.includes(node));
  }

  #heardUntil(node: NodeId): TimeMs {
    if (!this.#isPresent) return this.#at;
    return Math.max(this.#eventLog.lane(node).at(-1)?.at ?? this.#at, this.#at - lagMsMax);
  }

  /** The verdict when one copy is unknown, or both are. */
  #infer({ key, range }: LeafPosition, pair: Pair, held: readonly [StoredDots, StoredDots]): KeyVerdict {
    const known = pair.find((_node, side) => held[side] !== null);
    const change = known === undefined ? undefined : this.#ledger.changeAt(key, known, this.#at);
    const request = this.#requestOf(change);
    if (request !== undefined && this.#lacks(pair[known === pair[0] ? 1 : 0], key, request)) return "differs";
    const proof = this.#proofOf(pair);
    if (proof === null || !proof.ranges.includes(range.name)) return "unknown";
    const limit = change?.by === "comparison" ? proof.ended : proof.began;
    return change === undefined || change.event.at <= limit ? "equal" : "unknown";
  }

  /** A node certainly lacks a write only if all its events since then are here, and none changes the key. */
  #lacks(node: NodeId, key: Key, request: RecordedEvent): boolean {
    const changedAt = this.#ledger.changeAt(key, node, this.#at)?.event.at ?? Number.NEGATIVE_INFINITY;
    return changedAt < request.at && blindSpot(this.#eventLog, node, request.at, this.#at) === null;
  }

  /** The client's request that made this change; undefined for a repair, and when that event is not here. */
  #requestOf(change: Change | undefined): RecordedEvent | undefined {
    const request = change?.by === "write" ? change.event.request : undefined;
    if (request === undefined) return undefined;
    return eventsOfRequest(this.#eventLog, request).find(({ name }) => name === "request");
  }

  #proofOf(pair: Pair): Proof | null {
    const name = pair.join();
    if (!this.#proofs.has(name)) {
      const end = this.#ledger.agreementAt(...pair, this.#at);
      const events = exchangeEvents(this.#eventLog).get(detailOf(end, "exchange-ended").exchange ?? "");
      const start = events?.find((event) => event.name === "exchange");
      const ranges = detailOf(start, "exchange").ranges ?? [];
      this.#proofs.set(name, end && start ? { began: start.at, ended: end.at, ranges } : null);
    }
    return this.#proofs.get(name)!;
  }
}

/** A comparison that left two nodes equal in these ranges. */
interface Proof {
  readonly began: TimeMs;
  readonly ended: TimeMs;
  readonly ranges: readonly string[];
}

interface Kept {
  readonly revision: number;
  readonly moment: TimeMs;
  readonly survey: Survey;
}

/** A view needs the moment of the cursor, and the moment before a repair. */
const keptMax = 3;
const kept = new WeakMap<EventLog, readonly Kept[]>();

/** The same object as long as the answers are the same, so that a quiet cluster costs nothing. */
export function surveyAt(
  eventLog: EventLog,
  placement: Placement,
  at: TimeMs | null,
  isExact = false,
): Survey {
  const { revision, last } = ledgerOf(eventLog);
  const moment = Math.min(at ?? eventLog.last, last + underWayMs + lagMsMax + 1);
  const known = (kept.get(eventLog) ?? []).filter((each) => each.revision === revision);
  const found = known.find(
    (each) =>
      each.moment === moment && each.survey.placement === placement && each.survey.isExact === isExact,
  ) ?? {
    revision,
    moment,
    survey: new Survey(eventLog, placement, at, isExact),
  };
  kept.set(eventLog, [found, ...known.filter((each) => each !== found)].slice(0, keptMax));
  return found.survey;
}
