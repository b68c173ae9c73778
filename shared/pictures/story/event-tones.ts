/** The colours that a story gives to values, by recorded event. The finer levels of the timeline draw with them. */
import type { RecordedEvent } from "../../events/event.ts";
import type { Key } from "../../ids.ts";
import type { ValueTone } from "./tones.ts";
import type { Story, Value } from "./types.ts";

export interface EventTones {
  readonly key: Key;
  /** By the id of an event: the value that its step writes, stores or returns. */
  readonly marks: ReadonlyMap<number, ValueTone>;
  /** By the id of a message: the value that it carries. */
  readonly messages: ReadonlyMap<string, ValueTone>;
}

export function eventTonesOf(key: Key, story: Story): EventTones {
  const [marks, messages] = [new Map<number, ValueTone>(), new Map<string, ValueTone>()];
  const carry = (event: RecordedEvent | undefined, value: Value | null): void => {
    if (event?.message !== undefined && value !== null) messages.set(event.message, value.tone);
  };
  const replies = story.bars.map(({ answered, value }) => ({ events: answered?.events ?? [], value }));
  for (const { events, value } of [...replies, ...story.marks])
    if (value !== null) for (const { id } of events) marks.set(id, value.tone);
  for (const { to, value } of story.arrows) carry(to.events[0], value);
  for (const { events, value } of story.stubs) for (const event of events) carry(event, value);
  return { key, marks, messages };
}
