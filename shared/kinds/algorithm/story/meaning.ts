/** What each step of an algorithm means to a reader. */
import type { Chosen } from "../../../pictures/story/chosen.ts";
import { detailOf, isLocal } from "../../../events/typed.ts";
import { valueText } from "../../../trace/words/words.ts";
import { diskAtStart } from "../trace/states.ts";
import { violationsIn } from "../trace/verdicts.ts";
import { localText } from "../trace/words.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { shortened } from "../../../pictures/story/labels.ts";
import type { NodeStep } from "../../../pictures/story/marks.ts";
import type { MarkKind, Meaning } from "../../../pictures/story/types.ts";
import type { Values } from "../../../pictures/story/values.ts";

const lettersMax = 36;

export function algorithmMeaning(
  eventLog: EventLog,
  step: NodeStep,
  values: Values,
  chosen: Chosen,
): Meaning {
  const shown = step.events.filter((event) => chosen.hides?.(event) !== true);
  const [cause, mistake] = [step.events[0]!, shown.find((event) => isLocal(event, "error"))];
  const value = step.events.map((event) => values.at(event)).find((each) => each !== null) ?? null;
  const plain = { lead: cause, value, request: null };
  if (mistake !== undefined) {
    const note = detailOf(mistake, "error").text ?? "";
    return { ...plain, lead: mistake, kind: "failure", label: localText(mistake), note };
  }
  const [kind, label] = shown.includes(cause) ? causeOf(eventLog, cause) : (["step", null] as const);
  const outputs = shown.filter((event) => isLocal(event, "output"));
  const times = chosen.repeats?.get(cause.id);
  if (outputs.length === 0)
    return { ...plain, kind, label: times === undefined ? label : `${label} ×${times}` };
  // The label may be cut, so it has only the outputs that a broken property needs, if there are any.
  const proof = outputs.length > 1 ? violationsIn(eventLog).flatMap((violation) => violation.proof) : [];
  const needed = outputs.filter(({ id }) => proof.includes(id));
  const all = (needed.length > 0 ? needed : outputs)
    .map((output) => valueText(detailOf(output, "output").value))
    .join(", ");
  // A band that says the same needs no second label.
  if (value?.id.includes(all) === true && kind !== "start") return { ...plain, kind: "output", label };
  const told = shortened(`output: ${all}`, lettersMax);
  return label === null
    ? { ...plain, kind: "output", label: told }
    : { ...plain, kind: kind === "start" ? kind : "output", label, note: told };
}

function causeOf(eventLog: EventLog, cause: RecordedEvent): readonly [MarkKind, string | null] {
  if (isLocal(cause, "action", "timer"))
    return [cause.name as MarkKind, shortened(localText(cause)!, lettersMax)];
  if (cause.type === "receive" && eventLog.receives(cause.message!)[0] !== cause)
    return ["step", shortened(`a copy of the same ${cause.name}`, lettersMax)];
  if (!isLocal(cause, "start")) return ["step", null];
  const isFirst = eventLog.wholeFrom === null && eventLog.lane(cause.node)[0]!.life === cause.life;
  if (isFirst) return ["start", "starts"];
  return [
    "start",
    diskAtStart(eventLog, cause.node, cause.at) === "lost" ? "restarted without its disk" : "restarted",
  ];
}
