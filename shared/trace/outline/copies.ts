/**
 * Follows the copies of each write, to list an acknowledged one as lost when its last copy goes.
 *
 * A version that has knowingly replaced a write stands for it. Once such a version is acknowledged itself, the older
 * write is no longer followed. So a key has few writes here. The verdict waits for messages that may carry a copy, and
 * it is withdrawn if a copy turns up.
 */
import type { TimeMs } from "../../ids.ts";
import { none } from "../../lists.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { endsProcess, harmsDisk, holderOf, type Listing, listingOf } from "../keys/holdings.ts";
import { timeOrder } from "../event-log.ts";
import { fieldOf, isLab } from "../../events/typed.ts";
import { keyAsked } from "../keys/requests.ts";
import { Flights } from "./flights.ts";
import type { Cell, Table } from "./journal.ts";
import type { Parts, Watcher } from "./kind.ts";
import { Sight } from "./sight.ts";

/** Further keys are not followed. */
export const keysMax = 20_000;
const writesMax = 64;

export interface Write {
  readonly asked: RecordedEvent;
  /** Its own version, and then those that stand for it. */
  readonly versions: readonly string[];
  readonly acknowledged: RecordedEvent | undefined;
  /** The latest fault that has cost it a copy. A node's start may show that only after another node's later fault. */
  readonly harm?: RecordedEvent;
  /** The event that destroyed its last copy. */
  readonly gone: RecordedEvent | undefined;
  /** It has lost against a concurrent write at some node. */
  readonly isDiscarded: boolean;
  readonly isListed: boolean;
}

/** The place of the keys that a node has in quarantine, which are not lost yet. No node has this name. */
const aside = " aside";

/** A node may hold a key in several places: in its own data, which is "", as a hint for each other node, and aside. */
interface Copy {
  readonly node: string;
  readonly place: string;
  readonly versions: readonly string[];
}

export interface KeyState {
  readonly copies: readonly Copy[];
  readonly writes: readonly Write[];
  /** The row of the load that has written the key last, if one has. */
  readonly load: string | undefined;
}

const unwritten: KeyState = { copies: none, writes: none, load: undefined };

export const versionsIn = ({ copies }: KeyState, node: string, place = ""): readonly string[] =>
  copies.find((copy) => copy.node === node && copy.place === place)?.versions ?? none;

export const isAmong = (write: Write, versions: readonly string[]): boolean =>
  versions.some((version) => write.versions.includes(version));

export function holding(state: KeyState, node: string, versions: readonly string[], place = ""): KeyState {
  const copies = state.copies.filter((copy) => copy.node !== node || copy.place !== place);
  if (versions.length > 0) copies.push({ node, place, versions });
  return { copies, writes: state.writes, load: state.load };
}

/** Lets the versions stand for the writes that they have replaced. */
export function replacing(
  state: KeyState,
  heirs: readonly string[],
  isReplaced: (write: Write) => boolean,
): KeyState {
  if (!state.writes.some(isReplaced)) return state;
  // While a quorum is out of reach, failed writes replace each other without end.
  const isNeeded = (version: string, index: number, all: readonly string[]) =>
    index === 0 ||
    index > all.length - writesMax ||
    state.copies.some((copy) => copy.versions.includes(version));
  const writes = state.writes.map((write) =>
    isReplaced(write) ? { ...write, versions: [...write.versions.filter(isNeeded), ...heirs] } : write,
  );
  return { ...state, writes };
}

/** `named`: what the listing names of this key. Copies of which it says nothing count as before. */
function afterListing(before: KeyState, listing: Listing, named: Listing["copies"]): KeyState {
  const { node, otherKeys, otherHints, quarantine } = listing;
  const isGone = ({ place }: Copy) =>
    place === aside ? quarantine !== undefined : (place === "" ? otherKeys : otherHints) === "none";
  let state: KeyState = {
    ...before,
    copies: before.copies.filter((copy) => copy.node !== node || !isGone(copy)),
  };
  if (quarantine === "set aside" || quarantine === "taken back") {
    const both = [...versionsIn(before, node), ...versionsIn(before, node, aside)];
    state = holding(state, node, both, quarantine === "set aside" ? aside : "");
  }
  for (const { dots = none, target } of named) state = holding(state, node, dots, target);
  return state;
}

const later = (event: RecordedEvent, other = event): RecordedEvent =>
  timeOrder(other, event) > 0 ? other : event;

/** Judges the writes that are not followed here. */
export interface LossJudge {
  /** Takes each change of a key. `cause` is to blame for the copies that `after` lacks. */
  judge(key: string, before: KeyState, after: KeyState, cause: RecordedEvent): void;
  /** Whether it decides on this write, whose last copy is gone. */
  takesOver(key: string, write: Write): boolean;
}

export class Copies implements Watcher {
  readonly #parts: Parts;
  readonly #sight: Sight;
  /** The versions of each key that are new or still held, with the times of their requests. */
  readonly #births: Table<string, readonly (readonly [string, TimeMs])[]>;
  readonly #flights: Flights;
  readonly #keys: Table<string, KeyState>;
  /** The keys whose verdict waits for a message, each with the event that has destroyed a copy. */
  readonly #doubted: Table<string, RecordedEvent>;
  /** For each node, the fault that is to blame if it starts with less than it had. */
  readonly #harms: Table<string, RecordedEvent>;
  /** Some keys are not followed. */
  readonly #isFull: Cell<boolean>;
  readonly #others: LossJudge | undefined;

  /** `isCarrier` takes an end of a message, and tells whether it may carry versions. */
  constructor(parts: Parts, isCarrier: (end: RecordedEvent) => boolean, others?: LossJudge) {
    this.#others = others;
    const { journal } = (this.#parts = parts);
    this.#sight = new Sight(journal);
    this.#flights = new Flights(parts, isCarrier);
    this.#keys = journal.table();
    this.#doubted = journal.table();
    this.#births = journal.table();
    this.#harms = journal.table();
    this.#isFull = journal.cell(false);
  }

  get all(): ReadonlyMap<string, KeyState> {
    return this.#keys.all;
  }

  of(key: string): KeyState {
    return this.#keys.get(key) ?? unwritten;
  }

  writtenAt(key: string, version: string): TimeMs | undefined {
    return this.#births.get(key)?.findLast(([each]) => each === version)?.[1];
  }

  take(event: RecordedEvent): void {
    if (this.#flights.take(event)) this.#judgeDoubted();
    if (event.name === "reply") return this.#answered(event);
    if (event.type !== "local" || event.key !== undefined) return;
    if (isLab(event, "request-failed")) return this.#abandoned(keyAsked(event) ?? "", event);
    if (this.#sight.take(event)) this.#forgetWrites(event);
    if (harmsDisk(event) || endsProcess(event)) this.#harms.set(holderOf(event), event);
    const listing = listingOf(event);
    if (listing !== null) this.#listed(event, listing);
  }

  pass(now: TimeMs): void {
    this.#flights.pass(now);
    this.#judgeDoubted();
  }

  /** The state with a new write, whose version the event is the first to store. */
  written(state: KeyState, stored: RecordedEvent, version: string): KeyState {
    const request = this.#parts.requests.of(stored);
    if (request === undefined || request.asked.op === "get") return state;
    const { asked, parent: load, status } = request;
    const births = (this.#births.get(stored.key) ?? none).filter(
      ([each], index, all) =>
        index >= all.length - 3 || state.copies.some((copy) => copy.versions.includes(each)),
    );
    if (births.length > 0 || this.all.size < keysMax)
      this.#births.set(stored.key!, [...births, [version, asked.at]]);
    const mayBeRepeated = fieldOf(asked, "token") !== undefined;
    if ((status === "failed" && !mayBeRepeated) || !this.#sight.isWhole) return { ...state, load };
    // The network may deliver a forwarded request twice.
    const isSame = (write: Write) => write.asked === asked;
    if (state.writes.some(isSame)) return replacing(state, [version], isSame);
    const write = {
      asked,
      versions: [version],
      acknowledged: undefined,
      gone: undefined,
      isDiscarded: false,
      isListed: false,
    };
    const dropped =
      state.writes.length < writesMax
        ? null
        : (state.writes.find((each) => !each.acknowledged) ?? state.writes[0]);
    return {
      copies: state.copies,
      writes: [...state.writes.filter((each) => each !== dropped), write],
      load,
    };
  }

  /** `cause` is to blame for the copies that the new state lacks. */
  set(key: string, state: KeyState, cause: RecordedEvent): void {
    if (this.#keys.all.size >= keysMax && !this.#keys.all.has(key)) return void (this.#isFull.value ||= true);
    const writes = state.writes.flatMap((write) => this.#judged(key, state, write, cause) ?? []);
    const [before, after] = [this.of(key), { copies: state.copies, writes, load: state.load }];
    this.#keys.set(key, after);
    if (this.#sight.isWhole) this.#others?.judge(key, before, after, cause);
  }

  #judged(key: string, { copies }: KeyState, write: Write, cause: RecordedEvent): Write | undefined {
    const { asked, acknowledged, isListed, gone = later(cause, write.harm) } = write;
    if (copies.some(({ versions }) => isAmong(write, versions))) {
      if (isListed) this.#parts.findings.withdrawLoss(asked);
      return write.gone === undefined ? write : { ...write, gone: undefined, isListed: false };
    }
    if (isListed) return write;
    if (acknowledged === undefined) return { ...write, gone };
    const isDoubted = !write.isDiscarded && this.#flights.mayCarry(key, asked.at, gone.at);
    if (isDoubted) this.#doubted.set(key, gone);
    else if (this.#others?.takesOver(key, write) === true) return undefined;
    else this.#parts.findings.loss(asked, acknowledged, gone);
    return { ...write, gone, isListed: !isDoubted };
  }

  #judgeDoubted(): void {
    if (this.#doubted.all.size === 0) return;
    for (const key of [...this.#doubted.all.keys()].sort())
      this.set(key, this.of(key), this.#doubted.delete(key)!);
  }

  #answered(reply: RecordedEvent): void {
    const { key = "", request, op } = reply;
    if (op === "get" || this.#parts.requests.of(reply)?.status !== "ok") return;
    const state = this.of(key);
    const own = state.writes.find(({ asked }) => asked.request === request);
    if (own === undefined) return;
    const writes = state.writes
      .filter((write) => write === own || !(write.isListed || write.versions.includes(own.versions[0]!)))
      .map((write) => (write === own ? { ...own, acknowledged: reply } : write));
    this.set(key, { ...state, writes }, reply);
  }

  /** A response may wait for a slow disk until its client has given up. */
  #abandoned(key: string, note: RecordedEvent): void {
    const [state, { requests }] = [this.of(key), this.#parts];
    const own = state.writes.find(({ asked, acknowledged }) => acknowledged && requests.hasFailed(asked));
    if (own === undefined) return;
    if (own.isListed) this.#parts.findings.withdrawLoss(own.asked);
    const write = { ...own, acknowledged: undefined, isListed: false };
    this.set(key, { ...state, writes: state.writes.with(state.writes.indexOf(own), write) }, note);
  }

  #listed(event: RecordedEvent, listing: Listing): void {
    const isOfStart = event.node !== labLane && listing.quarantine === undefined;
    const cause = (isOfStart ? this.#harms.get(listing.node) : undefined) ?? event;
    if (this.#isFull.value) this.#parts.findings.limit("loss", cause.at);
    const named = Map.groupBy(listing.copies, ({ key }): string => key);
    for (const key of new Set([...this.all.keys(), ...named.keys()])) {
      const before = this.of(key);
      const after = afterListing(before, listing, named.get(key) ?? none);
      const isAt = (write: Write, { copies }: KeyState) =>
        copies.some(({ node, versions }) => node === listing.node && isAmong(write, versions));
      const writes = before.writes.map((write) =>
        isAt(write, before) && !isAt(write, after) ? { ...write, harm: later(cause, write.harm) } : write,
      );
      this.set(key, { ...after, writes }, cause);
    }
  }

  /** A gap is recorded when it ends, so a loss may have been listed during it. */
  #forgetWrites(event: RecordedEvent): void {
    const from = fieldOf(event, "from");
    if (this.all.size > 0) this.#parts.findings.limit("loss", event.at);
    for (const [key, state] of this.all) {
      for (const { asked, isListed, gone } of state.writes)
        if (isListed && typeof from === "number" && gone!.at >= from)
          this.#parts.findings.withdrawLoss(asked);
      this.set(key, { ...state, writes: none }, event);
    }
  }
}
