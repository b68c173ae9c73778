/**
 * One key on all replicas, as the events up to a moment show it: which replica holds which versions, which ones are out
 * of date, which hints are on their way, and which versions last-write-wins dropped.
 *
 * With every "stored" event a replica lists the versions that it now has of the key, so the newest such event shows its
 * copy. At every start it reports what it found on its disk, which may be less. No event says which versions are the
 * newest overall. A version counts as replaced when some replica dropped it for another, or when the client that wrote
 * another version had read it. All other versions should be on every owner in the end; an owner without one of them is
 * out of date.
 *
 * In older sessions, "stored" gives only the number of versions. Then that many of the newest versions are shown.
 */
import type { Key, NodeId, TimeMs } from "../../../ids.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import {
  type EventLog,
  lowerBound,
  naturalOrder,
  programOrder,
  timeOrder,
} from "../../../trace/event-log.ts";
import {
  recoveredDots,
  holderOf,
  isEmptying,
  listsAllKeys,
  reportedValues,
} from "../../../trace/holdings.ts";
import { isPresent } from "../../../trace/present.ts";
import { holdingsOf, eventsOfKey, inTime } from "../../../trace/subjects.ts";
import {
  copiesOf,
  type Content,
  type Copy,
  type KeptHint,
  type KeyCopies,
  type KeyVersions,
  type Loss,
  type Stored,
  type Write,
  writeOf,
} from "../../../trace/versions.ts";
import { detailOf, fieldOf, isLab } from "../../../trace/typed.ts";

type Version = Copy["versions"][number];
/** The writes that a reader or replica has seen, as a counter for each node. */
type Context = ReadonlyMap<string, number>;

const none: Context = new Map();

/** One replica's copy, from an event on. */
interface StoredWithContext extends Stored {
  readonly context: Context;
}

/** The versions that a node has, and the writes that it has seen. */
export interface Holding {
  readonly dots: readonly string[];
  readonly context: Context;
}

/** A node reports the effect of a message right after receiving it, so only this many later events are examined. */
const lookedAtMax = 4;

const hintEnds = new Set(["hints-delivered", "hints-passed", "hints-dropped"]);

/** The state while it is being folded. */
class Folded {
  readonly writes = new Map<string, Write>();
  readonly reported = new Map<string, Content>();
  readonly copies = new Map<NodeId, readonly Version[]>();
  readonly hints = new Map<string, KeptHint>();
  readonly losses = new Map<string, Loss>();
  /** The client's request of each write. It may have the same time as its results. */
  readonly #requests: ReadonlyMap<string, RecordedEvent>;
  readonly #replaced = new Set<string>();
  /** Oldest first. Needed because a node hands over what it held when it sent the message. */
  readonly held = new Map<NodeId, StoredWithContext[]>();
  /** For each version: the context of a replica that holds it. */
  readonly #contexts = new Map<string, Context>();
  /** Events at which a node began or ended to keep a hint, oldest first. */
  readonly #hinted: RecordedEvent[] = [];
  readonly #eventLog: EventLog;
  readonly #key: Key;
  readonly #known: readonly RecordedEvent[];

  /** `known`: everything that is known of the key. */
  constructor(eventLog: EventLog, key: Key, known: readonly RecordedEvent[]) {
    this.#eventLog = eventLog;
    this.#key = key;
    this.#known = known;
    const requests = known.filter(({ name, request }) => name === "request" && request !== undefined);
    this.#requests = new Map(requests.map((event) => [event.request!, event]));
  }

  take(event: RecordedEvent): void {
    // Hints are lost with the disk. After "present", those that the node still keeps are restated.
    if (isLab(event, "wipe", "node-removed") || isPresent(event))
      for (const [id, { holder }] of this.hints) if (holder === holderOf(event)) this.hints.delete(id);
    if (isEmptying(event)) this.#hold(event, holderOf(event), []);
    else if (event.node === labLane || event.type !== "local") return;
    else if (listsAllKeys(event)) this.#recovered(event);
    else if (event.name === "stored") this.#stored(event);
    else if (event.name === "overtaken" || event.name === "conflict")
      this.#left(event, this.copies.get(event.node) ?? []);
    else if (event.name === "handover") this.#handedOver(event);
    else if (event.name === "reaped") this.#reaped(event);
    else if (event.name === "cleaned-up") this.#hold(event, event.node, []);
    else if (event.name === "discarded") this.#discarded(event);
    else this.#hint(event);
  }

  newest(): string[] {
    const held = new Set([...this.copies.values()].flat().map(({ dot }) => dot));
    for (const { dots } of this.hints.values()) for (const dot of dots) held.add(dot);
    return [...held].filter((dot) => !this.#replaced.has(dot)).sort(naturalOrder);
  }

  /** What the node of this event had of the key at that moment, as its own copy or as a hint. */
  holdingAt(event: RecordedEvent): Holding {
    const held = this.#storedAt(event);
    const hinted = this.#hintsAt(event).flatMap((each) => fieldOf(each, "dots") ?? []);
    return {
      dots: [...(held?.versions.map(({ dot }) => dot) ?? []), ...hinted],
      context: merged([held?.context ?? none, ...hinted.map((dot) => this.#contextOfVersion(dot))]),
    };
  }

  /** Where the node of this event had gained a version that it had at that moment. */
  gainOf(dot: string, event: RecordedEvent): RecordedEvent | undefined {
    const version = this.#storedAt(event)?.versions.find((each) => each.dot === dot);
    if (version !== undefined) return this.#eventLog.event(version.event);
    return this.#hintsAt(event).find((each) => (fieldOf(each, "dots") ?? []).includes(dot));
  }

  #storedAt(event: RecordedEvent): StoredWithContext | undefined {
    const held = this.held.get(event.node) ?? [];
    return held[lowerBound(held, (each) => timeOrder(each.event, event) <= 0) - 1];
  }

  #hintsAt(event: RecordedEvent): RecordedEvent[] {
    const earlier = this.#hinted.filter((each) => each.node === event.node && timeOrder(each, event) <= 0);
    const byTarget = Map.groupBy(earlier, (each) => fieldOf(each, "target"));
    return [...byTarget.values()].flatMap((all) =>
      all.slice(all.findLastIndex(({ name }) => name !== "hint-kept") + 1),
    );
  }

  #contextOfVersion(dot: string): Context {
    return this.#contexts.get(dot) ?? new Map([partsOf(dot)]);
  }

  /** A start reports what is on the disk, which may be an old one. */
  #recovered(event: RecordedEvent): void {
    for (const [dot, value] of reportedValues(event, this.#key))
      this.reported.set(dot, { op: value === null ? "delete" : "put", value });
    const dots = recoveredDots(event, this.#key);
    if (dots === null) return;
    this.#hold(event, event.node, versionsOf(dots, this.copies.get(event.node) ?? [], event));
  }

  #hold(event: RecordedEvent, node: NodeId, versions: readonly Version[], met: Context = none): void {
    if (versions.length === 0) this.copies.delete(node);
    else this.copies.set(node, versions);
    const contexts = versions.flatMap(({ dot }) => this.#contextOfVersion(dot));
    const held = this.held.get(node) ?? [];
    this.held.set(node, held);
    held.push({ event, versions, context: merged([met, ...contexts]) });
  }

  #contextOf(node: NodeId): Context {
    return this.held.get(node)?.at(-1)?.context ?? none;
  }

  #stored(event: RecordedEvent): void {
    const { dot } = detailOf(event, "stored");
    if (dot === undefined) return;
    const request = event.request === undefined ? undefined : this.#requests.get(event.request);
    const isNew = !this.writes.has(dot);
    if (isNew) {
      this.writes.set(dot, writeOf(event, dot, request));
      const read = (request && seenOf(request)) ?? none;
      this.#contexts.set(dot, merged([this.#contextOf(event.node), read, new Map([partsOf(dot)])]));
    }
    const before = this.copies.get(event.node) ?? [];
    const gained: Version = { dot, at: event.at, event: event.id };
    const all = [...before.filter((version) => version.dot !== dot), gained];
    this.#left(event, all);
    if (isNew && request !== undefined) this.#overwrite(request);
  }

  /** Keeps the versions that the event reports; the others were replaced. */
  #left(event: RecordedEvent, all: readonly Version[]): void {
    const after = keptOf(event, all);
    this.#hold(event, event.node, after, this.#contextOf(event.node));
    for (const { dot } of all) if (!after.some((kept) => kept.dot === dot)) this.#replaced.add(dot);
  }

  /** Versions that the writer had read are replaced, even if its coordinator did not know them. */
  #overwrite(request: RecordedEvent): void {
    const context = seenOf(request);
    if (context === null) return;
    for (const dot of this.writes.keys()) if (isSeen(dot, context)) this.#replaced.add(dot);
  }

  /**
   * The event names keys, not versions. The sender gave what it held. The receiver does not take a version that it has
   * already seen and no longer holds.
   */
  #handedOver(event: RecordedEvent): void {
    const giver = (detailOf(event, "handover").from ?? "") as NodeId;
    const sent = this.#sendingOf(event, "HANDOVER");
    // Where the history lacks the message: the sender held something then.
    const given = this.held
      .get(giver)
      ?.findLast((held) => (sent === undefined ? held.versions.length > 0 : timeOrder(held.event, sent) < 0));
    if (given === undefined) return;
    const own = this.copies.get(event.node) ?? [];
    const context = this.#contextOf(event.node);
    const kept = own.filter(({ dot }) => isIn(given.versions, dot) || !isSeen(dot, given.context));
    const gained = given.versions
      .filter(({ dot }) => !isSeen(dot, context))
      .map(({ dot }) => ({ dot, at: event.at, event: event.id }));
    this.#hold(event, event.node, [...kept, ...gained], merged([context, given.context]));
  }

  /** Where the message was sent that a node was handling when it reported this. */
  #sendingOf(said: RecordedEvent, name: string): RecordedEvent | undefined {
    const isReceived = (event: RecordedEvent) =>
      event.name === name &&
      event.type === "receive" &&
      event.node === said.node &&
      programOrder(event, said) < 0;
    // Both ends may be known without the events around them.
    const received = receivedBefore(this.#eventLog, said, name) ?? this.#known.findLast(isReceived);
    const message = received?.message;
    if (message === undefined) return undefined;
    const isSent = (event: RecordedEvent) => event.type === "send" && event.message === message;
    return this.#eventLog.send(message) ?? this.#known.find(isSent);
  }

  #reaped(event: RecordedEvent): void {
    for (const { dot } of this.copies.get(event.node) ?? []) this.#replaced.add(dot);
    this.#hold(event, event.node, []);
  }

  #discarded(event: RecordedEvent): void {
    const { dot } = detailOf(event, "discarded");
    if (dot === undefined || event.key === undefined) return;
    this.#replaced.add(dot);
    const seen = merged([this.#contextOf(event.node), this.#contextOfVersion(dot)]);
    this.#hold(event, event.node, this.copies.get(event.node) ?? [], seen);
    if (this.losses.has(dot)) return;
    this.losses.set(dot, lossOf(event, dot));
  }

  #hint(event: RecordedEvent): void {
    const target = fieldOf(event, "target");
    if (target === undefined) return;
    const id = `${event.node}>${target}`;
    this.#hinted.push(event);
    if (event.name === "hint-kept") {
      const { node: holder, at: since } = event;
      const { dots = [] } = detailOf(event, "hint-kept");
      this.hints.set(id, { holder, target: target as NodeId, dots, since, event: event.id });
    } else if (hintEnds.has(event.name)) this.hints.delete(id);
  }
}

const isIn = (versions: readonly Version[], dot: string) => versions.some((each) => each.dot === dot);

function merged(contexts: readonly Context[]): Context {
  const all = new Map<string, number>();
  for (const context of contexts)
    for (const [node, counter] of context) all.set(node, Math.max(counter, all.get(node) ?? 0));
  return all;
}

/** The message that a node was handling when it reported this. */
function receivedBefore(eventLog: EventLog, said: RecordedEvent, name: string): RecordedEvent | undefined {
  const lane = eventLog.lane(said.node);
  const place = lowerBound(lane, (event) => programOrder(event, said) < 0);
  return lane.slice(Math.max(0, place - lookedAtMax), place).findLast((event) => event.name === name);
}

/** The versions that the replica has after a "stored" event: as it says, or else that many of the newest. */
function keptOf(event: RecordedEvent, all: readonly Version[]): readonly Version[] {
  const dots = fieldOf(event, "dots");
  if (dots === undefined) return all.slice(-Math.max(1, fieldOf(event, "siblings") ?? 1));
  return versionsOf(dots, all, event);
}

/** Versions that are not known yet were gained at this event. */
const versionsOf = (
  dots: readonly string[],
  known: readonly Version[],
  { at, id }: RecordedEvent,
): Version[] => dots.map((dot) => known.find((version) => version.dot === dot) ?? { dot, at, event: id });

export function lossOf(event: RecordedEvent, dot: string): Loss {
  const { node, at, id, key = "" } = event;
  const { by = "", value = null } = detailOf(event, "discarded");
  return { key, dot, by, value, node, at, event: id };
}

/** What the client said it had read, as a counter for each node; null when it left that to the coordinator. */
export function seenOf(request: RecordedEvent): Context | null {
  const { context } = detailOf(request, "request");
  return context === undefined ? null : new Map(context.map(partsOf));
}

export const isSeen = (dot: string, context: Context) => {
  const [node, counter] = partsOf(dot);
  return counter <= (context.get(node) ?? 0);
};

export function partsOf(dot: string): readonly [node: string, counter: number] {
  const colon = dot.lastIndexOf(":");
  return [dot.slice(0, colon), Number(dot.slice(colon + 1))];
}

/**
 * The key at a moment; null means the end of the history. `owners` are the nodes that should hold it, according to the
 * ring at that time.
 */
export function dottedCopiesAt(
  eventLog: EventLog,
  key: Key,
  at: TimeMs | null,
  owners: readonly NodeId[] = [],
): KeyCopies {
  return copiesOf(dottedVersionsAt(eventLog, key, at), owners);
}

export function dottedVersionsAt(eventLog: EventLog, key: Key, at: TimeMs | null): KeyVersions {
  const folded = keyPast(eventLog, key, at);
  const { writes, reported, held: stored, hints, losses } = folded;
  return {
    writes,
    ...(reported.size > 0 && { reported }),
    stored,
    newest: folded.newest(),
    hints: [...hints.values()],
    losses: [...losses.values()],
  };
}

export type KeyPast = Omit<Folded, "take" | "copies">;

/** The key over the history, or over its part up to a moment, for questions about many moments. */
export function keyPast(eventLog: EventLog, key: Key, at: TimeMs | null = null): KeyPast {
  const events = eventsOfKey(eventLog, key);
  const folded = new Folded(eventLog, key, events);
  for (const event of inTime(events, holdingsOf(eventLog))) {
    if (at !== null && event.at > at) break;
    folded.take(event);
  }
  return folded;
}
