/** The row of each step of an algorithm, in the words of its file. No text is shortened. */
import type { Step } from "../../../explain/steps/types.ts";
import { describeLink } from "../../../faults/describe-network.ts";
import { type Detail, type Json, labLane, type RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { labSentence } from "../../../trace/words/lab-sentences.ts";
import { detailOf, isLab, isLocal } from "../../../events/typed.ts";
import { reasonOf, valueText } from "../../../trace/words/words.ts";
import { fieldsText, outputText } from "../describe-blame.ts";
import { handlerOf } from "../trace/sentences.ts";
import { diskAtStart, fieldsBetween, snapshotAfter, snapshotBefore } from "../trace/states.ts";
import { localText } from "../trace/words.ts";
import { changesNode, isFirstStart, nodeOf, type RunStep } from "./steps.ts";
import { isExit } from "../../../trace/faults/processes.ts";

type Row = Omit<Step, "at">;
type Opening = Pick<Step, "kind" | "text" | "fields" | "notes" | "arrow">;

/** `proof` has the ids of the events that the property needs. */
export function describeStep(eventLog: EventLog, step: RunStep, proof: readonly number[]): Row {
  const [cause] = step;
  const isDown = step.some(isExit);
  const label = step.find((event) => isLocal(event, "label"));
  const state = isDown ? "down" : label ? detailOf(label, "label").text || "no label" : undefined;
  const common = {
    events: step.map(({ id }) => id),
    lane: nodeOf(step),
    ...(state !== undefined && { state }),
  };
  if (cause.node === labLane) return { ...common, kind: "fault", text: describeFault(step) };
  if (cause.type === "lost") return { ...common, ...describeLoss(eventLog, cause) };
  return {
    // Without a label, the node would still seem to be down.
    ...(isLocal(cause, "start") && !isFirstStart(eventLog, step) && { state: "up" }),
    ...common,
    ...describeCause(eventLog, step),
    ...describeEffects(eventLog, step, proof),
    details: describeDetails(eventLog, step),
  };
}

/** A message that was still on its way when the list ends. Its "send" belongs to the row of its handler. */
export const describeUndelivered = (send: RecordedEvent): Row => ({
  kind: "message",
  events: [],
  lane: send.node,
  text: `its ${send.name} to ${send.peer}`,
  ...bodyOf(send),
  arrow: { from: send.node, to: send.peer!, send: send.id, lost: "message" },
  fold: "undelivered",
});

export function withOvertaken(row: Row, send: RecordedEvent | undefined): Row {
  if (send === undefined) return row;
  const { fields } = bodyOf(send);
  const note = `overtakes an earlier ${send.name}${fields === undefined ? "" : ` (${fields})`}`;
  return { ...row, notes: [note, ...(row.notes ?? [])] };
}

function bodyOf(message: RecordedEvent | undefined): Pick<Step, "fields"> {
  const fields = fieldsText(message?.detail ?? {});
  return fields === "" ? {} : { fields };
}

function describeFault([act, ...more]: RunStep): string {
  if (isLab(act, "kill") || isExit(act)) return "crashes";
  if (!isLab(act, "link") || more.length === 0) return labSentence(act, true);
  const { settings = {} } = detailOf(act, "link");
  return `The lab changed ${more.length + 1} links: ${describeLink(settings) || "no faults"}.`;
}

function describeLoss(eventLog: EventLog, lost: RecordedEvent): Opening {
  const { node, name, peer, message } = lost;
  const send = eventLog.send(message!);
  const isCopy = eventLog.receives(message!).length > 0;
  return {
    kind: "message",
    text: `${isCopy ? "a copy of " : ""}its ${name} to ${peer}`,
    notes: [reasonOf(lost)],
    ...bodyOf(send),
    arrow: { from: node, to: peer!, ...(send && { send: send.id }), lost: "message" },
  };
}

function describeCause(eventLog: EventLog, step: RunStep): Opening {
  const [cause] = step;
  const { node, name, peer, message, at } = cause;
  if (cause.type === "receive") {
    const send = eventLog.send(message!);
    return {
      kind: "message",
      text: `gets ${eventLog.receives(message!)[0] === cause ? "" : "a copy of "}${name}`,
      ...bodyOf(cause),
      arrow: { from: peer!, to: node, ...(send && { send: send.id }) },
    };
  }
  if (!isLocal(cause, "start")) return { kind: "local", text: localText(cause)! };
  if (isFirstStart(eventLog, step)) return { kind: "local", text: "starts" };
  return {
    kind: "local",
    text: diskAtStart(eventLog, node, at) === "lost" ? "restarts without its disk" : "restarts",
  };
}

/** The effects of a marked step are drawn in red. So those that the property does not need are only notes. */
function describeEffects(
  eventLog: EventLog,
  step: RunStep,
  proof: readonly number[],
): Pick<Step, "effects" | "notes"> {
  const needed = step.filter(({ id }) => proof.includes(id));
  const effects: string[] = [];
  const notes: string[] = [];
  for (const event of step) {
    const text = describeEffect(eventLog, event);
    if (text === null) continue;
    const isEarlierOutput =
      isLocal(event, "output") && needed.some((other) => isLocal(other, "output") && other.id > event.id);
    if (needed.length > 0 ? needed.includes(event) : isLocal(event, "output", "crash", "error"))
      effects.push(text);
    else notes.push(isEarlierOutput ? `before that, ${text}` : text);
  }
  if (!changesNode(step)) notes.push("no change of state");
  return { ...(effects.length > 0 && { effects }), ...(notes.length > 0 && { notes }) };
}

function describeEffect(eventLog: EventLog, event: RecordedEvent): string | null {
  if (isLocal(event, "output")) return `outputs ${outputText(event)}`;
  if (isLocal(event, "error")) return detailOf(event, "error").text ?? localText(event);
  if (isLocal(event, "state")) return describeChanges(eventLog, event) || null;
  return isLocal(event, "print", "decided", "crash") ? localText(event) : null;
}

/** "role follower → leader, disk.term 1 → 2". A label may hide the field that matters. */
function describeChanges(eventLog: EventLog, event: RecordedEvent): string {
  const after = snapshotAfter(eventLog, event)!;
  const before = snapshotBefore(eventLog, after);
  if (before === null) return "";
  return [
    ...changedFields(before.state, after.state),
    ...changedFields(before.disk, after.disk).map((text) => `disk.${text}`),
  ].join(", ");
}

const textOrNone = (value: Json | undefined): string => (value === undefined ? "none" : valueText(value));

const changedFields = (was: Detail, is: Detail): string[] =>
  fieldsBetween(was, is)
    .filter(({ isChanged }) => isChanged)
    .map(({ path, before, after }) => `${path} ${textOrNone(before)} → ${textOrNone(after)}`);

function describeDetails(eventLog: EventLog, step: RunStep): [label: string, text: string][] {
  const { state = {}, disk = {} } =
    snapshotAfter(
      eventLog,
      step.findLast(({ node }) => node !== labLane)!,
    ) ?? {};
  const sends = step.filter(({ type }) => type === "send");
  const details: [string, string][] = [
    ["handler", handlerOf(step) ?? ""],
    ["time", `${Math.round(step[0].at - eventLog.first)} ms`],
    ["state", fieldsText(state)],
    ["disk", fieldsText(disk)],
    ...sends.map(({ peer, name, detail = {} }): [string, string] => [
      `sent to ${peer}`,
      `${name} ${fieldsText(detail)}`.trim(),
    ]),
  ];
  return details.filter(([, text]) => text !== "");
}
