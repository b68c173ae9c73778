/**
 * Judges how a set ends at each node: by the node's last final read, and by its last read.
 *
 * A read owes an element if that was known before the read began, and no removal can have come after. Likewise it must
 * lack an element that was removed. A wrong answer is a loss only if the set has had time to settle. Otherwise the node
 * may be stale, which leaves the verdict open, because nothing shows that it ever caught up.
 */
import { lowerBound } from "../../trace/event-log.ts";
import { replicaOf } from "../describe.ts";
import type { Tick } from "../in-time.ts";
import type { Element, SetElements } from "./elements.ts";
import type { History, Operation } from "../types.ts";

/** What a read must answer about an element. */
export interface Duty {
  readonly isPresent: boolean;
  /** The acknowledged change or the read that says so. Null for an element that was there at first. */
  readonly witness: Operation | null;
}

export interface Miss extends Duty {
  readonly element: Element;
  readonly read: Operation;
}

type Span = Pick<Operation, "invoked" | "returned">;

/** Later than every operation. */
export const afterAll: Span = { invoked: Number.MAX_VALUE, returned: Infinity };

/** A change that took effect within this span, if at all, and the operation that shows it. */
interface Change extends Span {
  readonly witness: Operation;
}

/** Null while both answers are possible. */
export function dutyOf(element: Element, read: Span): Duty | null {
  const { isInitial, removes, known, possibleFrom } = element;
  if (removes.every(({ invoked, returned }) => invoked > read.returned || returned < possibleFrom)) {
    if (isInitial) return { isPresent: true, witness: null };
    if (known !== null && known.returned < read.invoked) return { isPresent: true, witness: known };
  }
  if (removes.length === 0) return null;
  const [added, removed] = [additionsOf(element), removes.map(changeOf)];
  const witness = lastingAmong(added, removed, read) ?? lastingAmong(removed, added, read);
  return witness === null ? null : { isPresent: witness.f !== "remove", witness };
}

const changeOf = (witness: Operation): Change => ({
  invoked: witness.invoked,
  returned: witness.returned,
  witness,
});

/** A read that has the element may be stale. So it stands for an acknowledgement only of the one addition before it. */
function additionsOf({ isInitial, adds, known }: Element): Change[] {
  const isFirstKnown = !isInitial && known !== null && (adds[1]?.invoked ?? Infinity) > known.returned;
  return adds.map((add, at) =>
    at === 0 && isFirstKnown ? { ...changeOf(known), invoked: add.invoked } : changeOf(add),
  );
}

/** Shows a change that was done before the read, and that none of the opposite changes can have undone. */
function lastingAmong(changes: readonly Change[], opposite: readonly Change[], read: Span): Operation | null {
  const last = changes.findLast(({ returned }) => returned < read.invoked);
  if (last === undefined) return null;
  const isOpen = opposite.some(({ invoked, returned }) => invoked < read.returned && returned > last.invoked);
  return isOpen ? null : last.witness;
}

const lastOf = (some: History) => new Map(some.map((operation) => [replicaOf(operation), operation]));

export class Endings {
  /** For each element that is lost or back, a read that shows it. */
  readonly losses = new Map<Element, Miss>();
  /** A wrong answer of a node that may only be stale. */
  stale: Miss | null = null;
  /** A final read that disagrees with what was acknowledged or read only after it began. */
  early: Miss | null = null;
  /** A final read that lacks an element which another one has, where an addition and a removal allow either. */
  split: Miss | null = null;
  /** For such elements, a final read without it and one with it. */
  readonly #open = new Map<Element, [without?: Operation, having?: Operation]>();
  readonly #set: SetElements;
  readonly #tick: Tick;

  /** With `maelstromRules`, the very last read alone decides. */
  constructor(set: SetElements, maelstromRules: boolean, tick: Tick) {
    this.#set = set;
    this.#tick = tick;
    if (maelstromRules) {
      for (const read of set.reads.slice(-1)) this.#judge(read, () => true);
      return;
    }
    const finals = new Set(set.lastFinalReads);
    for (const read of finals) this.#judge(read, () => true, true);
    for (const read of this.#lastReads())
      if (!finals.has(read)) this.#judge(read, (miss) => this.#isSettled(miss));
  }

  #judge(read: Operation, isSettled: (miss: Miss) => boolean, isFinal = false): void {
    const holds = this.#set.holdsIn(read);
    for (const element of this.#set.all) {
      if (element.removes.length > 0) this.#tick(element.adds.length + element.removes.length);
      else if (holds(element)) continue;
      const duty = dutyOf(element, read);
      const wanted = duty ?? (isFinal ? dutyOf(element, afterAll) : null);
      if (isFinal && duty === null && element.removes.length > 0)
        this.#compare(element, read, holds(element));
      if (wanted === null || wanted.isPresent === holds(element) || this.losses.has(element)) continue;
      const miss = { isPresent: wanted.isPresent, witness: wanted.witness, element, read };
      if (duty === null) this.early ??= miss;
      else if (isSettled(miss)) this.losses.set(element, miss);
      else this.stale ??= miss;
    }
  }

  #compare(element: Element, read: Operation, isHeld: boolean): void {
    const reads = this.#open.get(element) ?? [];
    reads[Number(isHeld)] = read;
    this.#open.set(element, reads);
    const [without, having] = reads;
    if (without && having) this.split ??= { element, read: without, isPresent: true, witness: having };
  }

  /**
   * The last read of each node, unless somebody else speaks for it. A process that got no answer goes on under a new
   * number. Where final reads are marked, they stand for the other processes, and for a node that had gone down.
   */
  #lastReads(): Operation[] {
    const { operations, reads, finalReads, isMarked } = this.#set;
    const [lastOperations, lastFinals] = [lastOf(operations), lastOf(finalReads)];
    return [...lastOf(reads)].flatMap(([replica, read]) => {
      const { outcome } = lastOperations.get(replica)!;
      const isReplaced =
        read.node === undefined ? isMarked || outcome === "unknown" : isMarked && outcome !== "ok";
      const isLate = read === reads.at(-1) || read.invoked > (finalReads[0]?.invoked ?? Infinity);
      return isReplaced && !isLate && !lastFinals.has(replica) ? [] : [read];
    });
  }

  /** For a read that is not final. */
  #isSettled({ read, witness }: Miss): boolean {
    const { reads, finalReads } = this.#set;
    const since = witness?.returned ?? -Infinity;
    if (finalReads.length > 0) {
      const next = finalReads[lowerBound(finalReads, ({ invoked }) => invoked < since)];
      return next !== undefined && next.invoked < read.invoked;
    }
    // Without final reads, the very last read decides, as in Jepsen.
    return read === reads.at(-1);
  }
}
