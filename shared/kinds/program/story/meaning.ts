/** What the steps and messages of a program mean to a reader. */
import { kindOf, lettersMax } from "../../../pictures/story/black-box.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isLocal } from "../../../events/typed.ts";
import { linesOf } from "../../../trace/words/words.ts";
import { outcomeText, programText, sentText } from "../trace/words.ts";
import { nameLabel, shortened } from "../../../pictures/story/labels.ts";
import type { NodeStep } from "../../../pictures/story/marks.ts";
import type { Meaning, MessageWords } from "../../../pictures/story/types.ts";
import type { Values } from "../../../pictures/story/values.ts";

const bodyLettersMax = 22;

export const programMessageWords = (send: RecordedEvent): MessageWords => ({
  label: shortened(sentText(send, bodyLettersMax), 48),
  shortLabel: nameLabel(send),
});

export const programOutcome = (reply: RecordedEvent): string => shortened(outcomeText(reply), lettersMax);

export function programMeaning(eventLog: EventLog, step: NodeStep, values: Values): Meaning {
  const cause = step.events[0]!;
  // A step may have begun with something that the story leaves out.
  const lead = step.chosen.includes(cause) ? cause : step.chosen[0]!;
  const logs = [...step.chosen, ...step.events].filter((event) => isLocal(event, "log"));
  const isFirstLife = eventLog.wholeFrom === null && eventLog.lane(lead.node)[0]?.life === lead.life;
  const label = isLocal(lead, "start")
    ? isFirstLife
      ? "starts"
      : "restarted"
    : isLocal(lead, "request", "misbehaved", "limited")
      ? shortened(programText(eventLog, lead, 0), lettersMax)
      : null;
  return {
    lead,
    kind: kindOf(lead),
    label,
    value: values.at(lead),
    request: lead.request ?? null,
    ...(logs[0] && { log: { event: logs[0].id, text: linesOf(logs[0])[0] ?? "" } }),
  };
}
