/** What a story is asked to be about, and the events that are chosen for it. */
import type { Key, TimeMs } from "../../ids.ts";
import type { Band } from "../../trace/faults/bands.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import type { TimeSpan } from "../../trace/search/subject.ts";
import type { Trace } from "../../trace/imported/traces.ts";
import type { ValueTone } from "./tones.ts";
import type { CountedStep } from "../../trace/diagram/count.ts";
import type { Breach, EventClock, FollowedKey, Mark, ShownClocks, Waiting } from "./types.ts";

export interface Scope {
  /** The keys whose requests are drawn. The lanes show the values of the first one. */
  readonly keys: readonly Key[];
  /** Whether the strong keys of these names are meant, or the eventual ones. Without it, the requests of both are drawn. */
  readonly isStrong?: boolean | undefined;
  /** Those among `keys` whose values are shown, if not just the first. They may be strong and eventual ones. */
  readonly followed?: readonly FollowedKey[] | undefined;
  /** The story has all of this time, however much has happened in it. */
  readonly span?: TimeSpan | null;
  /** Of an imported session, only these traces are drawn. Without any, all of it is. */
  readonly traces?: readonly Trace[];
  /** Nothing after this moment is drawn. Null means the end of the session. */
  readonly until?: TimeMs | null;
  /** The moment that somebody looks at. Null means the end. */
  readonly around?: TimeMs | null;
  /** Ids of events that are drawn whatever they are about. */
  readonly also?: readonly number[];
  /** The messages that can be chosen. By default, those that the recording has at `until`. */
  readonly waiting?: readonly Waiting[];
  /** Whether suspicions are drawn. Without a key they are, unless an application has something to tell. */
  readonly beliefs?: boolean;
  /** See `Subject`. Of the suspicions, only a few about that node are drawn. */
  readonly downtime?: number | undefined;
  /** Draws all answers that make a majority of Raft, and not only the last. */
  readonly showsMajorities?: boolean;
  /** Draws each hint, and what began each election. A slide has no room for them. */
  readonly isThorough?: boolean;
  /** Draws the message that changed a suspicion, or says why the node changed it by itself. */
  readonly showsGossip?: boolean;
  /** Leaves out the rounds that an algorithm only repeats, and the like of programs. */
  readonly thinsRepeats?: boolean;
  /** Chooses from the whole session, and not only a few screens around one moment. */
  readonly isWhole?: boolean;
}

export interface BrokenProperty {
  /** From this time on it is broken. */
  readonly at: TimeMs;
  /** Nothing when the step that broke it is not drawn. `markOf`: see `Story`. */
  breachOf(markOf: ReadonlyMap<number, Mark>): Breach[];
}

export interface Chosen {
  readonly keys: readonly Key[];
  /** See `Scope`. */
  readonly isStrong?: boolean | undefined;
  readonly followed?: readonly FollowedKey[] | undefined;
  readonly isThorough?: boolean | undefined;
  readonly showsGossip?: boolean | undefined;
  readonly waiting?: readonly Waiting[] | undefined;
  readonly clocks?: ShownClocks | undefined;
  /** See counted.ts. `counted` has the counted steps of all keys, by the ids of their first events. */
  readonly eventClock?: EventClock;
  readonly counted?: ReadonlyMap<number, CountedStep>;
  /** Whether rules for messages and orders to stop are drawn. A lesson has them only to set its stage. */
  readonly showsOrders?: boolean;
  /** In the order of time. */
  readonly events: readonly RecordedEvent[];
  /** Those among them that were asked for by their ids. */
  readonly asked: ReadonlySet<number>;
  /** The ids of those that are drawn although they look like detours, because they are causes. */
  readonly kept?: ReadonlySet<number>;
  readonly bands: readonly Band[];
  readonly from: TimeMs;
  readonly to: TimeMs;
  readonly until: TimeMs | null;
  readonly hasEarlier: boolean;
  readonly hasLater: boolean;
  /** Events that are not drawn, not even as the other end of a message. */
  readonly hides?: (event: RecordedEvent) => boolean;
  /** The complete run, if it has come to rest. A message that has no end there will never arrive. */
  readonly complete?: EventLog | undefined;
  /** The ids of those that a slide hides by name. A label among them does not change its lane. */
  readonly leftOut?: ReadonlySet<number>;
  /** Each value that is written from this event on keeps a colour of its own, also when it is replaced. */
  readonly newFrom?: RecordedEvent | null;
  /** Stands for `newFrom` where a story goes on from an earlier slide, so that the values keep their colours. */
  readonly colouredFrom?: RecordedEvent | undefined;
  /** The sends that stand out. Their arrows are longer than others. */
  readonly accented?: readonly RecordedEvent[] | undefined;
  /** By the id of a timer: how many like rounds it stands for. */
  readonly repeats?: ReadonlyMap<number, number> | undefined;
  /** The broken properties that are drawn. */
  readonly violations?: readonly BrokenProperty[];
  /** Colours for the labels of an algorithm, instead of their usual ones. */
  readonly labelTones?: ReadonlyMap<string, ValueTone> | undefined;
  /** The way of the value that the lanes of programs show. */
  readonly way?: Way | undefined;
  /** True when only some of the requests of programs are told. */
  readonly isSampled?: boolean | undefined;
  /** True when a fault of real servers says how much it has held. "ended": only after its end. */
  readonly countsHeld?: boolean | "ended";
  /** True when the picture has room for longer words on its bands, as a slide has. */
  readonly isRoomy?: boolean;
  /** True when a lane changes only at an event of its own node, as in a lesson. */
  readonly turnsAtMarks?: boolean;
  /** The least length of the bar that a reply ends, on the axis. */
  readonly barRoom?: (reply: RecordedEvent) => number;
}

type KeyScope = Pick<Chosen, "keys" | "isStrong" | "followed">;

/** A story of several followed keys is the union of the stories of these scopes. */
export function scopesByKey({ keys, isStrong, followed = [] }: KeyScope): KeyScope[] {
  if (followed.length < 2) return [{ keys, isStrong }];
  const others = keys.filter((key) => !followed.some((each) => each.key === key));
  return [
    ...followed.map((each) => ({ keys: [each.key], isStrong: each.isStrong })),
    ...(others.length === 0 ? [] : [{ keys: others, isStrong }]),
  ];
}

/** Takes so many events of a list on either side of the moment that is looked at: by default, a few screens. */
export type Take = (list: readonly RecordedEvent[], most?: number) => readonly RecordedEvent[];

/** A scope, as a kind of node is asked about it. */
export interface Search extends Scope {
  readonly take: Take;
  /** The moment that is looked at. */
  readonly moment: TimeMs;
  /** The selected event first, and then the marked ones. */
  readonly pointedAt: readonly RecordedEvent[];
}

/** What a story tells besides the events of its keys. Its events may be in any order. */
export type Plot = Pick<Chosen, "events" | "violations" | "repeats" | "way" | "isSampled" | "barRoom">;

/** A message is drawn with both its ends. */
export function withOtherEnds(
  eventLog: EventLog,
  event: RecordedEvent | undefined,
): readonly RecordedEvent[] {
  if (event === undefined || event.node === labLane) return [];
  if (event.message === undefined) return [event];
  const send = eventLog.send(event.message);
  return [...(send === undefined ? [] : [send]), ...eventLog.receives(event.message)];
}

/** The messages that carried the value of a request, or else those that followed it. */
export interface Way {
  readonly request: RecordedEvent;
  /** Null unless the request adds an element to a set. */
  readonly value: string | null;
  /** Those that arrived, and those that were dropped. */
  readonly sends: readonly RecordedEvent[];
}
