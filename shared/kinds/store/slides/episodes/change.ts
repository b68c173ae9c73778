/** The ring of a join or leave for an export. It shows the outcome: the state before the next change begins. */
import { describeMoment } from "../../../../explain/episodes/account.ts";
import type { TimeMs } from "../../../../ids.ts";
import type { Illustration } from "../../../../pictures/handouts/episodes/illustration.ts";
import { nodeTone } from "../../../../pictures/story/tones.ts";
import { listed } from "../../../../text/listed.ts";
import { counted, percent, truncated, withCommas } from "../../../../text/phrases.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { nodesLabel } from "../../../../trace/faults/labels.ts";
import { modelAt } from "../../../../trace/state/model.ts";
import { justBefore } from "../../../../trace/search/subject.ts";
import { changedRing } from "../../ring/change.ts";
import { ringIn } from "../../trace/owners.ts";
import { changeBehind, changesUntil, othersOf } from "../../trace/ring/changes.ts";
import { type Progress, progressOf } from "../../trace/ring/progress.ts";
import { describeChange, progressNotes } from "../../trace/ring/words.ts";
import { changeHeight, drawChange } from "./draw-change.ts";

const keysNamedMax = 8;

/** Null if the event belongs to no change. The ring is not drawn as it was before `earliest`. */
export function changeIllustration(
  eventLog: EventLog,
  event: RecordedEvent,
  earliest: TimeMs,
): Illustration | null {
  const last = modelAt(eventLog, null);
  const change = changeBehind(eventLog, last, event);
  const { n = 0, virtualNodes = 0 } = last.replication ?? {};
  if (change === undefined || virtualNodes < 1) return null;
  const next = changesUntil(eventLog, last).find(
    ({ beganAt }) => beganAt > Math.max(earliest, change.lastAt),
  );
  const model = next === undefined ? last : modelAt(eventLog, justBefore(next.beganAt));
  const others = ringIn(model, virtualNodes, othersOf(eventLog, model, change));
  const changed = changedRing({ ...change, zone: model.replication?.zones?.[change.node] }, others, n);
  if (changed === null) return null;
  const progress = progressOf(eventLog, model, change, changed);
  const share = changed.before.with(change.node).share(change.node);
  const sentences = [
    `${describeChange(changed)}: the highlighted ${percent(share)} of the ring.`,
    ...describeKeys(progress),
    ...progressNotes(progress),
    `The ring shows the state at ${describeMoment(eventLog, model.at)}.`,
  ];
  return {
    text: sentences.join(" "),
    height: changeHeight,
    draw: (builder) => drawChange(builder, changed, progress, (node) => nodeTone(node, eventLog.lanes)),
  };
}

function describeKeys({ moving: all, staying }: Progress): string[] {
  const moving = all.filter(({ arrival }) => !arrival.wasThere);
  if (moving.length === 0) return [];
  const count = `${withCommas(moving.length)} of ${counted(all.length + staying.length, "key")}`;
  const receivers = nodesLabel([...new Set(moving.map(({ arrival }) => arrival.node))]);
  const names =
    moving.length > keysNamedMax ? "" : `: ${listed(moving.map(({ key }) => truncated(key, 40)))}`;
  return [`${count} must be copied to ${receivers}${names}.`];
}
