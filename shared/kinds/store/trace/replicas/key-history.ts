/**
 * The history of one key: its reports in order, and the writes behind their versions.
 *
 * No event says which versions are the newest overall. A version counts as replaced when some replica dropped it for
 * another, or when the client that wrote another version had read it. All other versions should be on every owner in the
 * end; an owner without one of them is out of date.
 */
import type { Key, NodeId, TimeMs } from "../../../../ids.ts";
import { none } from "../../../../lists.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { type EventLog, lowerBound, naturalOrder, timeOrder } from "../../../../trace/event-log.ts";
import { reportedContext, reportedValues } from "../../../../trace/keys/holdings.ts";
import { firstOfLab } from "../../../../trace/cluster.ts";
import { holdingsOf, eventsOfKey, inTime } from "../../../../trace/search/subjects.ts";
import {
  copiesOf,
  type Content,
  type KeptHint,
  type KeyCopies,
  type KeyVersions,
  type Loss,
  type Stored,
  type Write,
  writeOf,
} from "../../../../trace/keys/versions.ts";
import { detailOf, isLocal } from "../../../../events/typed.ts";
import { type Context, type Holding, isSeen, merged, noContext, partsOf, seenOf } from "./contexts.ts";
import { inferHandover, inferStored } from "./old-recordings.ts";
import { copiesIn, type CopyReport, ownCopyIn, type Report, reportOf } from "./reports.ts";

/** One replica's copy, from an event on. */
type Held = Stored & Holding;

const nothing: Omit<Held, "event"> = { versions: none, dots: none, context: noContext };

/** The hint of a node for one owner, from an event on. */
export interface Hinted extends Omit<KeptHint, "since" | "event"> {
  readonly event: RecordedEvent;
}

class KeyHistory {
  readonly writes = new Map<string, Write>();
  readonly reported = new Map<string, Content>();
  readonly hints = new Map<string, KeptHint>();
  /** Each change of a hint, oldest first. One without dots ends the hint. */
  readonly hinted: Hinted[] = [];
  readonly losses = new Map<string, Loss>();
  /** Oldest first. */
  readonly held = new Map<NodeId, Held[]>();
  /** The nodes whose copy the reports do not tell. */
  readonly unknownAt: Set<NodeId>;
  /** The client's request of each write. It may have the same time as its results. */
  readonly #requests: ReadonlyMap<string, RecordedEvent>;
  readonly #replaced = new Set<string>();
  /** For each version: the context of a replica that holds it. */
  readonly #contexts = new Map<string, Context>();
  /** What nodes have listed while the write of one of its versions was not recorded. */
  readonly #found: Holding[] = [];
  readonly #source: { readonly eventLog: EventLog; readonly known: readonly RecordedEvent[] };
  readonly #key: Key;

  /** `known`: the events of the key. */
  constructor(eventLog: EventLog, key: Key, known: readonly RecordedEvent[]) {
    this.#source = { eventLog, known };
    this.#key = key;
    const requests = known.filter(({ name, request }) => name === "request" && request !== undefined);
    this.#requests = new Map(requests.map((event) => [event.request!, event]));
    const { resumed, nodes } = detailOf(firstOfLab(eventLog), "cluster");
    this.unknownAt = new Set(resumed ? (nodes as readonly NodeId[] | undefined) : none);
  }

  take(event: RecordedEvent): void {
    if (isLocal(event, "discarded")) return this.#discarded(event);
    const report = reportOf(event);
    if (report === null) return;
    const { node, reason } = report;
    if (reason === "listing")
      for (const [dot, value] of reportedValues(event, this.#key))
        if (this.writes.get(dot)?.value == null)
          this.reported.set(dot, { op: value === null ? "delete" : "put", value });
    if (reason === "listing" || reason === "hint") this.#takeHints(event, report);
    const copy = ownCopyIn(report, this.#key);
    if (copy) this.#takeCopy(event, report, copy);
    else if (copy === null) this.#takeUnknown(event, node);
  }

  newest(): string[] {
    const copies = [...this.held.keys().map((node) => this.#copyOf(node)), ...this.hints.values()];
    const isOutdated = (dot: string) =>
      !this.writes.has(dot) &&
      this.#found.some(({ dots, context }) => isSeen(dot, context) && !dots.includes(dot));
    return [...new Set(copies.flatMap(({ dots }) => dots))]
      .filter((dot) => !this.#replaced.has(dot) && !isOutdated(dot))
      .sort(naturalOrder);
  }

  /** What the node of this event had of the key at that moment, as its own copy or as a hint. */
  holdingAt(event: RecordedEvent): Holding {
    const { dots, context } = this.#copyAt(event);
    const hinted = this.#hintsAt(event).flatMap((hint) => hint.dots);
    return { dots: [...dots, ...hinted], context: this.#contextWith(context, hinted) };
  }

  /** Where the node of this event had gained a version that it had at that moment. */
  gainOf(dot: string, event: RecordedEvent): RecordedEvent | undefined {
    const version = this.#copyAt(event).versions.find((each) => each.dot === dot);
    if (version !== undefined) return this.#source.eventLog.event(version.event);
    return this.#hintsAt(event).find(({ dots }) => dots.includes(dot))?.event;
  }

  #copyOf(node: NodeId): typeof nothing {
    return this.held.get(node)?.at(-1) ?? nothing;
  }

  #copyAt(event: RecordedEvent): typeof nothing {
    const held = this.held.get(event.node) ?? [];
    return held[lowerBound(held, (each) => timeOrder(each.event, event) <= 0) - 1] ?? nothing;
  }

  #hintsAt(event: RecordedEvent): Hinted[] {
    const earlier = this.hinted.filter(
      (each) => each.holder === event.node && timeOrder(each.event, event) <= 0,
    );
    return [...Map.groupBy(earlier, ({ target }) => target).values()].flatMap((all) =>
      all.slice(all.findLastIndex(({ dots }) => dots.length === 0) + 1),
    );
  }

  #contextWith(context: Context, dots: readonly string[]): Context {
    return merged([context, ...dots.map((dot) => this.#contexts.get(dot) ?? [partsOf(dot)])]);
  }

  #takeCopy(event: RecordedEvent, { node, reason }: Report, { dots }: CopyReport): void {
    const before = this.#copyOf(node);
    this.unknownAt.delete(node);
    if (reason === "listing") return this.#listed(event, node, dots ?? none);
    if (reason === "handover" && dots === undefined) return this.#handedOver(event);
    if (event.name === "stored") this.#written(event);
    const after = dots ?? inferStored(event, before.dots);
    this.#hold(event, node, after, after.length === 0 ? noContext : before.context);
    if (reason !== "cleanup")
      for (const dot of before.dots) if (!after.includes(dot)) this.#replaced.add(dot);
  }

  /** The node may still have its last versions, so they stay among the newest. But they are no longer shown as its copy. */
  #takeUnknown(event: RecordedEvent, node: NodeId): void {
    this.unknownAt.add(node);
    if (event.node === node)
      this.held.get(node)?.push({ ...this.#copyOf(node), event, versions: none, isUnknown: true });
  }

  /** A version that the node did not have was gained at this event. So was the one that the event stores. */
  #hold(event: RecordedEvent, node: NodeId, dots: readonly string[], met: Context): void {
    const [before, stored] = [this.#copyOf(node).versions, detailOf(event, "stored").dot];
    const versions = dots.map(
      (dot) =>
        before.find((each) => each.dot === dot && dot !== stored) ?? { dot, at: event.at, event: event.id },
    );
    if (!this.held.has(node)) this.held.set(node, []);
    this.held.get(node)!.push({ event, versions, dots, context: this.#contextWith(met, dots) });
  }

  #listed(event: RecordedEvent, node: NodeId, dots: readonly string[]): void {
    this.#hold(event, node, dots, new Map(reportedContext(event, this.#key).map(partsOf)));
    if (dots.some((dot) => !this.writes.has(dot))) this.#found.push(this.#copyOf(node));
  }

  #written(event: RecordedEvent): void {
    const { dot, reason } = detailOf(event, "stored");
    if (dot === undefined || this.writes.has(dot) || (reason !== undefined && this.reported.has(dot))) return;
    const request = event.request === undefined ? undefined : this.#requests.get(event.request);
    const read = (request && seenOf(request)) ?? noContext;
    this.writes.set(dot, writeOf(event, dot, request));
    this.reported.delete(dot);
    this.#contexts.set(dot, merged([this.#copyOf(event.node).context, read, [partsOf(dot)]]));
    if (read.size === 0) return;
    // Versions that the writer had read are replaced, even if its coordinator did not know them.
    for (const known of [this.writes, this.reported])
      for (const each of known.keys()) if (isSeen(each, read)) this.#replaced.add(each);
  }

  #handedOver(event: RecordedEvent): void {
    const [own, { from = "" }] = [this.#copyOf(event.node), detailOf(event, "handover")];
    const after = inferHandover(this.#source, event, own, this.held.get(from as NodeId) ?? none);
    if (after === null) this.unknownAt.add(event.node);
    else this.#hold(event, event.node, after.dots, merged([own.context, after.context]));
  }

  #discarded(event: RecordedEvent): void {
    const { dot } = detailOf(event, "discarded");
    if (dot === undefined || event.key === undefined) return;
    const { dots, context } = this.#copyOf(event.node);
    this.#replaced.add(dot);
    this.#hold(event, event.node, dots, this.#contextWith(context, [dot]));
    if (!this.losses.has(dot)) this.losses.set(dot, lossOf(event, dot));
  }

  #takeHints(event: RecordedEvent, report: Report): void {
    const { node: holder, otherHints } = report;
    const ended =
      otherHints === "none" ? [...this.hints.values()].filter((hint) => hint.holder === holder) : [];
    const after = new Map<NodeId, readonly string[]>(ended.map(({ target }) => [target, none]));
    for (const { target, dots = none } of copiesIn(report, this.#key)) if (target) after.set(target, dots);
    for (const [target, dots] of after) {
      const id = `${holder}>${target}`;
      // A hint that a start has found keeps the event that stored it.
      if (this.hints.get(id)?.dots.join() === dots.join()) continue;
      this.hinted.push({ holder, target, dots, event });
      if (dots.length === 0) this.hints.delete(id);
      else this.hints.set(id, { holder, target, dots, since: event.at, event: event.id });
    }
  }
}

export function lossOf(event: RecordedEvent, dot: string): Loss {
  const { node, at, id, key = "" } = event;
  const { by = "", value = null } = detailOf(event, "discarded");
  return { key, dot, by, value, node, at, event: id };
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
  const { writes, reported, held: stored, hints, losses, unknownAt } = folded;
  return {
    writes,
    ...(reported.size > 0 && { reported }),
    ...(unknownAt.size > 0 && { unknownAt: [...unknownAt] }),
    stored,
    newest: folded.newest(),
    hints: [...hints.values()],
    losses: [...losses.values()],
  };
}

export type KeyPast = Omit<KeyHistory, "take">;

/** The key over the history, or over its part up to a moment or before an event, for questions about many moments. */
export function keyPast(
  eventLog: EventLog,
  key: Key,
  at: TimeMs | null = null,
  before?: RecordedEvent,
): KeyPast {
  const events = eventsOfKey(eventLog, key);
  const folded = new KeyHistory(eventLog, key, events);
  for (const event of inTime(events, holdingsOf(eventLog))) {
    if ((at !== null && event.at > at) || event === before) break;
    folded.take(event);
  }
  return folded;
}
