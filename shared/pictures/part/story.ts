/**
 * The story of the part of a session that is exported. All diagrams are drawn from it.
 *
 * It leaves out what the window's story leaves out, but it covers the whole part. Guarantees: a message is drawn with
 * both its ends, even if only one was chosen, and each chosen event of a node is either drawn or counted in `leftOut`.
 */
import type { SessionPart } from "../../contract/transfer.ts";
import type { Key, TimeMs } from "../../ids.ts";
import { recordedWaiting } from "../story/by-hand.ts";
import { choose } from "../story/choose.ts";
import { type Chosen, withOtherEnds } from "../story/chosen.ts";
import { type Shortener, shortenerOf } from "../story/labels.ts";
import type { NodeStep } from "../story/marks.ts";
import { storyOf } from "../story/story.ts";
import type { Meaning, Story } from "../story/types.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { type EventLog, timeOrder } from "../../trace/event-log.ts";
import { outlineOf } from "../../trace/outline/outline.ts";
import { isReply, requestOf } from "../../trace/clients/requests.ts";
import { cutSentence, leftOutSentences } from "./left-out.ts";
import { conditionRemarks, conditionsIn } from "../../trace/conditions.ts";

export interface StorySource {
  /** It must have all events of the session: see `needsOrder` of `choosePart`. */
  readonly eventLog: EventLog;
  /** Which events are wanted. */
  readonly isWanted: (event: RecordedEvent) => boolean;
  /** The conditions by which they were chosen. */
  readonly part?: SessionPart;
  /** An episode brings its own story (episode.ts). */
  readonly tell?: (wish: StoryWish) => PartStory;
}

export interface StoryWish {
  /** The story ends early if it is about more events than this. A mark stands for about two. */
  readonly eventsMax: number;
  /** Changes the words of a mark. */
  readonly relabel?: (meaning: Meaning, step: NodeStep, shorten: Shortener) => Meaning;
  /** Gives each value a colour of its own, and not only the newest ones. */
  readonly coloursAll?: boolean;
}

export interface PartStory {
  readonly story: Story;
  /** The keys that it is about. The lanes show the values of the first one. */
  readonly keys: readonly Key[];
  /** The same story with the values of another of its keys. An episode has its own key, and no other. */
  readonly following?: (key: Key) => Story;
  /** The time that it covers. */
  readonly from: TimeMs;
  readonly to: TimeMs;
  /** Sentences for the reader of the picture, about all that it does not show. `cut` is the last of them. */
  readonly leftOut: readonly string[];
  /** Says that the story ends early; null if it does not. The person who exports is told this too. */
  readonly cut: string | null;
  /** How many events of the story lie behind its end. */
  readonly beyond: number;
  /** The ids of the events that it is about. A mark may stand for others besides. */
  readonly drawn: ReadonlySet<number>;
  /** The lab's own events in its time, whether they were chosen or not. */
  readonly acts: readonly RecordedEvent[];
  /** True when it has all chosen events, also those that the window's story leaves out. */
  readonly isLiteral: boolean;
}

export function storyOfPart(source: StorySource, wish: StoryWish): PartStory {
  if (source.tell !== undefined) return source.tell(wish);
  const { eventsMax, relabel, coloursAll = false } = wish;
  const { eventLog, part = {} } = source;
  const { wanted, folded } = withoutDemonstrations(source);
  const { usual, events, isLiteral } = eventsToDraw(source, wanted);
  const [kept, next] = [events.slice(0, eventsMax), events[eventsMax]];
  const isOutside = (event: RecordedEvent) =>
    event.at - eventLog.first < (part.from ?? 0) ||
    event.at - eventLog.first > (part.to ?? Infinity) ||
    (next !== undefined && timeOrder(event, next) >= 0);
  const shown = [...new Set(kept.flatMap((event) => withOtherEnds(eventLog, event)))]
    .filter((event) => !isOutside(event) && event.type !== "lost")
    .sort(timeOrder);
  const first = Math.min(wanted[0]?.at ?? eventLog.first, shown[0]?.at ?? Infinity);
  const from = Math.min(isLiteral ? first : Math.max(first, usual.from), shown[0]?.at ?? Infinity);
  const to = Math.max((next === undefined ? wanted : kept).at(-1)?.at ?? first, shown.at(-1)?.at ?? first);
  const keys = keysOf(kept);
  const until = next === undefined ? (part.to === undefined ? null : eventLog.first + part.to) : to;
  const chosen: Chosen = {
    keys,
    from,
    to,
    events: shown,
    asked: new Set(isLiteral ? shown.map(({ id }) => id) : []),
    bands: usual.bands.filter((band) => band.from <= to && (band.to ?? Infinity) >= from),
    violations: (usual.violations ?? []).filter(({ at }) => from <= at && at <= to),
    until,
    waiting: recordedWaiting(eventLog, until),
    ...(usual.kept && { kept: usual.kept }),
    hasEarlier: false,
    hasLater: false,
    hides: (event) => event.node !== labLane && isOutside(event),
    countsHeld: true,
    showsGossip: true,
    ...(usual.barRoom && { barRoom: usual.barRoom }),
    newFrom: coloursAll ? (eventLog.all[0] ?? null) : null,
  };
  const { story, drawn } = storyOfChosen(eventLog, chosen, relabel);
  const missing = missingOf(story, wanted).filter((event) => !isOutside(event));
  const beyond = events.length - kept.length;
  const cut = beyond === 0 ? null : cutSentence(beyond);
  const leftOut = [
    ...leftOutSentences(eventLog, part, missing, folded),
    ...conditionRemarks(conditionsIn(eventLog, { from, to })),
    ...(cut === null ? [] : [cut]),
  ];
  const acts = eventLog.lab.filter((act) => act.at >= first && act.at <= to && !isOutside(act));
  const following = (key: Key) =>
    storyOfChosen(eventLog, { ...chosen, keys: [...new Set([key, ...keys])] }, relabel).story;
  return { story, keys, following, from, to, leftOut, cut, beyond, drawn, acts, isLiteral };
}

/**
 * The wanted events in the order of time, without those of the keys that only the lab's demonstrations have used.
 * These stay if they were picked, or if the part has no other key. `folded` counts the events that go.
 */
function withoutDemonstrations({ eventLog, isWanted, part = {} }: StorySource) {
  const all = eventLog.all.filter(isWanted).sort(timeOrder);
  const { rows } = outlineOf(eventLog);
  const keys = new Set(
    rows
      .flatMap((row) => (row.kind === "demonstration" ? (row.rows ?? []) : []))
      .map(({ subject }) => subject.key),
  );
  for (const { kind, subject } of rows) if (kind === "request") keys.delete(subject.key);
  const others = all.filter(({ key }) => key === undefined || !keys.has(key));
  const wanted = picksEvents(part) || keysOf(others).length === 0 ? all : others;
  return { wanted, folded: all.length - wanted.length };
}

const picksEvents = ({ events, filter = "" }: SessionPart): boolean => events !== undefined || filter !== "";

export function storyOfChosen(
  eventLog: EventLog,
  chosen: Chosen,
  relabel: StoryWish["relabel"],
): Pick<PartStory, "story" | "drawn"> {
  const drawn = new Set<number>();
  const story = storyOf(eventLog, { ...chosen, clocks: "versions" }, (meaning, step) => {
    for (const { id } of step.chosen) drawn.add(id);
    return relabel?.(meaning, step, shortenerOf(eventLog)) ?? meaning;
  });
  return { story, drawn };
}

export const keysOf = (events: readonly RecordedEvent[]): Key[] => [
  ...new Set(events.flatMap(({ key }) => key ?? [])),
];

/**
 * The wanted events that a story tells, in the order of time. If it would tell none of them, as with a filter for
 * gossip, they are taken literally.
 */
function eventsToDraw(source: StorySource, wanted: readonly RecordedEvent[]) {
  const { eventLog, part = {} } = source;
  const ofNodes = wanted.filter(({ node }) => node !== labLane);
  const usual = choose(eventLog, {
    keys: keysOf(ofNodes),
    isWhole: true,
    showsMajorities: true,
    showsGossip: true,
  });
  const shown = new Set(usual.events);
  const own = ofNodes.filter((event) => shown.has(event));
  const isPicked = picksEvents(part);
  const isLiteral = own.length === 0 || (isPicked && !own.some(isAboutData));
  const events = isLiteral ? ofNodes.map((event) => sendIfLost(eventLog, event)) : own;
  const takesRaft = !isPicked && part.node === undefined && (part.key ?? part.request) !== undefined;
  // A node would seem dead without its restart. Faults are shown for all wanted events, and for both ends of a message.
  const times = [...wanted, ...events.flatMap((event) => withOtherEnds(eventLog, event))].map(({ at }) => at);
  const [from, to] = [
    times.reduce((a, b) => Math.min(a, b), Infinity),
    times.reduce((a, b) => Math.max(a, b), -Infinity),
  ];
  const starts = usual.events.filter(({ name, at }) => name === "start" && from <= at && at <= to);
  const context = [...contextOf(events, usual.events, takesRaft), ...starts];
  return { usual, events: [...new Set([...events, ...context])].sort(timeOrder), isLiteral };
}

const isAboutData = ({ op, name }: RecordedEvent): boolean =>
  op !== "membership" && op !== "consensus" && name !== "start";

const sendIfLost = (eventLog: EventLog, event: RecordedEvent): RecordedEvent =>
  (event.type === "lost" && event.message !== undefined && eventLog.send(event.message)) || event;

/**
 * Events without which the chosen ones would mislead. A request would seem unanswered without its reply.
 * Raft's events name neither key nor request, but a strong key is written by them.
 */
function contextOf(events: readonly RecordedEvent[], all: readonly RecordedEvent[], takesRaft: boolean) {
  const requests = new Set(events.map(requestOf).filter((request) => request !== undefined));
  const [from, to] = [events[0]?.at ?? Infinity, events.at(-1)?.at ?? -Infinity];
  return all.filter((event) => {
    const isOfRaft = takesRaft && event.op === "consensus";
    const request = requestOf(event);
    if (request !== undefined) return requests.has(request) && (isReply(event) || isOfRaft);
    return isOfRaft && event.at >= from && event.at <= to;
  });
}

/** A mark stands for all events of its step, but a message counts as drawn only with an arrow or a stub. */
function missingOf(story: Story, wanted: readonly RecordedEvent[]): RecordedEvent[] {
  const ends = [
    ...story.arrows.map(({ to }) => to.events[0]!),
    ...story.stubs.flatMap(({ events }) => events),
  ];
  const messages = new Set(ends.map(({ message }) => message));
  const isMissing = ({ id, type, peer, message }: RecordedEvent) =>
    type === "lost" || (type === "send" && peer !== undefined)
      ? !messages.has(message)
      : !story.markOf.has(id);
  return wanted.filter((event) => event.node !== labLane && isMissing(event));
}
