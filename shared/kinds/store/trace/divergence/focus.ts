/**
 * The focus of the Merkle diff: the two replicas that are shown at a moment.
 *
 * With a key, they are two of its owners, and only what concerns that key counts. Without one, all keys count, and none
 * is named. In this order: a comparison that finds something, a difference, a difference that was just repaired, and
 * else two equal replicas. A result stays for a while, but not beyond the next write, repair, restart or change of
 * the ring. Among equals, the pair that was shown before stays, so that the picture is steady.
 */
import type { Key, TimeMs } from "../../../../ids.ts";
import { texts } from "../../../../events/detail.ts";
import { type MerkleExchange, exchangesAt, foundIn, type ExchangeMessage } from "../exchange.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import type { SessionModel } from "../../../../trace/state/model.ts";
import { type Agreement, type Difference, type PairDiff, Survey, surveyAt } from "./differences.ts";
import { justBefore } from "../../../../trace/search/subject.ts";
import { type Change, ledgerOf } from "../replicas/ledger.ts";
import {
  isOwnedBy,
  isSamePair,
  type Pair,
  pairOf,
  type LeafPosition,
  type Placement,
  placementIn,
} from "./placement.ts";
import { fieldOf } from "../../../../events/typed.ts";
import { refillOf } from "../owners.ts";
import { changesUntil } from "../ring/changes.ts";
import { lastReset, type Repair, repairWith } from "./repair.ts";
import { passedMs } from "../../../../trace/hand.ts";

export interface Wishes {
  /** The subject's key. */
  readonly key: Key | null;
  /** The pair that a person has chosen. */
  readonly pair: Pair | null;
  /** The comparison that a person has chosen. */
  readonly exchange: MerkleExchange | null;
  /** What was shown last. */
  readonly before: Pair | null;
}

export interface Focus {
  readonly placement: Placement;
  /** At the cursor. For a comparison or a repair: before it. */
  readonly diff: PairDiff;
  /** The keys in which the two differ at the cursor, also while a comparison or a repair is shown. */
  readonly differingNow: readonly LeafPosition[];
  /** The end of the way through the tree: the wished key, or else any that differs. */
  readonly lead: LeafPosition | null;
  /** The wished key, unless a person has chosen a pair or a comparison that has nothing to do with it. */
  readonly key: Key | null;
  /** The other keys on which any two owners differ at the cursor. */
  readonly others: readonly Key[];
  /** Of all replicas, at the cursor. */
  readonly cluster: Agreement;
  /** The moment of which the lead's values are shown. */
  readonly at: TimeMs;
  readonly exchange: MerkleExchange | null;
  /** Null unless the difference is gone. */
  readonly repair: Repair | null;
}

/** How long a result stays. */
const stayMs = 15_000;
/** How long a comparison stays that did not repair anything. */
const briefMs = 5_000;
const exchangesMax = 40;
const mendsMax = 50;

/** Null when the session has no two nodes that own the same keys. `at` is null for the end of the history. */
export function focusAt(
  eventLog: EventLog,
  model: SessionModel,
  at: TimeMs | null,
  wishes: Wishes,
): Focus | null {
  const placement = placementIn(model);
  if (placement === null) return null;
  // A picture that stands still cannot flicker, so it shows a write under way as the lanes do.
  const chooser = new Chooser(eventLog, model, surveyAt(eventLog, placement, at, at !== null), wishes);
  if (wishes.exchange !== null) return chooser.compared(wishes.exchange);
  const comparison = chooser.comparison();
  if (comparison !== null && !chooser.isOutdated(comparison)) return comparison;
  return chooser.difference() ?? chooser.mend() ?? chooser.agreement();
}

/** The hint or read repair that changed a key of both nodes while they were comparing; null when there was none. */
export function mendDuring(eventLog: EventLog, exchange: MerkleExchange): Change | null {
  const { asker, peer, began, ended } = exchange;
  const ledger = ledgerOf(eventLog);
  const mends = ledger.mendsBetween(began.at, ended?.event.at ?? began.at);
  const isOfBoth = ({ key, event: { node, at } }: Change) =>
    (node === asker || node === peer) && Boolean(ledger.heldAt(key, node === asker ? peer : asker, at));
  return mends.find((mend) => mend.by !== "comparison" && isOfBoth(mend)) ?? null;
}

/** Whether keys are written faster than a person writes them, by the lab or by another client. */
export const isUnderLoad = ({ load, operations }: SessionModel): boolean =>
  load?.running === true || operations.put.perSecond >= 2;

const pairIn = ({ asker, peer }: MerkleExchange) => pairOf(asker, peer);
const repairsIn = ({ messages }: MerkleExchange) => messages.filter(({ kind }) => kind === "REPAIR");
const keysOf = ({ send }: ExchangeMessage) => texts(fieldOf(send, "keys")) as Key[];
const keysSentIn = (exchange: MerkleExchange) => repairsIn(exchange).flatMap(keysOf);

/** The first item that fulfils the first wish that any fulfils, and so on for the further wishes. */
function best<Item>(items: readonly Item[], ...wishes: ((item: Item) => boolean)[]): Item | undefined {
  let left = items;
  for (const wish of wishes) if (left.some(wish)) left = left.filter(wish);
  return left[0];
}

class Chooser {
  readonly #eventLog: EventLog;
  readonly #model: SessionModel;
  readonly #survey: Survey;
  readonly #wishes: Wishes;
  /** Of the wished key; null also when the wished pair does not own it. */
  readonly #place: LeafPosition | null;
  readonly #recent: readonly MerkleExchange[];

  constructor(eventLog: EventLog, model: SessionModel, survey: Survey, wishes: Wishes) {
    this.#eventLog = eventLog;
    this.#model = model;
    this.#survey = survey;
    this.#wishes = wishes;
    const place = wishes.key === null ? null : survey.placement.of(wishes.key);
    const pair = wishes.exchange === null ? wishes.pair : pairIn(wishes.exchange);
    this.#place = place !== null && (pair === null || isOwnedBy(place.range, pair)) ? place : null;
    this.#recent = exchangesAt(eventLog, model.at, exchangesMax).filter((exchange) => {
      const last = exchange.ended?.event ?? exchange.messages.at(-1)?.send ?? exchange.began;
      const stay = exchange.ended?.outcome === "repaired" ? stayMs : briefMs;
      const ageMs = exchange.ended ? model.at - last.at : passedMs(eventLog, last.at, model.at);
      return ageMs <= stay && this.#isAllowed(pairIn(exchange));
    });
  }

  comparison(): Focus | null {
    const worth = this.#recent.filter((each) => this.#isWorthShowing(each) && this.#tellsOfKey(each));
    const since = worth.length === 0 ? 0 : Math.max(this.#newestDifference(), this.#newestUpheaval());
    const exchange = best(
      worth.filter(({ ended }) => ended === null || ended.event.at >= since),
      (each) => each.ended === null && each.reason === "command",
      (each) => each.ended === null || each.ended.outcome === "repaired",
      (each) => this.#wasShown(pairIn(each)),
    );
    return exchange === undefined ? null : this.compared(exchange);
  }

  /** Whether a repair by other means has begun and ended since this comparison. */
  isOutdated({ exchange }: Focus): boolean {
    const endedAt = exchange?.ended?.event.at;
    if (endedAt === undefined) return false;
    const later = ledgerOf(this.#eventLog).mendsBetween(endedAt, this.#model.at);
    const repair = later.some(({ by }) => by !== "comparison") ? this.mend()?.repair : null;
    return repair != null && repair.at > endedAt && !repair.by.includes("comparison");
  }

  /** When a node last lost its disk or started, the ring last changed, or a person last wrote. Earlier results are over. */
  #newestUpheaval(): TimeMs {
    const switches = changesUntil(this.#eventLog, this.#model).flatMap(({ switchedAt }) => switchedAt ?? []);
    const resetAt = lastReset(this.#eventLog, this.#survey.placement.nodes, this.#model.at);
    return Math.max(resetAt, this.#newestWrite(), ...switches);
  }

  /** With a key, its own versions tell whether a result is current. Under load, no result would ever be seen. */
  #newestWrite(): TimeMs {
    const [ledger, { at }] = [ledgerOf(this.#eventLog), this.#model];
    let newest = Number.NEGATIVE_INFINITY;
    if (this.#place !== null || isUnderLoad(this.#model)) return newest;
    for (const key of ledger.keys) {
      if (!ledger.changesAfter(key, Math.max(newest, at - stayMs))) continue;
      for (const node of this.#survey.placement.of(key).range.owners) {
        const change = ledger.changeAt(key, node, at);
        if (change?.by === "write") newest = Math.max(newest, change.event.at);
      }
    }
    return newest;
  }

  /** Nodes compare all the time, and under load their roots often differ by a write that is under way. */
  #isWorthShowing(exchange: MerkleExchange): boolean {
    const { ended, reason } = exchange;
    if (repairsIn(exchange).length > 0) return true;
    if (ended?.outcome === "equal" && foundIn(exchange) && mendDuring(this.#eventLog, exchange)) return false;
    if (reason === "command") return true;
    const differs = this.#survey.differences.some(({ pair }) => isSamePair(pair, pairIn(exchange)));
    return ended === null && differs && foundIn(exchange);
  }

  /** Whether the comparison is about the versions that the wished key has now, and hides no difference in them. */
  #tellsOfKey(exchange: MerkleExchange): boolean {
    const [place, pair] = [this.#place, pairIn(exchange)];
    if (place === null) return true;
    if (!exchange.ranges.includes(place.range.name)) return false;
    const ledger = ledgerOf(this.#eventLog);
    const then = pair.map((node) => ledger.heldAt(place.key, node, exchange.began.at));
    const { held, verdict } = this.#survey.keyOf(place, pair);
    const isRepaired = keysSentIn(exchange).includes(place.key);
    const isCurrent = pair.every(
      (node, side) =>
        held[side] === then[side] ||
        (isRepaired &&
          held[side] !== "" &&
          ledger.changeAt(place.key, node, this.#model.at)?.by === "comparison"),
    );
    // Who has asked for a comparison sees it to its end.
    const isAwaited = exchange.reason === "command" && !this.#survey.isExact;
    if (!isCurrent || (verdict !== "differs" && this.#differences.length > 0 && !isAwaited)) return false;
    if (then[0] === then[1] && then[0] !== null) return !foundIn(exchange);
    const isDone = exchange.ended !== null && exchange.ended.outcome !== "given up";
    return !isDone || (isRepaired && verdict === "equal");
  }

  /** The time of the last write that has left a difference. It ends the stay of every earlier result. */
  #newestDifference(): TimeMs {
    const ledger = ledgerOf(this.#eventLog);
    let newest = Number.NEGATIVE_INFINITY;
    for (const { pair, keys } of this.#differences) {
      for (const key of keys) {
        if (!ledger.changesAfter(key, Math.max(newest, this.#model.at - stayMs))) continue;
        for (const change of pair.map((node) => ledger.changeAt(key, node, this.#model.at)))
          if (change?.by === "write") newest = Math.max(newest, change.event.at);
      }
    }
    return newest;
  }

  compared(exchange: MerkleExchange): Focus {
    const { placement, isExact } = this.#survey;
    const { began, ended } = exchange;
    const pair = pairIn(exchange);
    const diff = surveyAt(this.#eventLog, placement, began.at, isExact).diffOf(pair);
    const repaired = keysSentIn(exchange).map((key) => placement.of(key));
    const isOver = ended?.outcome === "repaired";
    const found = isOver ? repaired : [...diff.differing, ...repaired];
    const isOfOthers = exchange === this.#wishes.exchange && !found.some((place) => place === this.#place);
    const focus = this.#focusOn(diff, (isOfOthers ? null : this.#place) ?? found[0]);
    const sent = repairsIn(exchange).find((each) => keysOf(each).includes(focus.lead!.key))?.send;
    const mends = isOver ? ledgerOf(this.#eventLog).mendsBetween(began.at, ended.event.at) : [];
    const mend = mends.find(({ key, event }) => key === focus.lead?.key && pair.includes(event.node));
    const repair = mend === undefined ? null : this.#repairWith(pair, mend);
    return { ...focus, at: sent === undefined ? began.at : justBefore(sent.at), exchange, repair };
  }

  difference(): Focus | null {
    return this.#standing(
      best(
        this.#differences.map(({ pair }) => pair),
        (pair) => this.#wasShown(pair),
        (pair) => this.#isRunning(pair),
      ),
    );
  }

  mend(): Focus | null {
    const { placement } = this.#survey;
    const { at } = this.#model;
    const ledger = ledgerOf(this.#eventLog);
    // A new owner did not differ from the others: it was not a replica yet.
    const isRepair = ({ by, event }: Change) =>
      by !== "handover" || refillOf(this.#model, event.node) !== null;
    const changes = ledger
      .mendsBetween(Math.max(at - stayMs, this.#newestUpheaval()), at)
      .filter((change) => this.#counts(change.key) && isRepair(change));
    const mends = changes
      .slice(-mendsMax)
      .toReversed()
      .flatMap((change) => {
        const place = placement.of(change.key);
        const before = new Survey(this.#eventLog, placement, justBefore(change.event.at));
        // A read often overtakes a write that is under way. That is not a repair worth showing.
        const isMended = (pair: Pair) =>
          pair.includes(change.event.node) &&
          this.#isAllowed(pair) &&
          before.keyOf(place, pair).verdict === "differs" &&
          ledger.heldAt(change.key, change.event.node, at) === change.held &&
          this.#survey.keyOf(place, pair).verdict === "equal" &&
          pair.every((node) => (ledger.changeAt(change.key, node, at)?.event.at ?? 0) <= change.event.at);
        return place.range.pairs.filter(isMended).map((pair) => ({ change, place, pair }));
      });
    const found = best(mends, ({ pair }) => this.#wasShown(pair));
    const repair = found && this.#repairWith(found.pair, found.change);
    return repair ? { ...this.#focusOn(repair.diff, found.place), at: repair.at, repair } : null;
  }

  agreement(): Focus | null {
    const { placement } = this.#survey;
    const [anyKey] = ledgerOf(this.#eventLog).keys;
    return this.#standing(
      this.#wishes.pair ??
        best(
          (this.#place?.range ?? placement).pairs,
          (pair) => this.#isRunning(pair),
          (pair) => this.#wasShown(pair),
          // Empty trees show nothing.
          (pair) =>
            this.#place === null && anyKey !== undefined && isOwnedBy(placement.of(anyKey).range, pair),
        ),
    );
  }

  #standing(pair: Pair | undefined): Focus | null {
    return pair === undefined ? null : this.#focusOn(this.#survey.diffOf(pair));
  }

  #focusOn(diff: PairDiff, wanted?: LeafPosition): Focus {
    const { placement, differences } = this.#survey;
    const lead = wanted ?? this.#place ?? diff.differing[0] ?? diff.keys[0]?.place ?? null;
    const key = lead?.key === this.#wishes.key ? lead.key : null;
    const others = [...new Set(differences.flatMap(({ keys }) => keys))].filter((each) => each !== key);
    const differingNow = this.#survey.diffOf(diff.pair).differing;
    return {
      placement,
      diff,
      differingNow,
      lead,
      key,
      others,
      cluster: this.#survey.agreement,
      at: this.#model.at,
      exchange: null,
      repair: null,
    };
  }

  #repairWith(pair: Pair, mend: Change): Repair | null {
    return repairWith(this.#eventLog, this.#survey, pair, mend, this.#model.at);
  }

  get #differences(): readonly Difference[] {
    return this.#survey.differences
      .filter(({ pair }) => this.#isAllowed(pair))
      .map(({ pair, keys }) => ({ pair, keys: keys.filter((key) => this.#counts(key)) }))
      .filter(({ keys }) => keys.length > 0);
  }

  #counts(key: Key): boolean {
    return this.#place === null || this.#place.key === key;
  }

  #isAllowed(pair: Pair): boolean {
    if (this.#wishes.pair !== null) return isSamePair(pair, this.#wishes.pair);
    return (this.#place?.range ?? this.#survey.placement).pairs.some((each) => isSamePair(each, pair));
  }

  #wasShown(pair: Pair): boolean {
    return isSamePair(pair, this.#wishes.before);
  }

  #isRunning(pair: Pair): boolean {
    return pair.every((node) => this.#model.nodes.get(node)?.status === "running");
  }
}
