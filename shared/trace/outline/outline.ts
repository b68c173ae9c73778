/** The outline of the events in an event log. That of a session which is held only in part comes from its index. */
import { oncePer } from "../../memoise.ts";
import { firstOfLab } from "../cluster.ts";
import type { EventLog } from "../event-log.ts";
import { OutlineFold } from "./fold.ts";
import { Revisions } from "./revisions.ts";
import { emptyOutline, type Outline } from "./types.ts";
import type { Fact } from "../impact/figures.ts";
import type { Phase } from "../impact/phases.ts";
import type { SessionChart } from "../impact/sums.ts";

const followerOf = oncePer((eventLog: EventLog) => {
  const revisions = new Revisions();
  let fold: OutlineFold | undefined;
  let known = { size: 0, epoch: 0, earlier: 0 };
  return (): OutlineFold => {
    const { all, size, epoch, earlier } = eventLog;
    if (epoch !== known.epoch || earlier !== known.earlier) fold = undefined;
    fold?.take(all.slice(known.size));
    fold?.read();
    known = { size, epoch, earlier };
    if (fold?.isExact !== true) {
      fold = new OutlineFold(firstOfLab(eventLog) ?? all[0]!, revisions);
      fold.take(all);
    }
    return fold;
  };
});

/** Costs only what the event log has grown by. The same object while nothing in it has changed, and so is each row. */
export const outlineOf = (eventLog: EventLog): Outline =>
  eventLog.size === 0 ? emptyOutline : followerOf(eventLog)().read().outline;

export const chartOf = (eventLog: EventLog): SessionChart | null =>
  eventLog.size === 0 ? null : followerOf(eventLog)().chart();

export const phasesIn = (eventLog: EventLog): Phase[] =>
  eventLog.size === 0 ? [] : followerOf(eventLog)().phases();

/** The outcomes of its requests and its anomalies, also those that the outline does not list. */
export function factsOf(eventLog: EventLog): Fact[] {
  if (eventLog.size === 0) return [];
  const fold = followerOf(eventLog)();
  fold.read();
  return fold.facts.all;
}
