/** The faults of a run or a session, from the events of the lab: when each was in force, and which messages it stopped. */
import { describeAnswerLoss } from "../faults/connections.ts";
import { faultEvent } from "../faults/table.ts";
import type { TimeMs } from "../ids.ts";
import { isSameJson } from "../text/canonical.ts";
import { listed } from "../text/listed.ts";
import { type Band, bands } from "./bands.ts";
import { detailOf, fieldOf } from "./typed.ts";
import { labLane, type RecordedEvent, type TraceEvent } from "./event.ts";
import { EventLog } from "./event-log.ts";
import { blindnessOf, isBlindSpot, isHeld, isLostAnswer } from "./outside.ts";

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
export interface RecordedRun {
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
export function startOf({ span, calls, events }: RecordedRun): TimeMs {
  if (span !== undefined) return span.from;
  const first = calls.find(({ answer }) => answer?.request !== undefined);
  const asked = first && events.find(({ request }) => request === first.answer!.request);
  return asked === undefined ? 0 : asked.at - first!.invokedAt;
}

export const isStopped = (event: TraceEvent): boolean =>
  event.type === "lost" ? detailOf(event, "lost").reason === "blocked" : isHeld(event) || isLostAnswer(event);

/** In the order of their beginnings. */
export function faultsIn(record: RecordedRun): FaultCase[] {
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
