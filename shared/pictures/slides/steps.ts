/** The steps of a scenario's run, read from its recording. */
import type { Key, TimeMs } from "../../ids.ts";
import { type Show, showSchema } from "../../scenario/schema/show.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { modelAt } from "../../trace/state/model.ts";
import { detailOf } from "../../events/typed.ts";

export interface RecordedStep {
  /** The lab's event with which it began. */
  readonly event: RecordedEvent;
  /** The one with which the next step began. */
  readonly next: RecordedEvent | undefined;
  /** The view that it names, or else the one that the last step before it named. */
  readonly show: Show | null;
}

/** Empty when the session is not a run of a scenario. */
export function stepsOf({ lab }: EventLog): RecordedStep[] {
  let show: Show | null = null;
  return lab
    .filter(({ name }) => name === "step")
    .map((event, index, all) => {
      // A recording of a later version may name a view that this version does not have.
      show = showSchema.safeParse(detailOf(event, "step").show).data ?? show;
      return { event, next: all[index + 1], show };
    });
}

const keysMax = 3;

/** The keys that a moment is about: the few that clients have used last, in the order of their first use. */
export function keysAt(eventLog: EventLog, at: TimeMs): Key[] {
  const used = [...modelAt(eventLog, at).keys];
  const latest = used.toSorted(([, a], [, b]) => a.at - b.at).slice(-keysMax);
  return used.filter((each) => latest.includes(each)).map(([key]) => key);
}
