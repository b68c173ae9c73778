/** The steps of an algorithm's run: its events, grouped by handler, fault and loss. */
import { canonicalText } from "../../../text/canonical.ts";
import { labLane, type RecordedEvent } from "../../../events/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { detailOf, fieldOf, isLab, isLocal } from "../../../events/typed.ts";
import { isEffect } from "../trace/session.ts";
import { isExit } from "../../../trace/faults/processes.ts";

/** A handler's cause and its effects, a fault, or a loss. An exit belongs to the step that ended the node. */
export type RunStep = readonly [cause: RecordedEvent, ...effects: RecordedEvent[]];

const faults = new Set("pause resume wipe partition heal link clock rule end-rule".split(" "));

export const isHandler = ([{ node, type }]: RunStep): boolean => node !== labLane && type !== "lost";

/** The node that takes the step, or that its fault hits. */
export const nodeOf = ([cause]: RunStep): string | null =>
  cause.node === labLane ? (fieldOf(cause, "node") ?? null) : cause.node;

/** Whether the step has changed a state, given an output, or ended its node. */
export const changesNode = (step: RunStep): boolean =>
  step.some((event) => isLocal(event, "state", "crash", "error") || isExit(event));

export const isFirstStart = (eventLog: EventLog, [cause]: RunStep): boolean =>
  isLocal(cause, "start") && eventLog.wholeFrom === null && eventLog.lane(cause.node)[0]!.life === cause.life;

const endsNode = (event: RecordedEvent): boolean =>
  isLab(event, "kill", "stop") || isLocal(event, "crash", "error");

/** In the order of time. */
export function groupSteps(eventLog: EventLog): RunStep[] {
  const steps: [RecordedEvent, ...RecordedEvent[]][] = [];
  /** The latest step of each node, or the lab's act that has killed it. */
  const latest = new Map<string | undefined, RecordedEvent[]>();
  const begin = (event: RecordedEvent) => steps[steps.push([event]) - 1]!;
  for (const event of eventLog.all.toSorted(timeOrder)) {
    const { node, type, name } = event;
    if (isExit(event)) {
      const step = latest.get(fieldOf(event, "node"));
      if (step?.some(endsNode) === true) step.push(event);
      else begin(event);
    } else if (isLab(event, "kill", "stop")) latest.set(fieldOf(event, "node"), begin(event));
    else if (node === labLane) {
      // The links are set up before the nodes start.
      if (!faults.has(name) || latest.size === 0) continue;
      if (isSameChange(steps.at(-1)![0], event)) steps.at(-1)!.push(event);
      else begin(event);
    } else if (type === "lost") begin(event);
    else if (isEffect(event)) latest.get(node)?.push(event);
    else if (type === "receive" || isLocal(event, "start", "action", "timer", "traitor"))
      latest.set(node, begin(event));
  }
  return steps;
}

/** A fault on all links has one event for each, and so has the heal that ends it. */
function isSameChange(first: RecordedEvent, event: RecordedEvent): boolean {
  if (!isLab(event, "link") || first.at !== event.at) return false;
  const [a, b] = [first, event].map((each) => canonicalText(detailOf(each, "link").settings));
  return isLab(first, "heal") || (isLab(first, "link") && a === b);
}
