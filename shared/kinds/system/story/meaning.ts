/** What the steps, messages and faults of real servers mean to a reader. */
import { kindOf, lettersMax } from "../../../pictures/story/black-box.ts";
import type { Chosen } from "../../../pictures/story/chosen.ts";
import type { Band } from "../../../trace/faults/bands.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isLostAnswer } from "../../../trace/faults/hits.ts";
import { isLocal } from "../../../events/typed.ts";
import { heldAmount } from "../trace/held.ts";
import { plainName } from "../trace/plain-names.ts";
import { roleOf } from "../trace/roles.ts";
import { leadersIn } from "../trace/session.ts";
import { sentName, sentText, systemText } from "../trace/words.ts";
import type { TimedFault } from "../../../pictures/story/timed.ts";
import { shortened } from "../../../pictures/story/labels.ts";
import type { NodeStep } from "../../../pictures/story/marks.ts";
import type { Meaning, MessageWords } from "../../../pictures/story/types.ts";
import type { Values } from "../../../pictures/story/values.ts";

/** A message with a longer line has only its name. */
const messageLettersMax = 20;

export function systemMessageWords(send: RecordedEvent): MessageWords {
  const [plain, line] = [plainName(send), sentText(send)];
  const shortLabel = plain ?? shortened(sentName(send), messageLettersMax);
  return { label: plain === null && line.length <= messageLettersMax ? line : shortLabel, shortLabel };
}

function labelOf(eventLog: EventLog, event: RecordedEvent): string | null {
  if (isLocal(event, "start")) return eventLog.lane(event.node)[0] === event ? "starts" : "restarted";
  // The band says the role.
  if (event.type !== "local" || event.name === "reply" || roleOf(event) !== null) return null;
  return shortened(systemText(eventLog, event), lettersMax);
}

export function systemMeaning(eventLog: EventLog, step: NodeStep, values: Values): Meaning {
  const lead = step.chosen.includes(step.events[0]!) ? step.events[0]! : step.chosen[0]!;
  const kind = isLostAnswer(lead) ? "failure" : kindOf(lead);
  const label = labelOf(eventLog, lead);
  const isLeading = leadersIn(eventLog, lead.node).some((role) => role === roleOf(lead));
  return { lead, kind, label, isLeading, value: values.at(lead), request: lead.request ?? null };
}

/** A zigzag between two lanes does not say on which side the other nodes are. */
export function withLoner(timed: TimedFault): TimedFault {
  const { fault } = timed;
  if (fault.kind !== "partition" || fault.groups?.length !== 2) return timed;
  const [loner, others] = fault.groups.toSorted((a, b) => a.length - b.length);
  const isAlone = loner!.length === 1 && others!.length > 1 && fault.cut?.length === 2 * others!.length;
  return isAlone ? { ...timed, fault: { ...fault, text: `partition: ${loner![0]} is isolated` } } : timed;
}

/** A fault says how much it has held. `own` are its bands: several, when one act has blocked several links. */
export function withHeld(
  eventLog: EventLog,
  chosen: Chosen,
  timed: TimedFault,
  own: readonly Band[],
): TimedFault {
  const { fault, end } = timed;
  const isCounted = chosen.countsHeld === true || (chosen.countsHeld === "ended" && end !== null);
  const amount = isCounted ? heldAmount(eventLog, own, chosen.until ?? Infinity) : null;
  if (amount === null) return timed;
  return {
    ...timed,
    fault: { ...fault, text: `${fault.text}, ${end === null ? "holds" : "held"} ${amount}` },
  };
}
