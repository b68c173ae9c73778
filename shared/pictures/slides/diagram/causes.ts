/**
 * Adds the causes of what a lesson's diagram shows, so that no author can hide a cause and keep its effect.
 *
 * Where a lane changes, the step that changed it is drawn. A drawn step that a message began gets that message, and the
 * step that sent it. The chain ends at a step that no message began: a client's request, an action, a timer or a start.
 * So of all heartbeats, only one that has changed something is drawn. The chain also ends at a sender whose lane is
 * left out, and at the first sender before the diagram's beginning.
 *
 * A drawn answer gets the earlier answers to the same question, so a majority or a quorum is drawn whole.
 *
 * Nobody knows why a real server sent something. Only the two ends of each of its messages are known to belong together.
 */
import { readerOf } from "../../../kinds/readers.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { listsAllKeys } from "../../../trace/keys/holdings.ts";
import { isReply } from "../../../trace/clients/requests.ts";
import { detailOf, isLocal } from "../../../events/typed.ts";
import type { Chosen } from "../../story/chosen.ts";
import { idsOf } from "../../story/lanes.ts";
import { sendOf } from "../../story/marks.ts";
import { stepOf } from "../../../trace/steps.ts";
import { laneValuesOf } from "../../story/key-values.ts";
import { storyOf } from "../../story/story.ts";
import type { Story } from "../../story/types.ts";

/** The part of the run that a diagram has room for. */
export interface Bounds {
  hasLane(event: RecordedEvent): boolean;
  isEarlier(event: RecordedEvent): boolean;
}

export function withCauses(eventLog: EventLog, chosen: Chosen, bounds: Bounds): Chosen {
  const story = storyOf(eventLog, chosen);
  const { seesInside } = readerOf(eventLog);
  const turns = turnsOf(eventLog, chosen, story).filter(
    (event) => bounds.hasLane(event) && !bounds.isEarlier(event),
  );
  // A set visits what is added to it on the way.
  const effects = new Set([...turns, ...story.marks.map(({ lead }) => lead)]);
  const causes = new Set(turns);
  for (const effect of effects) {
    if (bounds.isEarlier(effect)) continue;
    const first = seesInside ? stepOf(eventLog, effect)[0]! : effect;
    const send = sendOf(eventLog, first);
    // A message that only leaves in the same step is not a cause.
    if (send === undefined) causes.add(first.type === "send" && isReply(effect) ? effect : first);
    else if (bounds.hasLane(send)) {
      causes.add(first).add(send);
      effects.add(send);
      if (!seesInside) continue;
      for (const answer of earlierAnswers(eventLog, first))
        if (bounds.hasLane(sendOf(eventLog, answer)!)) effects.add(answer);
    }
  }
  return {
    ...chosen,
    events: [...new Set([...chosen.events, ...causes])].sort(timeOrder),
    kept: new Set([...causes].map(({ id }) => id)),
    hides: (event) => !causes.has(event) && chosen.hides?.(event) === true,
  };
}

/** The arrivals of the like answers that other nodes gave before this one, to questions of the same step. */
export function earlierAnswers(eventLog: EventLog, arrival: RecordedEvent): RecordedEvent[] {
  const question = sendOf(eventLog, stepOf(eventLog, sendOf(eventLog, arrival)!)[0]!);
  if (question?.node !== arrival.node) return [];
  const arrivalsFrom = (event: RecordedEvent, name: string) =>
    stepOf(eventLog, event)
      .filter((send) => send.type === "send" && send.name === name && send.peer !== send.node)
      .flatMap(({ message }) => eventLog.receives(message!));
  // Except in Raft, a reply says whose answers have counted.
  const { answered } = detailOf(stepOf(eventLog, arrival).find(isReply), "reply");
  return arrivalsFrom(question, question.name)
    .flatMap((asked) => arrivalsFrom(asked, arrival.name))
    .filter((answer) => answer.node === arrival.node && timeOrder(answer, arrival) < 0)
    .filter((answer) => answer.op === "consensus" || (answered?.includes(answer.peer!) ?? true));
}

/** The events at which a lane changes its value, its label or its role, or begins again after a crash. */
function turnsOf(eventLog: EventLog, chosen: Chosen, story: Story): RecordedEvent[] {
  const ofValues = [...laneValuesOf(eventLog, chosen).changes.values()].flatMap((changes) =>
    changes
      .filter(({ values }, index) => idsOf(values) !== idsOf(changes[index - 1]?.values ?? []))
      .map(({ event }) => event)
      // What a start has found on the disk is drawn from that start on.
      .filter((event) => !(event.name === "recovered" && listsAllKeys(event))),
  );
  const starts = story.faults.flatMap((fault) => {
    if (fault.kind !== "down" || fault.to === null) return [];
    return eventLog.lane(fault.node).find((event) => isLocal(event, "start") && event.id > fault.event) ?? [];
  });
  // The lane of a real server also changes at events of the lab, which are drawn as faults.
  return [...ofValues, ...story.roles.flatMap(({ turns }) => turns), ...starts].filter(
    (event) => eventLog.event(event.id) === event,
  );
}
