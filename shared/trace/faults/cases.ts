/**
 * Fault cases: for each fault of a run or a session, when it was in force and what it hit. The rule of evidence, the
 * history file, the report and the test runner all read this record, so they cannot disagree.
 */
import { describeAnswerLoss } from "../../faults/connections.ts";
import { describeRule } from "../../faults/describe-network.ts";
import { faultEvent } from "../../faults/table.ts";
import type { TimeMs } from "../../ids.ts";
import { isSameJson } from "../../text/canonical.ts";
import { listed } from "../../text/listed.ts";
import { type Band, bands } from "./bands.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { EventLog, lowerBound } from "../event-log.ts";
import { type Hits, Traffic } from "./hits.ts";
import type { FaultImpact } from "./impact.ts";
import { faultIntervals, isSetting } from "./intervals.ts";
import { blindnessOf, isBlindSpot } from "../outside.ts";

/** One fault, from its beginning to its end. Times are those of the run's calls. */
export interface FaultCase {
  /** "partition A | B C", "B killed". */
  readonly name: string;
  readonly kind:
    | "partition"
    | "isolate"
    | "one-way"
    | "link"
    | "answers"
    | "pause"
    | "kill"
    | "down"
    | "other";
  readonly from: TimeMs;
  /** Infinity when it was never undone. */
  readonly to: TimeMs;
  /** The event with which it began. */
  readonly event: RecordedEvent;
  /** The links "a>b" that it cut or impaired. */
  readonly links: ReadonlySet<string>;
  /** The number of operations that were under way meanwhile. */
  readonly operations: number;
  readonly hits: Hits;
  /** The events of the answers that it has lost. */
  readonly lost?: readonly RecordedEvent[];
  /** True when the recording may lack some of its messages. */
  readonly isPartial: boolean;
  /** True when nothing in the whole run used its node or its links. */
  readonly isUnused: boolean;
  readonly impact: FaultImpact | undefined;
  /** For a fault that was written by hand: its index in the record's `stepFaults`. */
  readonly action: number | undefined;
}

/** A fault before its hits are counted. `end` is a time of the events. */
interface Uncounted extends Pick<FaultCase, "name" | "kind" | "event" | "links" | "lost"> {
  readonly end: TimeMs;
  /** Its bands, or the hits of a fault that has none. */
  readonly source: Band[] | Hits;
}

/** What the faults need of a run's record. The times of calls count from the beginning of `span`. */
export interface RecordedRun {
  readonly events: readonly RecordedEvent[];
  readonly calls: readonly {
    readonly invoked: number;
    readonly returned: number;
    readonly invokedAt: TimeMs;
    readonly returnedAt: TimeMs | null;
    readonly outcome?: string;
    readonly call?: {
      readonly request: { readonly kind: string; readonly request?: { readonly kind: string } };
    };
    readonly answer?: { readonly request?: string } | null;
  }[];
  readonly span?: { readonly from: TimeMs; readonly to: TimeMs };
  readonly stepFaults?: readonly { readonly from: TimeMs; readonly to: TimeMs }[];
  readonly isReplay?: boolean;
}

type LinkBand = Extract<Band, { kind: "link" }>;

/** One change of many links has a band for each. They begin within this time. */
const togetherMs = 50;
/** Shorter than any two moments are apart, and longer than the rounding of a time since 1970. */
export const nearlyMs = 5e-4;
/** The clocks of calls and events are read one after the other, so they may differ by this much. */
const skewMs = 1;

/** The time of the events at which the run began. Older records do not have it, but their requests tell. */
export function startOf({ span, calls, events }: RecordedRun): TimeMs {
  if (span !== undefined) return span.from;
  const first = calls.find(({ answer }) => answer?.request !== undefined);
  const asked = first && events.find(({ request }) => request === first.answer!.request);
  return asked === undefined ? 0 : asked.at - first!.invokedAt;
}

/** In the order of their beginnings. */
export function faultsIn(record: RecordedRun): FaultCase[] {
  const start = startOf(record);
  const { from: first = Infinity, to: last = Infinity } = record.span ?? {};
  const ofLab = record.events.filter((event) =>
    event.node === labLane ? event.at <= last : isBlindSpot(event),
  );
  const eventLog = EventLog.of(withoutUsualLinks(ofLab, start));
  const traffic = new Traffic(record.events, start);
  const lasting = together(bands(eventLog)).flatMap((source): Uncounted[] => {
    const event = eventLog.event(source[0]!.event)!;
    const named = describe(source, event);
    const end = Math.max(...source.map(({ to }) => to ?? Infinity));
    return named === null ? [] : [{ ...named, event, end, source }];
  });
  // The nodes of the cluster are added before the run begins.
  const acts = eventLog.lab.filter(({ name, at }) => name !== "node-added" || at > first);
  const settings = Map.groupBy(faultIntervals(eventLog).filter(isSetting), ({ event }) => event);
  const caseOf = (act: RecordedEvent) => {
    const ends = settings.get(act.id)?.map(({ to }) => to ?? Infinity);
    return ends ? caseOfSetting(act, Math.max(...ends), traffic) : caseOfAct(act, acts, traffic);
  };
  return [...lasting, ...acts.flatMap((act) => caseOf(act) ?? [])]
    .map((fault) => withHits(fault, record, eventLog, traffic))
    .filter((fault) => last !== Infinity || !isShutdown(fault, record))
    .sort((a, b) => a.from - b.from);
}

/** The lab stops the nodes when it closes. A record that does not say when its run ended has those stops too. */
const isShutdown = ({ kind, from, to }: FaultCase, { calls }: RecordedRun): boolean =>
  kind === "down" && to === Infinity && from >= (calls.at(-1)?.invokedAt ?? Infinity);

/** A rule, a faulty disk or a wrong clock. */
function caseOfSetting(event: RecordedEvent, end: TimeMs, traffic: Traffic): Uncounted {
  const source = detailOf(event, "rule").do === "drop" ? { messages: traffic.droppedBy(event, end) } : {};
  return { name: nameOfAct(event), kind: "other", event, end, links: new Set(), source };
}

/** For the other faults without a band. Null for any other event. */
function caseOfAct(event: RecordedEvent, acts: readonly RecordedEvent[], traffic: Traffic): Uncounted | null {
  const links = new Set<string>();
  if (faultEvent(event.name)?.isMomentary === true) {
    const { connections } = detailOf(event, "reset");
    const source = connections === undefined ? {} : { resetConnections: connections };
    return { name: nameOfAct(event), kind: "other", event, end: event.at, links, source };
  }
  if (event.name !== "lose-answers") return null;
  // A loss of answers lasts until the lab ends it, or until it has taken as many as it may.
  const loss = detailOf(event, "lose-answers");
  const lost = traffic.answersLostBy(event);
  const counted = lost.filter((each) => usesUpTimes(each, loss.after));
  const ending = acts.find((act) => detailOf(act, "end-answer-loss").ids?.includes(loss.id ?? 0));
  // One that has only met possible writes stays in force, but does nothing after its last answer.
  const taken = counted.length > 0 ? counted : lost.filter(isOfPossibleWrite);
  const end = (taken.length >= (loss.times ?? Infinity) ? taken.at(-1) : ending)?.at ?? Infinity;
  const source = { lostAnswers: counted.length };
  return { name: describeAnswerLoss(loss), kind: "answers", event, end, links, source, lost };
}

export const isOfPossibleWrite = (lost: RecordedEvent): boolean =>
  detailOf(lost, "answer-lost").effect === "unknown";

/** `after` is that of the fault which has lost this answer. */
export function usesUpTimes(lost: RecordedEvent, after: string | undefined): boolean {
  const { effect = "write" } = detailOf(lost, "answer-lost");
  return after === undefined ? effect === "write" : effect !== "refused";
}

/** Whether the lost answer was that of a write which changed nothing. */
export const isOfNoOp = (lost: RecordedEvent): boolean =>
  detailOf(lost, "answer-lost").actualEffect !== undefined;

/** Whether the request was a possible write, or a no-op together with one. */
export const mayHaveWritten = (lost: RecordedEvent): boolean =>
  isOfPossibleWrite(lost) || detailOf(lost, "answer-lost").actualEffect === "unknown";

/** In a replay, a possible write is a hit: the fix of a bug often moves a write into a script or a function. */
function impactOfLoss({ event, lost = [] }: Uncounted, record: RecordedRun, traffic: Traffic): FaultImpact {
  const { after } = detailOf(event, "lose-answers");
  const counted = lost.filter((each) => usesUpTimes(each, after));
  if (counted.some((each) => after !== undefined || !isOfNoOp(each))) return "hit";
  const possible = lost.filter(mayHaveWritten);
  if (possible.length === 0) return "idle";
  if (record.isReplay) return "hit";
  // Where no-ops were lost, the known writes on that link may all be no-ops too.
  return counted.length === 0 && hasMissedWrite(possible, record, traffic) ? "idle" : "moot";
}

/**
 * Whether a loss that met only possible writes could have hit a known one: the operations that it met make such a write
 * at other times, over the same link. If not, a function or a script may be their only way to write.
 */
function hasMissedWrite(lost: readonly RecordedEvent[], record: RecordedRun, traffic: Traffic): boolean {
  const start = startOf(record);
  const kindsAt = (times: readonly TimeMs[]) =>
    new Set(
      record.calls
        .filter(({ invokedAt, returnedAt }) => {
          const next = times[lowerBound(times, (at) => at < start + invokedAt)];
          return next !== undefined && next <= start + (returnedAt ?? Infinity);
        })
        .map(({ call }) => call?.request.request?.kind ?? call?.request.kind),
    );
  const writes = traffic.writesBeside(lost).filter((at) => at >= start);
  const met = kindsAt(lost.map(({ at }) => at));
  return writes.length > 0 && (met.size === 0 || !met.isDisjointFrom(kindsAt(writes)));
}

function withHits(fault: Uncounted, record: RecordedRun, eventLog: EventLog, traffic: Traffic): FaultCase {
  const { source, end, ...named } = fault;
  const { event, links } = named;
  const from = event.at - startOf(record);
  const to = end - startOf(record);
  const calls = record.calls.filter(
    ({ invokedAt, returnedAt }) => invokedAt < to - nearlyMs && (returnedAt ?? invokedAt) > from + nearlyMs,
  );
  const requests = calls.flatMap(({ answer }) => answer?.request ?? []);
  const hits = Array.isArray(source) ? traffic.hitsOf(source, end, links, requests) : source;
  const isPartial = Array.isArray(source) && blindnessOf(eventLog, event.at, end) !== null;
  const isUnused = !isPartial && traffic.isUnused(fieldOf(event, "node") ?? event.node, links);
  // A pause also stops a node's timers, so it needs no traffic.
  const hasMissed = links.size > 0 && hits.messages === 0 && !hits.clientRequests && !isPartial;
  // A node may miss something while it connects again, and any later operation can show that.
  const isAnsweredLater = (call: RecordedRun["calls"][number]) =>
    call.outcome === "ok" && call.invokedAt > from;
  let impact: FaultImpact | undefined;
  if (hasMissed && traffic.areIndependent) impact = "moot";
  else if (named.kind === "answers") impact = impactOfLoss(fault, record, traffic);
  else if (hasMissed || isUnused || hits.resetConnections === 0) impact = "idle";
  else if (event.name === "rule" && hits.messages) impact = "hit";
  else if (hits.resetConnections && record.calls.some(isAnsweredLater)) impact = "hit";
  else if (calls.some((call) => call.outcome === "unknown" && call.invokedAt < from)) impact = "hit";
  const index = record.stepFaults?.findLastIndex(
    (act) => act.from - nearlyMs <= from && from <= act.to + skewMs,
  );
  const action = index === -1 ? undefined : index;
  return { ...named, from, to, operations: calls.length, hits, isPartial, isUnused, impact, action };
}

const settingsOf = (event: RecordedEvent) => detailOf(event, "link").settings ?? {};

/** The settings that a scenario gives all links from the beginning are not faults. */
function withoutUsualLinks(events: readonly RecordedEvent[], start: TimeMs): RecordedEvent[] {
  const first = events.find(({ name, at }) => name === "link" && at < start);
  const usual = first === undefined ? {} : settingsOf(first);
  return events.map((event) => {
    if (event.name !== "link") return event;
    const changed = Object.entries(settingsOf(event)).filter(
      ([name, value]) => !isSameJson(value, usual[name]),
    );
    return { ...event, detail: { ...event.detail, settings: Object.fromEntries(changed) } };
  });
}

function together(all: readonly Band[]): Band[][] {
  const groups: Band[][] = [];
  for (const band of all) {
    const group = groups.at(-1);
    const first = group?.[0];
    const belongs =
      band.kind === "link" &&
      first?.kind === "link" &&
      first.isBlocked === band.isBlocked &&
      band.from - first.from < togetherMs &&
      (first.to ?? Infinity) > band.from;
    if (belongs) group!.push(band);
    else groups.push([band]);
  }
  return groups;
}

/** Null for a band that is not a fault. */
function describe(
  group: readonly Band[],
  event: RecordedEvent,
): Pick<FaultCase, "name" | "kind" | "links"> | null {
  const band = group[0]!;
  const links = new Set<string>();
  switch (band.kind) {
    case "partition":
      return {
        name: `partition ${band.groups.map((side) => side.join(" ")).join(" | ")}`,
        kind: band.shape === "isolate" ? "isolate" : "partition",
        links: new Set(band.cut),
      };
    case "paused":
      return { name: `pause ${band.node}`, kind: "pause", links };
    case "down":
      // A node that ends by itself is not a fault of the run. One that is removed is among the acts without a band.
      if (fieldOf(event, "expected") === false || band.signs[0]!.how === "removed") return null;
      return { name: `${band.node} ${band.how}`, kind: event.name === "kill" ? "kill" : "down", links };
    case "link": {
      for (const each of group) links.add((each as LinkBand).link);
      const names = [...links].map((link) => link.replace(">", " → ")).sort();
      const which = names.length > 2 ? `${names.length} links` : listed(names);
      return {
        name: `${band.isBlocked ? "cut" : "impaired"} ${which}`,
        kind: band.isBlocked ? "one-way" : "link",
        links,
      };
    }
    case "gap":
    case "restart":
      return null;
  }
}

function nameOfAct(event: RecordedEvent): string {
  const { name } = event;
  if (name === "rule") return `rule: ${describeRule(detailOf(event, "rule"))}`;
  if (name !== "reset") return [name.replace("node-", ""), fieldOf(event, "node") ?? []].flat().join(" ");
  const { from = "", to = "" } = detailOf(event, "reset");
  return `reset ${from === "" && to === "" ? "all links" : `${from || "any"} → ${to || "any"}`}`;
}
