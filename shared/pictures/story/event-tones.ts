/** The colours and bands of a story's values, by recorded event and by time. The finer levels of the timeline draw them. */
import type { RecordedEvent } from "../../events/event.ts";
import type { Key, NodeId, TimeMs } from "../../ids.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { timeAt } from "./axis.ts";
import { choose } from "./choose.ts";
import type { Scope } from "./chosen.ts";
import { storyOf } from "./story.ts";
import type { ValueTone } from "./tones.ts";
import type { Story, Value, ValueBand } from "./types.ts";

/** What a node held of one key. `to` is null while it lasts. */
export interface TimedBand {
  readonly from: TimeMs;
  readonly to: TimeMs | null;
  readonly values: readonly Value[];
}

export interface EventTones {
  readonly keys: readonly Key[];
  /** See `keys` of a story. */
  readonly several: Story["keys"];
  /** For each node and each key, the bands in the order of time. */
  readonly bands: ReadonlyMap<NodeId, readonly (readonly TimedBand[])[]>;
  /** By the id of an event: the value that its step writes, stores or returns. */
  readonly marks: ReadonlyMap<number, ValueTone>;
  /** By the id of a message: the value that it carries. */
  readonly messages: ReadonlyMap<string, ValueTone>;
}

/** Nothing is known of the time after the story's end. */
function bandsOf({ bands, columns, hasLater, keys }: Story, until: TimeMs | null): EventTones["bands"] {
  const end = hasLater ? (columns.at(-1)?.at ?? until) : until;
  const timed = ({ from, to, since, values }: ValueBand): TimedBand => ({
    from: (from === -Infinity ? null : timeAt(columns, from)) ?? since,
    to: to === null ? end : timeAt(columns, to),
    values,
  });
  const names = keys?.map(({ name }) => name) ?? [undefined];
  return new Map(
    [...Map.groupBy(bands, ({ node }) => node)].map(([node, own]) => [
      node,
      names.map((name) => own.filter(({ values }) => values[0]!.keyName === name).map(timed)),
    ]),
  );
}

/** `until`: the moment at which the story was made to end. */
export function eventTonesOf(story: Story, until: TimeMs | null): EventTones {
  const [marks, messages] = [new Map<number, ValueTone>(), new Map<string, ValueTone>()];
  const carry = (event: RecordedEvent | undefined, value: Value | null): void => {
    if (event?.message !== undefined && value !== null) messages.set(event.message, value.tone);
  };
  const replies = story.bars.map(({ answered, value }) => ({ events: answered?.events ?? [], value }));
  for (const { events, value } of [...replies, ...story.marks])
    if (value !== null) for (const { id } of events) marks.set(id, value.tone);
  for (const { to, value } of story.arrows) carry(to.events[0], value);
  for (const { events, value } of story.stubs) for (const event of events) carry(event, value);
  const keys = story.keys?.map(({ key }) => key) ?? (story.key === null ? [] : [story.key]);
  return { keys, several: story.keys, bands: bandsOf(story, until), marks, messages };
}

/** The finer levels draw the detours too, which a story may leave out. */
export function eventTonesIn(eventLog: EventLog, scope: Scope): EventTones {
  const chosen = choose(eventLog, scope);
  const kept = new Set(chosen.events.map(({ id }) => id));
  return eventTonesOf(storyOf(eventLog, { ...chosen, kept }), chosen.until);
}
