/** The values of the keys that a story follows, and the key that each event is about. */
import type { RecordedEvent } from "../../events/event.ts";
import type { Key, TimeMs } from "../../ids.ts";
import { styleOf } from "../../kinds/stories.ts";
import { subjectOfEvent } from "../../trace/clients/latest-request.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { blindSpot } from "../../trace/gaps.ts";
import type { Chosen } from "./chosen.ts";
import { keyIdOf } from "./followed.ts";
import { shortenerOf } from "./labels.ts";
import { inPalette } from "./tones.ts";
import type { FollowedKey, StoryKey, Value } from "./types.ts";
import { type KeyValues, noValues, type ValueLook, type Values } from "./values.ts";

export interface StoryValues {
  /** For each key that has bands, the subject's first. */
  readonly banded: readonly KeyValues[];
  /** The versions that were written, stored and carried, of all keys together. */
  readonly all: Values;
  /** Those of the event's key, or else `all`. */
  readonly of: (event: RecordedEvent) => KeyValues;
  /** See `Story`. */
  readonly keys?: readonly StoryKey[];
  /** The key whose Raft group has its roles drawn, if it is one of several. */
  readonly strong?: KeyValues | undefined;
}

/** `newFrom` and `isStrong`: see `Chosen`. */
export const valuesOf = (
  eventLog: EventLog,
  key: Key,
  until: TimeMs | null,
  newFrom: RecordedEvent | null = null,
  isStrong?: boolean,
  look?: ValueLook,
): Values => ({
  ...styleOf(eventLog).copies(eventLog, key, until, newFrom, isStrong, look),
  shorten: shortenerOf(eventLog),
  isUnknown: ({ node, at }, since) => blindSpot(eventLog, node, since?.event.at ?? -Infinity, at) !== null,
});

const keyOf = (eventLog: EventLog, { keys }: Chosen): Key | null =>
  styleOf(eventLog).followsKeys ? (keys[0] ?? null) : null;

const lookOf =
  (palette: number, keyName?: string): ValueLook =>
  (value) => ({ ...value, tone: inPalette(palette, value.tone), ...(keyName !== undefined && { keyName }) });

/** What the bands on the lanes show, in a story that follows one key or none. */
export function laneValuesOf(eventLog: EventLog, chosen: Chosen): Values {
  const { until, colouredFrom, newFrom, isStrong, followed } = chosen;
  const [key, palette] = [keyOf(eventLog, chosen), followed?.[0]?.palette ?? 0];
  const look = palette === 0 ? undefined : lookOf(palette);
  return (
    styleOf(eventLog).values?.(eventLog, chosen) ??
    (key === null
      ? { ...noValues, shorten: shortenerOf(eventLog) }
      : valuesOf(eventLog, key, until, colouredFrom ?? newFrom, isStrong, look))
  );
}

function withNames(eventLog: EventLog, followed: readonly FollowedKey[]): StoryKey[] {
  return followed.map((each) => {
    const hasTwin = followed.some((other) => other !== each && other.key === each.key);
    const sort = hasTwin ? (each.isStrong ? "strong " : "eventual ") : "";
    return { ...each, name: sort + shortenerOf(eventLog)(each.key) };
  });
}

function together(eventLog: EventLog, each: readonly Values[]): Values {
  const first = (valueIn: (values: Values) => Value | null | undefined): Value | null =>
    each.reduce<Value | null>((found, values) => found ?? valueIn(values) ?? null, null);
  return {
    changes: new Map(),
    written: new Map(each.flatMap(({ written }) => [...written])),
    shorten: shortenerOf(eventLog),
    carried: (send) => first((values) => values.carried?.(send)),
    at: (event) => first((values) => values.at(event)),
  };
}

export function storyValuesOf(eventLog: EventLog, chosen: Chosen): StoryValues {
  const { followed = [], until, newFrom } = chosen;
  const key = keyOf(eventLog, chosen);
  if (key === null || followed.length < 2) {
    const only = { key, values: laneValuesOf(eventLog, chosen) };
    return { banded: [only], all: only.values, of: () => only };
  }
  const keys = withNames(eventLog, followed);
  const isSubject = (each: StoryKey) => Number(each.key === key && each.isStrong === chosen.isStrong);
  const parts = keys
    .toSorted((a, b) => isSubject(b) - isSubject(a))
    .map((each) => ({
      ...each,
      values: valuesOf(eventLog, each.key, until, newFrom, each.isStrong, lookOf(each.palette, each.name)),
    }));
  const byId = new Map(parts.map((part) => [keyIdOf(eventLog, part), part]));
  const all = together(
    eventLog,
    parts.map(({ values }) => values),
  );
  return {
    banded: parts.filter(({ hasBands }) => hasBands),
    all,
    of(event) {
      const { key: own, isStrong } = subjectOfEvent(eventLog, event);
      return (own && byId.get(keyIdOf(eventLog, { key: own, isStrong }))) || { key, values: all };
    },
    keys,
    strong: parts.find(({ values }) => values.isStrong === true),
  };
}
