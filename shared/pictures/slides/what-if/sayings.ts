/**
 * What remains of a lesson's `say` in a what-if. The author's words for an event stay where it is the same in both
 * runs, with the same arrival or answer. Of any other, nobody knows that they still hold. Tones go, and so do notes
 * that take nothing from the run, because they tend to speak of what follows.
 */
import type { Said } from "../../../scenario/schema/pictures/diagram.ts";
import type { Both, Side } from "../../../trace/compare/comparison.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isReply, isRequest, requestOf } from "../../../trace/requests.ts";
import { fieldOf } from "../../../trace/typed.ts";
import { withOtherEnds } from "../../story/chosen.ts";
import { stepOf } from "../../story/steps.ts";
import type { Script } from "../diagram/script.ts";
import { Run } from "../shot.ts";
import type { WhatIfRuns } from "./runs.ts";

/** What happens in the event's step, and what becomes of its message or request. Only a message's time counts. */
function courseOf(eventLog: EventLog, event: RecordedEvent): string {
  const step = event.node === labLane ? [event] : stepOf(eventLog, event);
  const requests = step.filter(isRequest).map(requestOf);
  const replies = eventLog.all.filter((each) => isReply(each) && requests.includes(requestOf(each)));
  return JSON.stringify([
    event.detail,
    step.map(({ node, type, name, peer }) => [node, type, name, peer]),
    replies.map((reply) => [fieldOf(reply, "ok"), fieldOf(reply, "values")]),
    event.message && withOtherEnds(eventLog, event).map(({ at }) => at),
  ]);
}

/** `authors`: the lesson's script for each run. */
export function sayingsOf(runs: WhatIfRuns, authors: Both<Script>): Both<Map<number, Said>> {
  const { scenario } = runs;
  const original = new Run(scenario, runs.left.eventLog);
  const changed = new Run(scenario, runs.right.eventLog);
  const kept = { left: new Map<number, Said>(), right: new Map<number, Said>() };
  for (const [label, written] of Object.entries(scenario.picture?.diagram?.say ?? {})) {
    const left = original.labelled(label);
    const right = changed.labelled(label);
    const keep = (side: Side, { id }: RecordedEvent) => {
      const { text, note, on } = authors[side].said!.get(id)!;
      if (text !== undefined) kept[side].set(id, { text, on, ...(note !== written.note && { note }) });
    };
    if (left === undefined) continue;
    if (right !== undefined && courseOf(original.eventLog, left) !== courseOf(changed.eventLog, right))
      continue;
    keep("left", left);
    if (right !== undefined) keep("right", right);
  }
  return kept;
}
