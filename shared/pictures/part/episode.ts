/** The story of an episode: that of its row in the window, from its first cause to its last effect. */
import { type Account, accountOf } from "../../explain/episodes/account.ts";
import type { Episode } from "../../explain/episodes/episodes.ts";
import { eventsIn, type Inquiry } from "../../explain/explanation.ts";
import type { Key, NodeId, TimeMs } from "../../ids.ts";
import { listed } from "../../text/listed.ts";
import { texts } from "../../events/detail.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { type EventLog, naturalOrder, timeOrder } from "../../trace/event-log.ts";
import { subjectOfEvent } from "../../trace/clients/latest-request.ts";
import { isReply, isRequest, requestOf } from "../../trace/clients/requests.ts";
import type { Subject, TimeSpan } from "../../trace/search/subject.ts";
import { eventsOfRequest } from "../../trace/search/subjects.ts";
import { traceAround } from "../../trace/imported/traces.ts";
import { fieldOf, isLab } from "../../events/typed.ts";
import { choose } from "../story/choose.ts";
import { type Chosen, type Scope, withOtherEnds } from "../story/chosen.ts";
import { withFollowed } from "../story/followed.ts";
import { withGossip } from "../story/gossip.ts";
import { busyNodes } from "../story/picture/rows.ts";
import { scopeOf, shownRow } from "../story/scope.ts";
import type { Story } from "../story/types.ts";
import { episodeKeys } from "./episode-keys.ts";
import { leftOutSentences } from "./left-out.ts";
import { keysOf, type StorySource, storyOfChosen } from "./story.ts";
import { counted } from "../../text/phrases.ts";

/** Of a long proof, the diagram has the end. */
const namedMax = 60;
/** A sequence diagram of so many events is about two screens high. */
const usualEventsMax = 120;
const idleNamedMax = 4;

/**
 * All that the window draws in the episode's time, and the events of nodes that its account names. The user's other keys
 * are drawn only if all of it then has at most `eventsMax` events, and never beside a conflict.
 */
function chooseFor(eventLog: EventLog, example: Episode["example"], { steps }: Account, eventsMax: number) {
  // The account of a kill or a restart names all peers and keys, and its picture only a few.
  const told = example.subject.downtime === undefined ? eventsIn(steps) : [];
  const named = [...new Set([...example.events, ...told])]
    .flatMap((id) => eventLog.event(id) ?? [])
    .filter(({ node }) => node !== labLane)
    .sort(timeOrder)
    .slice(-namedMax);
  const isProof = example.kind === "violation" && named.length > 1;
  const keyed = isProof ? named.findLast(({ key }) => key !== undefined) : undefined;
  const subject = keyed === undefined ? subjectOf(eventLog, example, named) : subjectOfEvent(eventLog, keyed);
  const trace = named[0] && traceAround(eventLog, named[0]);
  const own = isProof ? [] : timesOf(eventLog, example);
  const requestEnds = named
    .flatMap((event) => eventsOfItsRequest(eventLog, event))
    .filter((event) => isRequest(event) || isReply(event));
  const ends = trace === undefined ? [] : [trace.events[0]!, trace.events.at(-1)!];
  const times = [...own, ...[...named, ...requestEnds, ...ends].map(({ at }) => at)];
  const span = { from: Math.min(...times), to: Math.max(...times) };
  const scope: Scope = {
    ...scopeOf(eventLog, { ...subject, span }),
    traces: trace === undefined ? [] : [trace],
    until: span.to,
    around: Math.max(example.at, ...[...named, ...requestEnds].map(({ at }) => at)),
    also: named.map(({ id }) => id),
  };
  const followed = example.kind === "conflict" ? [] : episodeKeys(eventLog, subject, span);
  const several = followed.length === 0 ? null : chosenIn(eventLog, withFollowed(scope, followed), span);
  const fits = several !== null && several.events.length <= eventsMax;
  return { named, whole: fits ? several : chosenIn(eventLog, scope, span) };
}

function chosenIn(eventLog: EventLog, scope: Scope, span: TimeSpan): Chosen {
  const all = choose(eventLog, scope);
  // A copy that arrives in this time would come from nowhere without its send.
  const sends = all.events
    .filter(
      ({ at, type, key }) =>
        at >= span.from && type === "receive" && key !== undefined && all.keys.includes(key),
    )
    .flatMap(({ message }) => eventLog.send(message!) ?? []);
  const { from } = withGossip(eventLog, all.events, Math.min(span.from, ...sends.map(({ at }) => at)));
  return { ...all, from, events: all.events.filter(({ at }) => at >= from) };
}

/** A wipe has no key of its own, so its diagram follows the first one that its account names. */
function subjectOf(
  eventLog: EventLog,
  { kind, events, subject }: Episode["example"],
  named: readonly RecordedEvent[],
): Subject {
  if (kind !== "fault" || eventLog.event(events[0]!)?.name !== "wipe") return subject;
  const keys = named.flatMap(
    (event) => event.key ?? (texts(fieldOf(event, "keys")) as Key[]).toSorted(naturalOrder),
  );
  return { ...subject, key: keys[0] ?? null };
}

/** A removal is the end of its story. What follows is about other nodes. */
function timesOf(eventLog: EventLog, { at, events, subject: { span } }: Episode["example"]): TimeMs[] {
  const event = eventLog.event(events[0] ?? 0);
  return [span!.from, event !== undefined && isLab(event, "node-removed") ? at : span!.to];
}

function eventsOfItsRequest(eventLog: EventLog, event: RecordedEvent): readonly RecordedEvent[] {
  const request = requestOf(event);
  return request === undefined ? [] : eventsOfRequest(eventLog, request);
}

/**
 * Of too many events, those of the named requests stay, or else only the named ones. A request keeps its answer, and a
 * node its restart. Where hardly any is named, those nearest to the episode's moment stay.
 */
function thinned(
  eventLog: EventLog,
  events: Chosen["events"],
  named: Chosen["events"],
  example: Episode["example"],
  most: number,
) {
  if (events.length <= most) return events;
  const distanceOf = (event: RecordedEvent) =>
    example.events.includes(event.id) ? -1 : Math.abs(event.at - example.at);
  const core = (named.length > 1 ? named : events)
    .toSorted((a, b) => distanceOf(a) - distanceOf(b))
    .slice(0, most);
  const ends = new Set(core.flatMap((event) => withOtherEnds(eventLog, event)));
  const requests = new Set(core.map(requestOf).filter((request) => request !== undefined));
  const isNeeded = (event: RecordedEvent) => ends.has(event) || event.name === "start";
  const wide = events.filter((event) => isNeeded(event) || requests.has(requestOf(event)!));
  if (wide.length <= most) return wide;
  return wide.filter((event) => isNeeded(event) || isRequest(event) || isReply(event));
}

/** What a diagram of the episode is made from. It has about `eventsMax` events at most, and says how many it lacks. */
export function episodeSource(
  inquiry: Inquiry,
  episode: Episode,
  eventsMax = usualEventsMax,
  account = accountOf(inquiry, episode),
): StorySource {
  const { eventLog } = inquiry;
  const example = shownRow(eventLog, episode.example);
  const { named, whole } = chooseFor(eventLog, example, account, eventsMax);
  const { from, to } = whole;
  const few = thinned(eventLog, whole.events, named, example, eventsMax);
  const kept = new Set([...few, ...withGossip(eventLog, few, from).gossip]);
  const events = whole.events.filter((event) => kept.has(event));
  const dropped = whole.events.length - events.length;
  const chosen: Chosen = {
    ...whole,
    events,
    bands: whole.bands.filter((band) => (band.to ?? Infinity) >= from),
    hides: ({ node, at }) => node !== labLane && at < from,
    hasEarlier: false,
    hasLater: false,
    // The first write gets a colour too.
    newFrom: events[0] ? { ...events[0], id: Math.min(...events.map(({ id }) => id)) - 1 } : null,
  };
  const leftOut = [
    ...(whole.keys.length === 0
      ? []
      : [`The diagram follows the ${whole.keys.length === 1 ? "key" : "keys"} ${listed(whole.keys)}.`]),
    ...(dropped === 0
      ? []
      : [`Left out for lack of room: ${counted(dropped, "more event")} in this period.`]),
    ...leftOutSentences(eventLog, {}, []),
  ];
  const acts = eventLog.lab.filter(({ at }) => from <= at && at <= to);
  return {
    eventLog,
    isWanted: (event) => kept.has(event) || acts.includes(event),
    tell({ relabel }) {
      const { story, drawn } = storyOfChosen(eventLog, chosen, relabel);
      const idle = idleNodes(story);
      const names = idle.length > idleNamedMax ? `${idle.length} nodes` : listed(idle.map(story.nameOf));
      return {
        story: { ...story, order: story.order.filter((node) => !idle.includes(node)) },
        drawn,
        keys: [...new Set([...whole.keys, ...keysOf(events)])],
        from,
        to,
        leftOut: idle.length === 0 ? leftOut : [...leftOut, `Empty lanes are not drawn: ${names}.`],
        cut: null,
        beyond: 0,
        acts,
        isLiteral: false,
      };
    },
  };
}

/** The nodes whose lanes would be empty. A side of a partition is never left out whole, because the cut would go too. */
function idleNodes(story: Story): NodeId[] {
  if (story.marks.length === 0) return [];
  const busy = busyNodes(story, { from: -Infinity, to: Infinity });
  for (const { node } of story.roles) busy.add(node);
  const sides = story.faults.flatMap((fault) => (fault.kind === "partition" ? fault.groups : []));
  const alone = sides.filter((side) => !side.some((node) => busy.has(node))).flat();
  return story.order.filter((node) => !busy.has(node) && !alone.includes(node));
}
