/** The faults of a run or a session, from the events of the lab: when each was in force, and which messages it stopped. */
import type { FaultInterval, History } from "./types.ts";
import { describeAnswerLoss } from "../faults/answers.ts";
import { faultEvent } from "../faults/table.ts";
import type { TimeMs } from "../ids.ts";
import { isSameJson } from "../text/canonical.ts";
import { listed } from "../text/listed.ts";
import { type Band, bands } from "../trace/bands.ts";
import { detailOf, fieldOf } from "../trace/typed.ts";
import { labLane, type RecordedEvent, type TraceEvent } from "../trace/event.ts";
import { EventLog, lowerBound } from "../trace/event-log.ts";
import { blindnessOf, isBlindSpot, isHeld, isLostAnswer } from "../trace/outside.ts";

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
  /** The recorded messages that a cut has dropped, and those that a cut or a pause has held; or the lost answers. */
  readonly stopped: readonly RecordedEvent[];
  /** True when the recording may lack some of them. */
  readonly isPartial: boolean;
}

/** What the faults need of a run's record. The times of calls count from the beginning of `span`. */
interface Run {
  readonly events: readonly RecordedEvent[];
  readonly calls: readonly {
    readonly invoked: number;
    readonly returned: number;
    readonly invokedAt: TimeMs;
    readonly returnedAt: TimeMs | null;
    readonly answer?: { readonly request?: string } | null;
  }[];
  readonly span?: { readonly from: TimeMs; readonly to: TimeMs };
}

type LinkBand = Extract<Band, { kind: "link" }>;

/** One change of many links has a band for each. They begin within this time. */
const togetherMs = 50;

/** The time of the events at which the run began. Older records do not have it, but their requests tell. */
export function startOf({ span, calls, events }: Run): TimeMs {
  if (span !== undefined) return span.from;
  const first = calls.find(({ answer }) => answer?.request !== undefined);
  const asked = first && events.find(({ request }) => request === first.answer!.request);
  return asked === undefined ? 0 : asked.at - first!.invokedAt;
}

const isStopped = (event: TraceEvent): boolean =>
  event.type === "lost" ? detailOf(event, "lost").reason === "blocked" : isHeld(event) || isLostAnswer(event);

/** In the order of their beginnings. */
export function faultsIn(record: Run): FaultCase[] {
  const start = startOf(record);
  const end = record.span?.to ?? Infinity;
  const ofLab: RecordedEvent[] = [];
  const stopped: RecordedEvent[] = [];
  for (const event of record.events) {
    if (event.node === labLane ? event.at <= end : isBlindSpot(event)) ofLab.push(event);
    else if (isStopped(event)) stopped.push(event);
  }
  const eventLog = EventLog.of(withoutUsualLinks(ofLab, start));
  const caseOf = (
    event: RecordedEvent,
    to: TimeMs,
    rest: Pick<FaultCase, "name" | "kind" | "links">,
  ): FaultCase => ({
    ...rest,
    event,
    from: event.at - start,
    to: to - start,
    stopped: stopped.filter((each) => each.at >= event.at && each.at <= to && stops(rest, event, each)),
    isPartial: blindnessOf(eventLog, event.at, to) !== null,
  });
  const lasting = together(bands(eventLog)).flatMap((group) => {
    const event = eventLog.event(group[0]!.event)!;
    const named = describe(group, event);
    return named === null ? [] : caseOf(event, Math.max(...group.map(({ to }) => to ?? Infinity)), named);
  });
  const first = record.span?.from ?? Infinity;
  const others = ofLab
    // The nodes of the cluster are added before the run begins.
    .filter(
      ({ name, node, at }) =>
        node === labLane && faultEvent(name)?.isMomentary === true && (name !== "node-added" || at > first),
    )
    .map((event) => caseOf(event, event.at, { name: nameOfAct(event), kind: "other", links: new Set() }));
  const losses = ofLab
    .filter(({ name }) => name === "lose-answers")
    .map((event) => {
      const name = describeAnswerLoss(detailOf(event, "lose-answers"));
      return caseOf(event, endOfLoss(event, ofLab, stopped), { name, kind: "answers", links: new Set() });
    });
  return [...lasting, ...others, ...losses].sort((a, b) => a.from - b.from);
}

const isTakenBy = (begin: RecordedEvent, event: RecordedEvent): boolean =>
  isLostAnswer(event) && detailOf(event, "answer-lost").loss === detailOf(begin, "lose-answers").id;

/** A loss of answers lasts until the lab ends it, or until it has taken as many as it may. */
function endOfLoss(
  begin: RecordedEvent,
  ofLab: readonly RecordedEvent[],
  stopped: readonly RecordedEvent[],
): TimeMs {
  const { id = 0, times = Infinity } = detailOf(begin, "lose-answers");
  const end = ofLab.find((event) => detailOf(event, "end-answer-loss").ids?.includes(id));
  return (stopped.filter((event) => isTakenBy(begin, event))[times - 1] ?? end)?.at ?? Infinity;
}

function stops(
  { kind, links }: Pick<FaultCase, "kind" | "links">,
  begin: RecordedEvent,
  message: RecordedEvent,
) {
  if (kind === "answers") return isTakenBy(begin, message);
  if (kind === "pause") return message.type === "send" && message.peer === fieldOf(begin, "node");
  return kind !== "link" && links.has(`${message.node}>${message.peer}`);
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
    default:
      return null;
  }
}

function nameOfAct(event: RecordedEvent): string {
  const { name } = event;
  if (name !== "reset") return [name.replace("node-", ""), fieldOf(event, "node") ?? []].flat().join(" ");
  const { from = "", to = "" } = detailOf(event, "reset");
  return `reset ${from === "" && to === "" ? "all links" : `${from || "any"} → ${to || "any"}`}`;
}

const kindsInHistory: Readonly<Record<FaultCase["kind"], FaultInterval["kind"]>> = {
  partition: "network",
  isolate: "network",
  "one-way": "network",
  link: "network",
  answers: "network",
  pause: "pause",
  kill: "crash",
  down: "crash",
  other: "other",
};

/** Shorter than any two moments are apart, and longer than the rounding of a time since 1970. */
const nearlyMs = 5e-4;

/** The faults among the operations of the run's history. At one moment, returns come first and invocations last. */
export function placedFaults(
  record: Run,
  cases: readonly FaultCase[] = faultsIn(record),
  isSimulable = false,
): FaultInterval[] {
  if (cases.length === 0) return [];
  const { calls, events } = record;
  const returns = calls
    .filter(({ returnedAt }) => returnedAt !== null)
    .sort((a, b) => a.returned - b.returned);
  const last = Math.max(calls.at(-1)?.invoked ?? 0, returns.at(-1)?.returned ?? 0) + 1;
  const positionOf = (at: TimeMs): number => {
    if (at === Infinity) return at;
    const invoked = calls[lowerBound(calls, ({ invokedAt }) => invokedAt < at - nearlyMs)]?.invoked ?? last;
    const returned =
      returns[lowerBound(returns, ({ returnedAt }) => returnedAt! <= at + nearlyMs)]?.returned ?? last;
    return Math.min(invoked, returned) - 0.5;
  };
  // Without recorded messages between nodes, there were none, or they were not kept. A hunt keeps no sends of
  // simulated nodes, and must judge as `simulate` does, so those always count as talking.
  const nodes = new Set(cases.flatMap(({ links }) => [...links].flatMap((link) => link.split(">"))));
  const isTalking =
    isSimulable ||
    events.some(
      ({ type, node, peer }) => type === "send" && peer !== node && nodes.has(node) && nodes.has(peer!),
    );
  return cases.map(({ name, kind, from, to, stopped, isPartial, links }) => ({
    name,
    kind: kindsInHistory[kind],
    from: positionOf(from),
    to: positionOf(to),
    ...(isTalking &&
      links.size > 0 &&
      kind !== "link" &&
      stopped.length === 0 &&
      !isPartial && { isIdle: true }),
    ...(kind === "answers" && stopped.length === 0 && { isIdle: true }),
  }));
}

/** Collects the faults of a session. It keeps only the events that tell of them, since a session may be huge. */
export class SessionFaults {
  readonly #events: RecordedEvent[] = [];
  /** The links on which a message was sent. One shows that the nodes talk to each other. */
  readonly #used = new Set<string>();

  add(event: TraceEvent): void {
    const link = event.type === "send" ? `${event.node}>${event.peer}` : null;
    const isFirst = link !== null && !this.#used.has(link);
    if (isFirst) this.#used.add(link);
    if (isFirst || event.node === labLane || isBlindSpot(event) || isStopped(event))
      this.#events.push({ ...event, id: this.#events.length + 1 });
  }

  /** `from`: the time of the events at which the first operation began. */
  among(operations: History, from: TimeMs): FaultInterval[] {
    const calls = operations.map(({ invoked, returned, invokedNs, returnedNs }) => ({
      invoked,
      returned,
      invokedAt: invokedNs / 1e6,
      returnedAt: returnedNs === null || returned === Infinity ? null : returnedNs / 1e6,
    }));
    const record = { events: this.#events, calls, span: { from, to: Infinity } };
    // The lab stops the nodes when it closes. A lab is also broken and healed before its first operation.
    const cases = faultsIn(record).filter(
      ({ kind, from, to }) =>
        to > 0 && !(kind === "down" && to === Infinity && from >= calls.at(-1)!.invokedAt),
    );
    return placedFaults(record, cases);
  }
}
