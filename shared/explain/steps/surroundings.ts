/** The steps that all kinds of node have in common: faults and log lines. */
import { linksSentence } from "../../faults/describe-network.ts";
import { faultSentence } from "../../faults/table.ts";
import { isSameJson } from "../../text/canonical.ts";
import { bands } from "../../trace/faults/bands.ts";
import { togetherMs as oneActMs } from "../../trace/faults/network.ts";
import { resetsLink } from "../../trace/faults/hits.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { sentenceOf } from "../../trace/words/sentences.ts";
import { detailOf, fieldOf, isLocal } from "../../events/typed.ts";
import { linesOf } from "../../trace/words/words.ts";
import { endsDelayInHeal, isOfDelay } from "./delays.ts";
import { type Candidate, isServing, type Scope, type TracedOperation } from "./source.ts";
import { topicMatcher } from "./words.ts";
import { counted } from "../../text/phrases.ts";
import { isUnexpectedExit, processReports } from "../../trace/faults/processes.ts";

/** The fault of a zone is told by the events of its nodes. */
const isFault = (event: RecordedEvent): boolean =>
  event.node === labLane &&
  event.name !== "zone-fault" &&
  (faultSentence(event, false) !== null || isUnexpectedExit(event));

/** Changes of links within this time belong to one fault, if they are equal. Delays are joined more readily. */
const togetherMs = 20;

function joinFaults(eventLog: EventLog, faults: readonly RecordedEvent[]): RecordedEvent[][] {
  const isRepeat = (event: RecordedEvent, before: RecordedEvent | undefined) =>
    before?.name === "heal" && sentenceOf(before, eventLog) === sentenceOf(event, eventLog);
  const groups: RecordedEvent[][] = [];
  for (const event of faults) {
    const before = groups.at(-1)?.[0];
    const isAlike =
      event.name === "link" &&
      before?.name === "link" &&
      event.at - before.at <= (isOfDelay(eventLog, event) ? oneActMs : togetherMs) &&
      isSameJson(detailOf(event, "link").settings ?? {}, detailOf(before, "link").settings ?? {});
    if (isAlike) groups.at(-1)!.push(event);
    // A run heals the network before its final reads, also when its scenario has just done so.
    else if (!isRepeat(event, before)) groups.push([event]);
  }
  return groups;
}

function coversAllLinks({ lanes }: EventLog, faults: readonly RecordedEvent[]): boolean {
  const nodes = lanes.filter((lane) => lane !== labLane).length;
  const links = new Set(faults.map((each) => detailOf(each, "link")).map(({ from, to }) => `${from}>${to}`));
  return nodes > 1 && links.size === nodes * (nodes - 1);
}

const ofProcesses = new Set(["kill", "stop", ...processReports, "restart", "pause", "resume"]);

/** A run heals the network before its final reads, also when it has only hit processes, reset connections or delayed them. */
function isIdleHeal(eventLog: EventLog, event: RecordedEvent): boolean {
  const { name, at } = event;
  if (name !== "heal") return endsDelayInHeal(eventLog, event);
  const earlier = eventLog.lab.filter((each) => each.at <= at && each.name !== "heal" && isFault(each));
  return earlier.every(
    (each) =>
      ["node-added", "reset"].includes(each.name) || ofProcesses.has(each.name) || isOfDelay(eventLog, each),
  );
}

/** The last crash of each node before a time, and its restart. */
export function lastCrashes(eventLog: EventLog, before: number): Candidate[] {
  const downs = bands(eventLog).filter((band) => band.kind === "down");
  const last = new Map<string, number>(
    downs.filter(({ from }) => from < before).map((band) => [band.node, band.from]),
  );
  return faultSteps(eventLog, { from: Math.min(before, ...last.values()), to: before }).filter(
    ({ lane, events }) => {
      const { name, at } = eventLog.event(events[0]!)!;
      return ofProcesses.has(name) && at >= (last.get(lane ?? "") ?? Infinity);
    },
  );
}

/** The last reset of each link before a time. What it has ended may be missed much later, as a subscription is. */
export function lastResets(eventLog: EventLog, before: number): Candidate[] {
  const resets = eventLog.lab.filter(({ name, at }) => name === "reset" && at < before);
  const nodes = eventLog.lanes.filter((lane) => lane !== labLane);
  const last = nodes.flatMap((one) =>
    nodes.flatMap((other) =>
      one === other ? [] : (resets.findLast((reset) => resetsLink(reset, one, other)) ?? []),
    ),
  );
  return [...new Set(last)].map((reset) => faultStep(eventLog, [reset]));
}

/** The faults that begin or end in the scope, and those in force at its beginning. */
export function faultSteps(eventLog: EventLog, { from, to }: Pick<Scope, "from" | "to">): Candidate[] {
  const events = eventLog.lab.filter(
    (each) => from <= each.at && each.at <= to && !isIdleHeal(eventLog, each),
  );
  const inForce = bands(eventLog)
    .filter((band) => band.from < from && (band.to ?? Infinity) > from)
    .flatMap(({ event }) => eventLog.event(event) ?? []);
  return joinFaults(eventLog, [...new Set([...inForce, ...events])].filter(isFault)).map((joined) =>
    faultStep(eventLog, joined),
  );
}

function faultStep(eventLog: EventLog, joined: readonly RecordedEvent[]): Candidate {
  const [first, ...others] = joined.map((event) => sentenceOf(event, eventLog).replace(/\.$/, ""));
  const isAll = coversAllLinks(eventLog, joined);
  const isMinor = joined.every(
    (event) => isOfDelay(eventLog, event) || detailOf(event, "reset").connections === 0,
  );
  return {
    kind: "fault",
    events: joined.map(({ id }) => id),
    lane: fieldOf(joined[0], "node") ?? null,
    text: isAll
      ? linksSentence("all links", detailOf(joined[0], "link").settings).replace(/\.$/, "")
      : first!,
    touches: true,
    ...(isMinor && { isMinor }),
    ...(others.length > 0 &&
      !isAll && {
        notes: [`and ${counted(others.length, "other link")} likewise`],
        details: [["other links", others.join("\n")]],
      }),
  };
}

/** A log is read from a pipe of its own, so a line may be recorded this much after the answer that followed it. */
export const logDelayMs = 5;

/**
 * A line touches the topic if it names it, if the system's file has chosen it, or if its node was serving a `cited`
 * operation. The host's remarks on a broken protocol and on gaps in the recording always do.
 */
export function logSteps({ topic, events }: Scope, cited: readonly TracedOperation[]): Candidate[] {
  const names = topicMatcher(topic);
  return events.flatMap((event): Candidate[] => {
    const isRemark = isLocal(event, "misbehaved") || isLocal(event, "limited");
    if (!isRemark && !isLocal(event, "log")) return [];
    const isChosen = isRemark || detailOf(event, "log").note !== undefined;
    return linesOf(event).map((text) => ({
      kind: isRemark ? "local" : "log",
      events: [event.id],
      lane: event.node,
      text,
      isChosen,
      touches: isChosen || isServing(cited, event.node, event.at, logDelayMs) || names(text),
    }));
  });
}
