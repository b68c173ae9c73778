/** Puts the details of an event into the words that a lesson writes beside it, so that figures come from the run. */
import type { Said } from "../../../scenario/schema/pictures/diagram.ts";
import { isRecord, number } from "../../../trace/detail.ts";
import { type Json, labLane, type RecordedEvent } from "../../../trace/event.ts";
import { timeOrder } from "../../../trace/history.ts";
import type { Shot } from "../shot.ts";
import { runsAlgorithm } from "../../../kinds/algorithm/trace/session.ts";
import { snapshotAfter } from "../../../kinds/algorithm/trace/states.ts";
import { stepOf } from "../../story/steps.ts";

const noonMs = 12 * 3_600_000;

/** What the node's wall clock showed at an event. A clock that is right shows noon when the slides begin. */
function wallClock(event: RecordedEvent, { whole, start }: Shot): string {
  const set = whole.lab.findLast(
    (act) => act.name === "clock" && act.detail?.["node"] === event.node && timeOrder(act, event) < 0,
  );
  const drift = ((event.at - (set?.at ?? 0)) * (number(set?.detail?.["drift"]) ?? 0)) / 1e6;
  const ms = noonMs + event.at - start.at + (number(set?.detail?.["offset"]) ?? 0) + drift;
  return [(ms / 3_600_000) % 24, (ms / 60_000) % 60, (ms / 1_000) % 60]
    .map((part) => String(Math.floor(part)).padStart(2, "0"))
    .join(":");
}

/** An event of an algorithm also has the fields of its step: the body that began it, then the node's state and disk. */
function fieldsOf(event: RecordedEvent, { history, whole }: Shot): readonly (Json | undefined)[] {
  const run = history.event(event.id) === undefined ? whole : history;
  if (!runsAlgorithm(run) || event.node === labLane || run.event(event.id) === undefined)
    return [event.detail];
  if (event.type === "lost") return [run.send(event.message!)?.detail, event.detail];
  const step = stepOf(run, event);
  const { state, disk } = snapshotAfter(run, step.at(-1)!) ?? {};
  return [event.detail, step[0]!.detail, state, disk];
}

const fieldAt = (value: Json | undefined, path: readonly string[]): Json | undefined =>
  path.reduce(
    (outer, name) => (isRecord(outer) && Object.hasOwn(outer, name) ? outer[name] : undefined),
    value,
  );

/** A name in braces that is not a detail of the event stays as it is written. */
export function filledIn(said: Said, event: RecordedEvent, shot: Shot): Said {
  const fill = (text: string) =>
    text.replaceAll(/\{([\w.]+)\}/g, (written, name: string) => {
      if (name === "wall") return wallClock(event, shot);
      const value = fieldsOf(event, shot)
        .map((fields) => fieldAt(fields, name.split(".")))
        .find((each) => each !== undefined);
      if (value === undefined) return written;
      return [value]
        .flat()
        .map((part) => (typeof part === "string" ? part : JSON.stringify(part)))
        .join(", ");
    });
  return {
    ...said,
    ...(said.text !== undefined && { text: fill(said.text) }),
    ...(said.note !== undefined && { note: fill(said.note) }),
  };
}
