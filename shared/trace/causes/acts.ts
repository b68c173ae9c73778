/** Finds the acts of the lab behind the state of a node: why its process ended, and what was wrong with its disk. */
import type { RecordedEvent } from "../event.ts";
import { standingAt } from "../faults.ts";
import { type History, timeOrder } from "../history.ts";
import { detailOf, fieldOf, isLab, isLocal } from "../typed.ts";

/** The beginning of a fault may lie before the events that are held. */
export const eventOf = (history: History, id: number): RecordedEvent | undefined =>
  history.event(id) ?? history.lasting.find((each) => each.id === id);

/** The lab's events about a node before an event, oldest first. */
export const actsOn = (history: History, node: string, event: RecordedEvent): RecordedEvent[] =>
  [...history.lasting, ...history.lab].filter(
    (each) => each.op === "lab" && fieldOf(each, "node") === node && timeOrder(each, event) < 0,
  );

/** The act that gave a disk one of these faults, if it still had it just before the event. */
export function diskFaultAt(
  history: History,
  node: string,
  event: RecordedEvent,
  sorts: readonly ("slow" | "full" | "fail")[],
): RecordedEvent | undefined {
  const faults = standingAt(history, { at: event.at, id: event.id - 1 });
  const sort = sorts.find((each) =>
    faults.some((fault) => fault.kind === "disk" && fault.node === node && each in fault.setting),
  );
  return sort && actsOn(history, node, event).findLast((act) => sort in detailOf(act, "disk"));
}

/** What made a process end, where `end` does not say it: the order to stop, or a fault of its disk. */
export function actBehind(history: History, end: RecordedEvent): RecordedEvent | undefined {
  if (isLocal(end, "stop")) return orderToStop(history, end.node, end);
  if (!isLab(end, "exited")) return undefined;
  const { node = "", signal, code } = detailOf(end, "exited");
  const last = actsOn(history, node, end).at(-1);
  if (detailOf(last, "disk")["power-cut"] === true) return last;
  return signal == null && code !== 0 ? diskFaultAt(history, node, end, ["full", "fail"]) : undefined;
}

/** The lab's order to stop, if the node had not been started again by this event. */
export function orderToStop(history: History, node: string, event: RecordedEvent): RecordedEvent | undefined {
  const act = actsOn(history, node, event).findLast((each) => isLab(each, "stop", "node-started"));
  return act?.name === "stop" ? act : undefined;
}
