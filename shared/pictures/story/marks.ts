/** Gathers the chosen events into the steps that become marks, in an order in which causes come first. */
import type { RecordedEvent } from "../../events/event.ts";
import { type EventLog, programOrder, timeOrder } from "../../trace/event-log.ts";
import type { Chosen } from "./chosen.ts";
import { withoutDetours } from "./detours.ts";
import type { CountedStep } from "../../trace/diagram/count.ts";
import { stepOf } from "../../trace/steps.ts";

/** A mark before it has a place and a clock. */
export interface NodeStep {
  readonly events: readonly RecordedEvent[];
  /** Those among them that the story is about. */
  readonly chosen: RecordedEvent[];
  /** The step before it in its lane, and the one that sent the message that it begins with. */
  before?: NodeStep;
  sender?: NodeStep;
  /** Present if the diagram clock counts it. */
  readonly counted?: CountedStep | undefined;
}

export function stepsOf(
  eventLog: EventLog,
  { events, asked, kept, from, hides, isThorough, counted }: Chosen,
): readonly NodeStep[] {
  const byEvent = new Map<number, NodeStep>();
  const add = (event: RecordedEvent): NodeStep => {
    let step = byEvent.get(event.id);
    if (step === undefined) {
      const all = stepOf(eventLog, event);
      step = { events: all, chosen: [], counted: counted?.get(all[0]!.id) };
      for (const { id } of step.events) byEvent.set(id, step);
    }
    if (!step.chosen.includes(event)) step.chosen.push(event);
    return step;
  };
  const direct = new Set(withoutDetours(eventLog, events, isThorough));
  for (const event of events) if (direct.has(event) || asked.has(event.id) || kept?.has(event.id)) add(event);
  // A step that a message began is drawn with that message, unless it is gossip.
  for (const step of new Set(byEvent.values())) {
    const send = drawnSendOf(eventLog, step);
    const isWanted = step.events[0]!.op !== "membership" && step.chosen.some(({ type }) => type !== "send");
    if (send !== undefined && isWanted && send.at >= from && hides?.(send) !== true) add(send);
  }
  const steps = [...new Set(byEvent.values())].sort((a, b) => timeOrder(a.events[0]!, b.events[0]!));
  for (const lane of Map.groupBy(steps, (step) => step.events[0]!.node).values()) {
    lane.sort((a, b) => programOrder(a.events[0]!, b.events[0]!));
    for (const [index, step] of lane.entries()) {
      const send = drawnSendOf(eventLog, step);
      const sender = send === undefined || hides?.(send) === true ? undefined : byEvent.get(send.id);
      if (index > 0) step.before = lane[index - 1]!;
      if (sender !== undefined && sender !== step) step.sender = sender;
    }
  }
  return causesFirst(steps);
}

export const sendOf = (eventLog: EventLog, { type, message }: RecordedEvent): RecordedEvent | undefined =>
  type === "receive" && message !== undefined ? eventLog.send(message) : undefined;

/** Apart from gossip, which looks different, no arrow leads to a counted step unless the diagram clock counts it. */
const drawnSendOf = (eventLog: EventLog, { events: [first], counted }: NodeStep): RecordedEvent | undefined =>
  counted?.hasArrow === false && first!.op !== "membership" ? undefined : sendOf(eventLog, first!);

/** Keeps the order of time, except where a clock that was wrong puts an effect before its cause. */
function causesFirst(steps: readonly NodeStep[]): readonly NodeStep[] {
  const [placed, begun] = [new Set<NodeStep>(), new Set<NodeStep>()];
  const place = (step: NodeStep): void => {
    if (begun.size === begun.add(step).size) return;
    if (step.before !== undefined) place(step.before);
    if (step.sender !== undefined) place(step.sender);
    // Only a file that contradicts itself has a message that is its own cause.
    if (step.sender !== undefined && !placed.has(step.sender)) delete step.sender;
    placed.add(step);
  };
  for (const step of steps) place(step);
  return [...placed];
}
