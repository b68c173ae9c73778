/** Describes each event of an algorithm in a sentence, and a whole step in a few. */
import { listed } from "../../../text/listed.ts";
import type { Detail, RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { detailOf, type EventName, isLocal, typed } from "../../../events/typed.ts";
import { valueText } from "../../../trace/words/words.ts";
import { fieldsBetween, snapshotAfter, snapshotBefore } from "./states.ts";
import { localText } from "./words.ts";
import { truncated } from "../../../text/phrases.ts";
import { exitOf } from "../../../trace/faults/processes.ts";
import { lifetimesOf } from "../../../trace/faults/intervals.ts";

const lettersMax = 200;
const changesMax = 4;

const cut = (words: string): string => truncated(words, lettersMax);

/** For a message, the sentence that follows the general one; it may be empty. Null when the general one is enough. */
export function algorithmSentence(event: RecordedEvent, eventLog: EventLog): string | null {
  const { node, type, detail: body = {} } = event;
  if (type !== "local") return Object.keys(body).length === 0 ? "" : `Its body is ${cut(valueText(body))}.`;
  const { name, detail } = typed(event);
  switch (name) {
    case "action":
      return `${node} ran the action “${detail.action ?? "?"}”${"value" in detail ? ` with ${cut(valueText(detail.value))}` : ""}.`;
    case "timer":
      return `The timer “${detail.timer ?? "?"}” of ${node} fired.`;
    case "traitor":
      return `${node} is a traitor from now on.`;
    case "print":
      return `${node} printed${detail.line === undefined ? "" : ` in line ${detail.line}`}: ${cut(detail.text ?? "")}`;
    case "decided":
      return `${node} ${localText(event)}.`;
    case "output":
      return `${node} gave the output ${cut(valueText(detail.value))}.`;
    case "label":
      return detail.text ? `${node} has the label “${detail.text}” now.` : `${node} has no label now.`;
    case "state":
      return changeSentence(event, eventLog);
    case "crash":
      return `${node} crashed between two sends, as it was told to. Nothing went to ${listed([...new Set(detail.unsent ?? [])])}.`;
    case "error":
      return detail.text ?? `A mistake in a handler crashed ${node}.`;
    default:
      return null;
  }
}

/** The end of a node, by its cause. The code with which its process ends says nothing to the reader. */
export function exitSentence(event: RecordedEvent, eventLog: EventLog): string | null {
  const node = exitOf(event)?.node;
  if (node === undefined) return null;
  const { order } = lifetimesOf(eventLog).at(node, event);
  if (order?.name === "kill") return `${node} crashed, because the lab killed it.`;
  const last = eventLog.lane(node).findLast(({ at, type }) => at <= event.at && type !== "lost");
  if (last === undefined || !isLocal(last, "crash", "error")) return null;
  return `${node} ${last.name === "crash" ? "" : "crashed because of a "}${localText(last)}.`;
}

function changeSentence(event: RecordedEvent, eventLog: EventLog): string {
  const after = snapshotAfter(eventLog, event);
  const before = after && snapshotBefore(eventLog, after);
  if (after === null || before?.event.life !== event.life) {
    const { state, disk } = detailOf(event, "state");
    const parts = Object.entries({ state, disk }).flatMap(([part, fields]) =>
      fields !== undefined && Object.keys(fields).length > 0 ? `the ${part} ${cut(valueText(fields))}` : [],
    );
    return `${event.node} has ${listed(parts) || "no state"}.`;
  }
  const changes = [
    ...changesOf(before.state, after.state, ""),
    ...changesOf(before.disk, after.disk, "disk."),
  ];
  if (changes.length === 0) return `The state of ${event.node} did not change.`;
  const more = changes.length > changesMax ? [`${changes.length - changesMax} more`] : [];
  return `${event.node} changed ${listed([...changes.slice(0, changesMax), ...more])}.`;
}

const changesOf = (before: Detail, after: Detail, prefix: string): string[] =>
  fieldsBetween(before, after)
    .filter(({ isChanged }) => isChanged)
    .map((field) =>
      cut(`${prefix}${field.path} to ${field.after === undefined ? "nothing" : valueText(field.after)}`),
    );

/** What a step did, without its cause: "It became “inside”, and sent OK to B and C." */
export function effectSentence(step: readonly RecordedEvent[]): string {
  if (step.some((event) => isLocal(event, "error"))) return "Nothing of this step was saved or sent.";
  const named = <Name extends EventName>(name: Name) =>
    step.filter((event) => isLocal(event, name)).map((event) => detailOf(event, name));
  const sends = Map.groupBy(
    step.filter(({ type }) => type === "send"),
    ({ name }) => name,
  );
  const parts = [
    ...named("label").map((detail) =>
      detail.text ? `took the label “${detail.text}”` : "dropped its label",
    ),
    ...named("output").map((detail) => `gave the output ${cut(valueText(detail.value))}`),
    ...[...sends].map(([type, same]) => {
      const receivers = same.map(({ node, peer }) => (peer === node ? "itself" : (peer ?? "a node")));
      return `sent ${type} to ${listed([...new Set(receivers)])}`;
    }),
    ...named("crash").map(
      (detail) => `crashed before sending to ${listed([...new Set(detail.unsent ?? [])])}`,
    ),
  ];
  if (parts.length > 0) return `It ${listed(parts)}.`;
  return named("state").length > 0
    ? "It changed its state, and sent nothing."
    : "It changed nothing, and sent nothing.";
}

/** The part of the file that a step has run, such as "on.ASK". A step without a change does not record it. */
export function handlerOf(step: readonly RecordedEvent[]): string | null {
  const told = step.find((event) => isLocal(event, "state", "error"));
  if (told !== undefined) return detailOf(told, "state", "error").handler ?? null;
  const cause = step[0]!;
  if (cause.type === "receive") return `on.${cause.name}`;
  const { name, detail } = typed(cause);
  if (name === "action") return `actions.${detail.action ?? "?"}`;
  return name === "timer" ? `timers.${detail.timer ?? "?"}` : null;
}
