/**
 * The focus of the Merkle diff: the two replicas and the key that are worth showing at a moment.
 *
 * In this order: a comparison that finds something, a difference, a difference that a hint or a read has just repaired,
 * and else two equal replicas. The result of a repair stays for a while. Among equals, the followed key decides, and
 * then what was shown before, so that the picture is steady.
 */
import type { Key, TimeMs } from "../../../../ids.ts";
import { texts } from "../../../../trace/detail.ts";
import { type MerkleExchange, exchangesAt, foundIn } from "../exchange.ts";
import type { History } from "../../../../trace/history.ts";
import type { SessionModel } from "../../../../trace/model.ts";
import { type Difference, type PairDiff, Survey, surveyAt } from "./differences.ts";
import type { Carrier } from "../../../../trace/versions.ts";
import { type Change, justBefore, ledgerOf } from "./ledger.ts";
import {
  isOwnedBy,
  isSamePair,
  type Pair,
  pairOf,
  type LeafPosition,
  type Placement,
  placementIn,
} from "./placement.ts";
import { fieldOf } from "../../../../trace/typed.ts";

export interface Wishes {
  readonly followed: Key | null;
  /** The pair that a person has chosen. */
  readonly pair: Pair | null;
  /** The comparison that a person has chosen. */
  readonly exchange: MerkleExchange | null;
  /** What was shown last. */
  readonly before: { readonly pair: Pair; readonly key: Key | null } | null;
}

export interface Focus {
  readonly placement: Placement;
  /** At the cursor. For a comparison or a repair: before it. */
  readonly diff: PairDiff;
  /** The key to which the way through the tree leads. */
  readonly lead: LeafPosition | null;
  /** The moment of which the lead's values are shown. */
  readonly at: TimeMs;
  readonly exchange: MerkleExchange | null;
  /** What repaired the difference, if it was not a comparison. `isMeanwhile`: a comparison had seen it. */
  readonly mended: { readonly by: Carrier; readonly isMeanwhile: boolean } | null;
}

/** How long a result stays. */
const stayMs = 15_000;
/** How long a comparison stays that did not repair anything. */
const briefMs = 5_000;
const exchangesMax = 40;
const mendsMax = 50;

/** Null when the session has no two nodes that own the same keys. `at` is null for the end of the history. */
export function focusAt(
  history: History,
  model: SessionModel,
  at: TimeMs | null,
  wishes: Wishes,
): Focus | null {
  const placement = placementIn(model);
  if (placement === null) return null;
  // A picture that stands still cannot flicker, so it shows a write under way as the lanes do.
  const isExact = at !== null && !isUnderLoad(model);
  const chooser = new Chooser(history, model, surveyAt(history, placement, at, isExact), wishes);
  if (wishes.exchange !== null) return chooser.compared(wishes.exchange);
  return chooser.comparison() ?? chooser.difference() ?? chooser.mend() ?? chooser.agreement();
}

/** The hint or read repair that changed a key of both nodes while they were comparing; null when there was none. */
export function mendDuring(history: History, exchange: MerkleExchange): Change | null {
  const { asker, peer, began, ended } = exchange;
  const ledger = ledgerOf(history);
  const mends = ledger.mendsBetween(began.at, ended?.event.at ?? began.at);
  const isOfBoth = ({ key, event: { node, at } }: Change) =>
    (node === asker || node === peer) && Boolean(ledger.heldAt(key, node === asker ? peer : asker, at));
  return mends.find(isOfBoth) ?? null;
}

/** Whether keys are written faster than a person writes them, by the lab or by another client. */
export const isUnderLoad = ({ load, operations }: SessionModel): boolean =>
  load?.running === true || operations.put.perSecond >= 2;

const pairIn = ({ asker, peer }: MerkleExchange) => pairOf(asker, peer);
const repairsIn = ({ messages }: MerkleExchange) => messages.filter(({ kind }) => kind === "REPAIR");

/** The first item that fulfils the first wish that any fulfils, and so on for the further wishes. */
function best<Item>(items: readonly Item[], ...wishes: ((item: Item) => boolean)[]): Item | undefined {
  let left = items;
  for (const wish of wishes) if (left.some(wish)) left = left.filter(wish);
  return left[0];
}

class Chooser {
  readonly #history: History;
  readonly #model: SessionModel;
  readonly #survey: Survey;
  readonly #wishes: Wishes;
  readonly #recent: readonly MerkleExchange[];

  constructor(history: History, model: SessionModel, survey: Survey, wishes: Wishes) {
    this.#history = history;
    this.#model = model;
    this.#survey = survey;
    this.#wishes = wishes;
    this.#recent = exchangesAt(history, model.at, exchangesMax).filter((exchange) => {
      const last = exchange.ended?.event ?? exchange.messages.at(-1)?.send ?? exchange.began;
      const stay = exchange.ended?.outcome === "repaired" ? stayMs : briefMs;
      return model.at - last.at <= stay && this.#isAllowed(pairIn(exchange));
    });
  }

  comparison(): Focus | null {
    const worth = this.#recent.filter((each) => this.#isWorthShowing(each));
    const since = worth.length === 0 ? 0 : this.#newestDifference();
    const exchange = best(
      worth.filter(({ ended }) => ended === null || ended.event.at >= since),
      (each) => each.ended === null && each.reason === "command",
      (each) => each.ended === null || each.ended.outcome === "repaired",
      (each) => this.#wasShown(pairIn(each)),
    );
    return exchange === undefined ? null : this.compared(exchange);
  }

  /** Nodes compare all the time, and under load their roots often differ by a write that is under way. */
  #isWorthShowing(exchange: MerkleExchange): boolean {
    const { ended, reason } = exchange;
    if (repairsIn(exchange).length > 0) return true;
    if (ended?.outcome === "equal" && foundIn(exchange) && mendDuring(this.#history, exchange)) return false;
    if (reason === "command") return true;
    const differs = this.#survey.differences.some(({ pair }) => isSamePair(pair, pairIn(exchange)));
    return ended === null && differs && foundIn(exchange);
  }

  /** The time of the last write that has left a difference. It ends the stay of every earlier result. */
  #newestDifference(): TimeMs {
    const ledger = ledgerOf(this.#history);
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
    const { placement } = this.#survey;
    const diff = surveyAt(this.#history, placement, exchange.began.at).diffOf(pairIn(exchange));
    const repairs = repairsIn(exchange).map(({ send }) => ({ send, keys: texts(fieldOf(send, "keys")) }));
    const repaired = repairs.flatMap(({ keys }) => keys.map((key) => placement.of(key as Key)));
    const isOver = exchange.ended?.outcome === "repaired";
    const lead = this.#leadAmong(isOver || diff.differing.length === 0 ? repaired : diff.differing, diff);
    const sent = repairs.find(({ keys }) => lead !== null && keys.includes(lead.key))?.send;
    const at = sent === undefined ? exchange.began.at : justBefore(sent.at);
    return { placement, diff, lead, at, exchange, mended: null };
  }

  difference(): Focus | null {
    const { followed } = this.#wishes;
    const found = best(
      this.#differences,
      ({ keys }) => followed !== null && keys.includes(followed),
      ({ pair }) => this.#wasShown(pair),
      ({ pair }) => this.#isRunning(pair),
    );
    return found === undefined ? null : this.#standing(found.pair);
  }

  mend(): Focus | null {
    const { placement } = this.#survey;
    const { at } = this.#model;
    const ledger = ledgerOf(this.#history);
    const changes = ledger.mendsBetween(at - stayMs, at);
    const wanted = [this.#wishes.followed, this.#wishes.before?.key];
    const candidates = [...changes.slice(-mendsMax), ...changes.filter(({ key }) => wanted.includes(key))];
    const mends = candidates.toReversed().flatMap((change) => {
      const place = placement.of(change.key);
      const before = new Survey(this.#history, placement, justBefore(change.event.at));
      // A read often overtakes a write that is under way. That is not a repair worth showing.
      const isMended = (pair: Pair) =>
        pair.includes(change.event.node) &&
        this.#isAllowed(pair) &&
        before.keyOf(place, pair).verdict === "differs" &&
        this.#survey.keyOf(place, pair).verdict === "equal" &&
        pair.every((node) => (ledger.changeAt(change.key, node, at)?.event.at ?? 0) <= change.event.at);
      return place.range.pairs.filter(isMended).map((pair) => ({ change, place, pair }));
    });
    const found = best(
      mends,
      ({ change }) => change.key === this.#wishes.followed,
      ({ pair }) => this.#wasShown(pair),
      ({ change }) => change.key === this.#wishes.before?.key,
    );
    if (found === undefined) return null;
    const { change, place, pair } = found;
    const before = justBefore(change.event.at);
    const isMeanwhile = exchangesAt(this.#history, change.event.at, exchangesMax).some(
      (each) => each.ended === null && isSamePair(pair, pairIn(each)) && foundIn(each),
    );
    const diff = surveyAt(this.#history, placement, before).diffOf(pair);
    return {
      placement,
      diff,
      lead: place,
      at: before,
      exchange: null,
      mended: { by: change.by, isMeanwhile },
    };
  }

  agreement(): Focus | null {
    const { placement } = this.#survey;
    if (this.#wishes.pair !== null) return this.#standing(this.#wishes.pair);
    // Under load the followed key changes all the time, and equal trees would jump about for nothing.
    const shown = placement.pairs.find((each) => this.#wasShown(each));
    const stays =
      isUnderLoad(this.#model) && shown !== undefined && this.#survey.diffOf(shown).keys.length > 0;
    const followed = stays ? null : this.#wishes.followed;
    const pair = best(
      placement.pairs,
      (each) => this.#isRunning(each),
      (each) => followed !== null && isOwnedBy(placement.of(followed).range, each),
      (each) => this.#wasShown(each),
    );
    return pair === undefined ? null : this.#standing(pair, followed);
  }

  #standing(pair: Pair, followed = this.#wishes.followed): Focus {
    const diff = this.#survey.diffOf(pair);
    const lead = this.#leadAmong(diff.differing, diff, followed);
    return {
      placement: this.#survey.placement,
      diff,
      lead,
      at: this.#model.at,
      exchange: null,
      mended: null,
    };
  }

  /** One of these keys, or of all keys if there are none. */
  #leadAmong(
    places: readonly LeafPosition[],
    { keys }: PairDiff,
    followed = this.#wishes.followed,
  ): LeafPosition | null {
    const { before } = this.#wishes;
    const all = places.length > 0 ? places : keys.map(({ place }) => place);
    const named = (key: Key | null | undefined) => all.find((place) => place.key === key);
    return named(followed) ?? named(before?.key) ?? all[0] ?? null;
  }

  get #differences(): readonly Difference[] {
    return this.#survey.differences.filter(({ pair }) => this.#isAllowed(pair));
  }

  #isAllowed(pair: Pair): boolean {
    return this.#wishes.pair === null || isSamePair(pair, this.#wishes.pair);
  }

  #wasShown(pair: Pair): boolean {
    return isSamePair(pair, this.#wishes.before?.pair ?? null);
  }

  #isRunning(pair: Pair): boolean {
    return pair.every((node) => this.#model.nodes.get(node)?.status === "running");
  }
}
