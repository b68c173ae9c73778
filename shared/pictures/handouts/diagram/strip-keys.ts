/** The key of each strip. Lanes can show the values of only one key, so in a diagram of several each strip has its own. */
import { withInnerRows } from "../../../explain/episodes/groups.ts";
import type { Key } from "../../../ids.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { outlineOf } from "../../../trace/outline/outline.ts";
import type { OutlineRow } from "../../../trace/outline/types.ts";
import { keysOf, type PartStory } from "../../part/story.ts";
import type { Story } from "../../story/types.ts";
import type { Strip } from "./strip.ts";

/** The key of a finding in the strip, or else the one that most of its steps are about. */
function keyOf(
  { story: { marks, faults } }: Strip,
  findings: readonly OutlineRow[],
  keys: readonly Key[],
): Key {
  const ids = new Set([
    ...marks.flatMap(({ events }) => events.map(({ id }) => id)),
    ...faults.flatMap(({ from, event }) => (Number.isFinite(from) ? event : [])),
  ]);
  const found = findings.filter(({ events }) => ids.has(events[0]!)).map(({ subject }) => subject.key);
  const steps = Map.groupBy(
    marks.flatMap(({ events }) => keysOf(events)),
    (key) => key,
  );
  const busiest = keys.toSorted((a, b) => (steps.get(b)?.length ?? 0) - (steps.get(a)?.length ?? 0));
  return busiest.find((key) => found.includes(key)) ?? busiest[0]!;
}

/** Gives for a strip the whole story with that strip's key on the lanes. Null if there is no choice of keys. */
export function stripStories(
  eventLog: EventLog,
  { story, keys, following }: PartStory,
  forPaper: (story: Story) => Story,
): ((strip: Strip) => Story) | null {
  if (following === undefined || story.key === null || keys.length < 2) return null;
  const findings = withInnerRows(outlineOf(eventLog).rows).filter(({ kind }) =>
    ["conflict", "stale read", "loss"].includes(kind),
  );
  const stories = new Map([[story.key, forPaper(story)]]);
  return (strip) => {
    const key = keyOf(strip, findings, keys);
    if (!stories.has(key)) stories.set(key, forPaper(following(key)));
    return stories.get(key)!;
  };
}
