/**
 * The scripts of the two diagrams of a what-if. They keep the author's choice of events and add each
 * fault, each result that only the changed run has, and all that a sentence names. The diagram adds their causes.
 */
import { withoutAbsent } from "../../../fields.ts";
import type { NodeId } from "../../../ids.ts";
import { messageStyleOf } from "../../../kinds/messages.ts";
import { formatDuration } from "../../../scenario/phrases.ts";
import type { Said } from "../../../scenario/schema/pictures/diagram.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import type { Work } from "../../../work.ts";
import { type Both, compareRuns, type Side } from "../../../trace/compare/comparison.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { isReply, isRequest, requestOf } from "../../../trace/requests.ts";
import { detailOf, fieldOf, isLocal } from "../../../trace/typed.ts";
import { choose } from "../../story/choose.ts";
import { withOtherEnds } from "../../story/chosen.ts";
import { paletteOf } from "../../story/palette.ts";
import { stepOf } from "../../story/steps.ts";
import type { Mark, Story } from "../../story/types.ts";
import { scriptOf } from "../diagram/figure.ts";
import type { Script } from "../diagram/script.ts";
import { tell } from "../diagram/story.ts";
import { Run } from "../shot.ts";
import type { Figure } from "../types.ts";
import { hitBy, nameOfSend, sendNamed } from "./aims.ts";
import { repeatsIn } from "./repeats.ts";
import { questionOf, roundsFrom } from "./rounds.ts";
import type { WhatIfRuns } from "./runs.ts";
import { sayingsOf } from "./sayings.ts";

/** A slide has room for this many. */
const lanesMax = 7;

export const onBoth = <Value>(make: (side: Side) => Value): Both<Value> => ({
  left: make("left"),
  right: make("right"),
});

/** Without claims about the order of events, which another run may not have. */
function authorsScript({ scenario }: WhatIfRuns, eventLog: EventLog): Script {
  const run = new Run(scenario, eventLog);
  const { keys, lanes, from, hide, also, only, say, colours, clocks, states, clients } =
    scenario.picture?.diagram ?? {};
  const labelled = (name: string) => run.labelled(name);
  const shot = { scenario, eventLog, whole: eventLog, start: run.start, look: [], labelled };
  return scriptOf(
    withoutAbsent({ keys, lanes, from, hide, also, only, say, colours, clocks, states, clients }),
    shot,
  );
}

function wordsFor(whatIf: WhatIf): Said {
  if ("crash" in whatIf) return { text: "crashes" };
  const text = "drop" in whatIf ? "lost" : `${formatDuration(whatIf.delay.by)} late`;
  return { text, on: "message", tone: "bad" };
}

/** A lesson slows its links down so that its messages come one by one. That is not a fault. */
const setsPace = (act: RecordedEvent): boolean =>
  act.name === "link" &&
  Object.keys(detailOf(act, "link").settings ?? {}).every((name) => name === "latency");

const isResult = (event: RecordedEvent): boolean =>
  isRequest(event) || isReply(event) || isLocal(event, "output");

/** What a figure tells of the nodes that crash or miss a message. */
function milestonesOf({ milestones }: Figure, hits: readonly RecordedEvent[]): [number, Said][] {
  return [...(milestones ?? [])]
    .filter(([{ node }]) => hits.some((hit) => (hit.peer ?? fieldOf(hit, "node")) === node))
    .map(([{ id }, text]) => [id, { text }]);
}

const isLabel = ({ name }: RecordedEvent): boolean => name === "label";
const patternOf = (event: RecordedEvent): string =>
  `${event.node} ${JSON.stringify(fieldOf(event, "text") ?? "").replaceAll(/\d+/g, "#")}`;

/** A lesson that hides the label "promised 3" would hide "promised 6" too, if its own run had it. */
function labelsLike(hidden: readonly RecordedEvent[], eventLog: EventLog): RecordedEvent[] {
  const patterns = new Set(hidden.filter(isLabel).map(patternOf));
  return eventLog.all.filter((event) => isLabel(event) && patterns.has(patternOf(event)));
}

/** The answers to these reads. A lesson that ends before they come has had no need to hide them. */
const answersTo = (hidden: readonly RecordedEvent[], eventLog: EventLog): RecordedEvent[] =>
  eventLog.all
    .filter((event) => event.type === "send" && messageStyleOf(event).role === "copies")
    .filter((answer) => hidden.includes(questionOf(eventLog, answer) ?? answer));

/** The first message, apart from gossip, that finds a crashed node dead. It shows where that node is missed. */
function firstLossAfter(hit: RecordedEvent, eventLog: EventLog): RecordedEvent[] {
  const sends = eventLog.all
    .filter(({ type, id, op }) => type === "lost" && id > hit.id && op !== "membership")
    .flatMap(({ message }) => eventLog.send(message!) ?? []);
  return sends.filter(({ peer }) => hit.node === labLane && peer === fieldOf(hit, "node")).slice(0, 1);
}

export interface Scripts extends Both<Script> {
  /** The earliest event of the changed run that a what-if has hit. */
  readonly first: RecordedEvent;
  /** All events that a what-if has hit. */
  readonly hits: readonly RecordedEvent[];
  /** See `firstLossAfter`. */
  readonly losses: readonly RecordedEvent[];
  /** The number of nodes that take part and have no lane. */
  readonly undrawn: number;
  /** The events of the changed run that are left out as repeats. */
  readonly repeats: readonly RecordedEvent[];
}

/** `named`: the events of the changed run that its sentences name. */
export function* scriptsOf(
  runs: WhatIfRuns,
  figures: readonly Both<Figure>[],
  named: readonly RecordedEvent[],
): Work<Scripts> {
  const histories = onBoth((side) => runs[side].eventLog);
  const { differences } = yield* compareRuns(histories, true);
  const lastShared = histories.left.all[runs.shared - 1]!.id;
  const hits = runs.whatIfs
    .flatMap((whatIf) => [hitBy(histories.right, whatIf) ?? []].flat().map((event) => ({ whatIf, event })))
    .sort((a, b) => timeOrder(a.event, b.event));
  const first = hits[0]!.event;
  const authors = onBoth((side) => authorsScript(runs, histories[side]));
  const hitEvents = hits.map(({ event }) => event);
  // A lesson without a diagram has not chosen a key. Its last request is the one that it is about.
  const { picture = { diagram: {} } } = runs.scenario;
  const lastKey = picture.diagram === undefined ? histories.left.all.findLast(isRequest)?.key : undefined;
  const ownKeys = authors.left.keys!.map((key) => lastKey ?? key);
  const keys = [...new Set([...ownKeys, ...hitEvents.flatMap(({ key }) => key ?? [])])];
  const opening = first.node === labLane ? first : stepOf(histories.right, first)[0]!;
  const { start } = new Run(runs.scenario, histories.left);
  const firsts = [opening, ...named.filter((event) => timeOrder(start, event) <= 0)];
  const from =
    [authors.left.from!, start].find((event) => firsts.every((each) => timeOrder(event, each) <= 0)) ??
    opening;
  const words = sayingsOf(runs, authors);
  yield 0;
  const authored = onBoth((side): Script => {
    const [eventLog, script] = [histories[side], authors[side]];
    const differing = new Set(
      differences.flatMap((row) => row[side] ?? []).filter(({ id }) => id > lastShared),
    );
    const aimed = side === "right" ? hitEvents : hitEvents.filter(({ id }) => id <= lastShared);
    const isAimed = (event: RecordedEvent) =>
      withOtherEnds(eventLog, event).some((end) => aimed.includes(end));
    const isNew = (event: RecordedEvent) =>
      isAimed(event) ||
      (event.node === labLane && !setsPace(event)) ||
      (side === "right" && differing.has(event) && isResult(event));
    const unsaid = [...script.said!.keys()].flatMap((id) => eventLog.event(id) ?? []);
    // Each crash is followed by gossip about it. It is drawn only where the author has asked for it.
    const gossip = eventLog.all.filter(
      (event) =>
        event.id > lastShared &&
        event.op === "membership" &&
        script.only === undefined &&
        !unsaid.includes(event),
    );
    const labels = labelsLike(script.hidden!, eventLog).filter(
      (event) => side === "right" && differing.has(event),
    );
    const sends = aimed.filter(({ node }) => node !== labLane);
    return {
      ...script,
      keys,
      from,
      colouredFrom: from,
      settled: eventLog,
      lanes: undefined,
      hidesApplied: picture.diagram === undefined,
      hidden: [...script.hidden!, ...gossip, ...labels, ...answersTo(script.hidden!, eventLog)].filter(
        (event) => !isNew(event),
      ),
      also: [...script.also!, ...unsaid.filter(({ node }) => node !== labLane), ...sends],
      only: script.only && [...script.only, ...choose(eventLog, { keys }).events.filter(isNew)],
      accented: sends,
      said: new Map([
        ...figures.flatMap((both) => milestonesOf(both[side], hitEvents)),
        ...[...words[side]].filter(([, { text, on }]) => text !== "" || on !== "message"),
        ...(side === "right" ? hits.map(({ whatIf, event }) => [event.id, wordsFor(whatIf)] as const) : []),
      ]),
    };
  });
  yield 0;
  const losses = picture.diagram === undefined ? firstLossAfter(first, histories.right) : [];
  const missed = [...losses, ...lostOf(tell(histories.left, authored.left), histories)];
  const scripts = onBoth((side) => {
    const eventLog = histories[side];
    const script =
      side === "left" ? authored.left : withNamed(authored.right, [...named, ...missed], eventLog);
    return picture.diagram === undefined ? withRounds(script, eventLog) : script;
  });
  const aimedNodes = hitEvents.flatMap((event) =>
    [fieldOf(event, "node") ?? event.node, event.peer ?? []].flat(),
  );
  const stories = onBoth((side) => tell(histories[side], scripts[side]));
  const { lanes, undrawn } = lanesOf(stories, authors.left, aimedNodes as NodeId[]);
  // An early event may be drawn as the cause of a later one. The other run must have it too, or the two would not line up.
  const common = Object.values(stories).flatMap((story) =>
    drawnIn(story).filter(({ id }) => id <= lastShared),
  );
  // A lesson that leaves out the leader needs it only when another one takes over.
  const hasRoles =
    runs.scenario.picture?.diagram?.roles !== false ||
    stories.right.roles.length !== stories.left.roles.length;
  const { left, right } = onBoth((side) => ({
    ...withDrawn(scripts[side], common, histories[side]),
    lanes,
    hasRoles,
    palette: paletteOf(stories.left, stories.right),
  }));
  const repeats = repeatsIn(stories.right, hitEvents.at(-1)!, named);
  const idle = idleIn(stories.right).filter((event) => event.id > lastShared && !named.includes(event));
  return {
    left,
    right: { ...right, hidden: [...right.hidden!, ...repeats, ...idle] },
    repeats,
    hits: hitEvents,
    losses,
    first,
    undrawn,
  };
}

/** The messages that the lesson draws, and that are lost in the changed run. They must not seem to be never sent. */
const lostOf = (lesson: Story, { left, right }: Both<EventLog>): RecordedEvent[] =>
  drawnIn(lesson)
    .filter(({ type }) => type === "send")
    .flatMap((send) => {
      const same = sendNamed(right, nameOfSend(left, send));
      return same !== undefined && stepOf(right, same)[0]!.name === stepOf(left, send)[0]!.name ? same : [];
    })
    .filter(({ message }) => right.lost(message!) !== undefined);

/** A named step shows the state that it leads to, unless cards do that. A named timeout shows the round that it begins. */
function withNamed(script: Script, named: readonly RecordedEvent[], eventLog: EventLog): Script {
  const steps = named.filter(({ node }) => node !== labLane).map((event) => stepOf(eventLog, event));
  const changes = steps.filter((step) =>
    step.some((event) => event.type === "local" && named.includes(event)),
  );
  const labels = script.states === undefined ? changes.flat().filter(isLabel) : [];
  const timeouts = steps
    .map(([cause]) => cause!)
    .filter((cause) => cause.type === "local" && !isRequest(cause));
  return withDrawn(script, [...named, ...labels, ...roundsFrom(eventLog, timeouts)], eventLog);
}

/** Where no author has chosen the events, each drawn question and request gets its answers. */
function withRounds(script: Script, eventLog: EventLog): Script {
  const { marks } = tell(eventLog, script);
  const requests = marks.flatMap(({ events }) => events.filter(isRequest)).map(requestOf);
  const replies = eventLog.all.filter((event) => isReply(event) && requests.includes(requestOf(event)));
  const rounds = roundsFrom(
    eventLog,
    marks.map(({ lead }) => lead),
  );
  return withDrawn(script, [...rounds, ...replies], eventLog);
}

/** The events of the marks that have no words, no message and no request. Such a dot tells nothing. */
function idleIn({ marks, arrows, stubs, bars }: Story): RecordedEvent[] {
  const busy = new Set([
    ...arrows.flatMap(({ from, to }) => [from, to]),
    ...stubs.map(({ from }) => from),
    ...bars.map(({ answered }) => answered),
  ]);
  return marks
    .filter((mark) => mark.kind === "step" && mark.label === null && mark.value === null && !busy.has(mark))
    .flatMap(({ events }) => events);
}

/** An event for each mark, and the sends of the messages. */
const drawnIn = ({ marks, arrows, stubs }: Story): RecordedEvent[] => [
  ...marks.flatMap(({ events }) => events.find(({ type }) => type !== "send") ?? []),
  ...arrows.flatMap(({ from, to }) => sendsIn(from, to.events.slice(0, 1))),
  ...stubs.flatMap(({ from, events }) => sendsIn(from, events)),
];

const sendsIn = ({ events }: Mark, ends: readonly RecordedEvent[]): RecordedEvent[] =>
  events.filter(({ type, message }) => type === "send" && ends.some((end) => end.message === message));

/** Adds these events, also if the author hides them. */
function withDrawn(script: Script, events: readonly RecordedEvent[], eventLog: EventLog): Script {
  const ends = new Set(events.flatMap((event) => withOtherEnds(eventLog, event)));
  const messages = new Set(events.flatMap(({ message }) => message ?? []));
  return {
    ...script,
    also: [...script.also!, ...events],
    hidden: script.hidden!.filter((event) => !ends.has(event) && !messages.has(event.message!)),
  };
}

/** The same lanes in both runs: the author's, and those on which anything is drawn. */
function lanesOf({ left, right }: Both<Story>, { lanes }: Script, aimed: readonly NodeId[]) {
  const own = lanes?.flatMap(({ nodes }) => nodes) ?? [];
  const order = [...new Set([...own, ...left.order, ...right.order])];
  const busy = [...right.marks, ...left.marks].map(({ node }) => node);
  const idle = lanes === undefined && order.length <= lanesMax ? order : own;
  const wanted = [...new Set([...aimed, ...busy, ...idle])];
  const drawn = order.filter((node) => wanted.slice(0, lanesMax).includes(node));
  return {
    lanes: drawn.map((node) => ({ name: node, nodes: [node] })),
    undrawn: wanted.length - drawn.length,
  };
}
