/**
 * The elements of a set, and what the reads of a history show of each.
 *
 * An element is known from its acknowledgement, or from the first read that returned it. Time grows with the elements in
 * all reads, and memory with the additions.
 */
import { replicaOf } from "../describe.ts";
import { isRead } from "../functions.ts";
import type { Tick } from "../in-time.ts";
import { wrongShape } from "../models/model.ts";
import type { History, Operation } from "../types.ts";
import { identityOf, isList, type Value } from "../value.ts";

/** A set has had time to settle when nothing has changed it for so long. */
const calmNs = 5e9;

export interface Element {
  readonly value: Value;
  readonly isInitial: boolean;
  /** Its additions and removals that did not fail. */
  readonly adds: Operation[];
  readonly removes: Operation[];
  failedAdd: Operation | null;
  /** The position from which a read may have it. */
  possibleFrom: number;
  /** The addition or read whose answer first showed the element. */
  known: Operation | null;
  /** The latest reads with and without it. */
  lastPresent: Operation | null;
  lastAbsent: Operation | null;
  /** The earliest read that has it more than once. */
  doubledIn: Operation | null;
  /** The position of the read that was last searched and has the element. */
  mark: number;
}

/** A value in a read that nobody can have added before the read returned. */
export interface Unexpected {
  readonly read: Operation;
  readonly value: Value;
  readonly failedAdd: Operation | null;
}

export function heldBy(read: Operation): readonly Value[] {
  const held = read.output ?? [];
  if (!isList(held)) throw wrongShape(read, "output", "a list");
  return held;
}

/** One set: the operations must have one key. Throws an Error with one sentence when a read does not answer a list. */
export class SetElements {
  readonly operations: History;
  readonly all: readonly Element[];
  /** The answered reads. */
  readonly reads: History;
  /** Answered or not. Without marks, the last operation of each process is final if it is a read after a calm. */
  readonly finalReads: History;
  readonly isMarked: boolean;
  /** The earliest one. */
  unexpected: Unexpected | null = null;
  readonly #byValue = new Map<number | string, Element>();
  /** Maelstrom's elements are 0, 1, 2 and so on. An array finds them several times faster than a Map. */
  readonly #byNumber: (Element | undefined)[];
  readonly #tick: Tick;

  constructor(operations: History, initial: readonly Value[], tick: Tick) {
    this.operations = operations;
    this.#tick = tick;
    this.#byNumber = Array.from({ length: operations.length });
    for (const value of initial) this.#elementOf(value, true);
    for (const change of operations) if (!isRead(change)) this.#take(change);
    this.all = [...this.#byValue.values()];
    this.reads = operations.filter((read) => isRead(read) && read.outcome === "ok");
    const marked = operations.filter((read) => read.isFinal && isRead(read));
    this.isMarked = marked.length > 0;
    this.finalReads = this.isMarked ? marked : readsAfterCalm(operations);
    this.#search();
  }

  /** The last answered final read of each node. */
  get lastFinalReads(): History {
    const answered = this.finalReads.filter(({ outcome }) => outcome === "ok");
    return [...new Map(answered.map((read) => [replicaOf(read), read])).values()];
  }

  /** Tells whether an answered read has an element. The function is right until the next call. */
  holdsIn(read: Operation): (element: Element) => boolean {
    this.#tick(this.all.length);
    for (const value of heldBy(read)) {
      const element = this.#find(value);
      if (element !== undefined && element.possibleFrom < read.returned) element.mark = read.invoked;
    }
    return ({ mark }) => mark === read.invoked;
  }

  #find(value: Value): Element | undefined {
    return (
      (typeof value === "number" ? this.#byNumber[value] : undefined) ?? this.#byValue.get(identityOf(value))
    );
  }

  #elementOf(value: Value, isInitial = false): Element {
    const element = this.#find(value) ?? {
      value,
      isInitial,
      adds: [],
      removes: [],
      failedAdd: null,
      possibleFrom: isInitial ? -Infinity : Infinity,
      known: null,
      lastPresent: null,
      lastAbsent: null,
      doubledIn: null,
      mark: -1,
    };
    this.#byValue.set(identityOf(value), element);
    if (typeof value === "number" && value in this.#byNumber) this.#byNumber[value] = element;
    return element;
  }

  #take(change: Operation): void {
    this.#tick();
    const element = this.#elementOf(change.input);
    if (change.f === "remove") {
      if (change.outcome !== "fail") element.removes.push(change);
    } else if (change.outcome === "fail") element.failedAdd ??= change;
    else {
      element.adds.push(change);
      element.possibleFrom = Math.min(element.possibleFrom, change.invoked);
      if (change.outcome === "ok") learn(element, change);
    }
  }

  /** Goes from the last read to the first. An element leaves `present` at the last read that lacks it. */
  #search(): void {
    let present = this.all;
    for (const read of this.reads.toReversed()) {
      this.#tick(1 + heldBy(read).length);
      this.#mark(read);
      const isHeld = ({ mark }: Element) => mark === read.invoked;
      if (present.every(isHeld)) continue;
      for (const element of present) if (!isHeld(element)) element.lastAbsent = read;
      present = present.filter(isHeld);
    }
  }

  #mark(read: Operation): void {
    for (const value of heldBy(read)) {
      const element = this.#find(value);
      if (element === undefined || element.possibleFrom > read.returned) {
        if (this.unexpected?.read !== read)
          this.unexpected = { read, value, failedAdd: element?.failedAdd ?? null };
        continue;
      }
      if (element.mark === read.invoked) element.doubledIn = read;
      element.mark = read.invoked;
      element.lastPresent ??= read;
      learn(element, read);
    }
  }
}

function learn(element: Element, from: Operation): void {
  if (element.known === null || from.returned < element.known.returned) element.known = from;
}

function readsAfterCalm(operations: History): History {
  const calmFromNs = (operations.findLast((change) => !isRead(change))?.invokedNs ?? 0) + calmNs;
  const last = new Map(operations.map((operation) => [operation.process, operation]));
  return operations.filter((read) => last.get(read.process) === read && read.invokedNs >= calmFromNs);
}
