/** Puts the details of an event into the words that a lesson writes, so that its numbers come from the run. */
import { styleOf } from "../../../kinds/stories.ts";
import { candidates } from "../../../scenario/match.ts";
import { placeholders } from "../../../scenario/slide-labels.ts";
import type { Said } from "../../../scenario/schema/pictures/diagram.ts";
import { isRecord } from "../../../events/detail.ts";
import { type Json, labLane, type RecordedEvent } from "../../../events/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { detailOf } from "../../../events/typed.ts";
import { fieldText } from "../../story/states.ts";
import type { Shot } from "../shot.ts";
import type { Panel } from "../types.ts";

type Runs = Pick<Shot, "eventLog" | "whole">;

const noonMs = 12 * 3_600_000;

/** What the node's wall clock showed at an event. A clock that is right shows noon when the slides begin. */
function wallClock(event: RecordedEvent, { whole, start }: Shot): string {
  const set = whole.lab.findLast(
    (act) => detailOf(act, "clock").node === event.node && timeOrder(act, event) < 0,
  );
  const { offset = 0, drift = 0 } = detailOf(set, "clock");
  const ms = noonMs + event.at - start.at + offset + ((event.at - (set?.at ?? 0)) * drift) / 1e6;
  return [(ms / 3_600_000) % 24, (ms / 60_000) % 60, (ms / 1_000) % 60]
    .map((part) => String(Math.floor(part)).padStart(2, "0"))
    .join(":");
}

function fieldsOf(event: RecordedEvent, { eventLog, whole }: Runs): readonly (Json | undefined)[] {
  const run = eventLog.event(event.id) === undefined ? whole : eventLog;
  const isOfNode = event.node !== labLane && run.event(event.id) !== undefined;
  return (isOfNode ? styleOf(run).fieldsOf?.(run, event) : undefined) ?? [event.detail];
}

const fieldAt = (value: Json | undefined, path: readonly string[]): Json | undefined =>
  path.reduce((outer, name) => {
    if (outer === null) return null;
    if (Array.isArray(outer) && name === "length") return outer.length;
    return isRecord(outer) && Object.hasOwn(outer, name) ? outer[name] : undefined;
  }, value);

const detailAt = (event: RecordedEvent, name: string, runs: Runs): Json | undefined =>
  fieldsOf(event, runs)
    .map((fields) => fieldAt(fields, name.split(".")))
    .find((each) => each !== undefined);

/** The words for a type of message or event. A name in braces that is not one of its fields stays as it is written. */
export const filledInWords = (words: string, event: RecordedEvent, eventLog: EventLog): string =>
  words.replaceAll(/\{([\w.]+)\}/g, (all, name: string) => {
    const value = detailAt(event, name, { eventLog, whole: eventLog });
    return value === undefined ? all : fieldText(value);
  });

function detailText(event: RecordedEvent, name: string, shot: Shot): string | undefined {
  if (name === "wall") return wallClock(event, shot);
  const value = detailAt(event, name, shot);
  if (value === undefined) return undefined;
  if (value === null) return fieldText(value);
  return [value]
    .flat()
    .map((part) => (typeof part === "string" ? part : JSON.stringify(part)))
    .join(", ");
}

/** A name in braces that is not a detail of the event stays as it is written. */
export function filledIn(said: Said, event: RecordedEvent, shot: Shot): Said {
  const fill = (written: string) =>
    written.replaceAll(/\{([\w.]+)\}/g, (all, name: string) => detailText(event, name, shot) ?? all);
  return {
    ...said,
    ...(said.text !== undefined && { text: fill(said.text) }),
    ...(said.note !== undefined && { note: fill(said.note) }),
  };
}

/** The events that fit a label, from the first slide up to this one. Undefined when there is no such label. */
function countOf(name: string, { scenario, eventLog, start }: Shot): number | undefined {
  if (!Object.hasOwn(scenario.label, name)) return undefined;
  const labels = { ...scenario.label, [name]: { ...scenario.label[name]!, nth: Infinity } };
  return candidates(eventLog.all.toSorted(timeOrder), labels, name).filter(
    (event) => timeOrder(start, event) <= 0,
  ).length;
}

/**
 * In a headline or a heading, {label.detail} is a detail of a labelled event, {count.noun} a count of the figure, and
 * {count.label} the number of events that fit a label.
 */
export const filledInSentence = (sentence: string, panel: () => Panel | undefined): string =>
  sentence.replaceAll(placeholders, (all, label: string, name: string) => {
    const { figure, origin } = panel() ?? {};
    if (origin === undefined) return all;
    const event = origin.shot.labelled(label);
    if (event !== undefined) return detailText(event, name, origin.shot) ?? all;
    if (label !== "count") return all;
    const counts = figure?.counts ?? {};
    const count = Object.hasOwn(counts, name) ? counts[name] : countOf(name, origin.shot);
    return count?.toLocaleString("en-US") ?? all;
  });
