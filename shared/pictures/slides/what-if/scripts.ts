/**
 * The scripts of the two diagrams of a what-if. They keep the author's choice of events and add each
 * fault, each result that only the changed run has, and all that a sentence names. The diagram adds their causes.
 */
import type { NodeId } from "../../../ids.ts";
import { messageStyleOf } from "../../../kinds/messages.ts";
import type { Work } from "../../../work.ts";
import type { Both } from "../../../trace/compare/comparison.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isReply, isRequest, requestOf } from "../../../trace/requests.ts";
import { detailOf, fieldOf } from "../../../trace/typed.ts";
import { withOtherEnds } from "../../story/chosen.ts";
import { sendOf } from "../../story/marks.ts";
import { paletteOf } from "../../story/palette.ts";
import { stepOf } from "../../story/steps.ts";
import type { Mark, Story } from "../../story/types.ts";
import type { Script } from "../diagram/script.ts";
import { tell } from "../diagram/story.ts";
import type { Figure } from "../types.ts";
import { nameOfSend, sendNamed } from "./aims.ts";
import { authoredScripts, authorsScript, hitsIn } from "./authored.ts";
import { isFailedRequest } from "./failed-requests.ts";
import { repeatsIn } from "./repeats.ts";
import { answersTo, broadcastOf, roundsFrom } from "./rounds.ts";
import { lastSharedIn, onBoth, type WhatIfRuns } from "./runs.ts";

/** A slide has room for this many. */
const lanesMax = 7;

/** The first message, apart from gossip, that finds a crashed node dead. It shows where that node is missed. An election is drawn only if a sentence names it. */
function firstLossAfter(hit: RecordedEvent, eventLog: EventLog): RecordedEvent[] {
  const sends = eventLog.all
    .filter(({ type, id, op }) => type === "lost" && id > hit.id && op !== "membership")
    .filter((loss) => detailOf(loss, "lost").reason !== "blocked")
    .flatMap(({ message }) => eventLog.send(message!) ?? []);
  return sends
    .filter(({ peer }) => hit.node === labLane && peer === fieldOf(hit, "node"))
    .slice(0, 1)
    .filter(({ op }) => op !== "consensus");
}

export interface Scripts extends Both<Script> {
  /** The earliest event of the changed run that a what-if has hit. */
  readonly first: RecordedEvent;
  /** All events that a what-if has hit. */
  readonly hits: readonly RecordedEvent[];
  /** See `firstLossAfter`. */
  readonly losses: readonly RecordedEvent[];
  /** The number of nodes for whose lanes there is no room. */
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
  const hits = hitsIn(runs);
  const first = hits[0]!;
  const authors = onBoth((side) => authorsScript(runs, histories[side]));
  const authored = yield* authoredScripts(runs, authors, figures, named);
  yield 0;
  const { picture = { diagram: {} } } = runs.scenario;
  const losses = picture.diagram === undefined ? firstLossAfter(first, histories.right) : [];
  const wanted = [
    ...named,
    ...losses.flatMap((send) => broadcastOf(histories.right, send)),
    ...lostOf(tell(histories.left, authored.left), histories),
  ];
  const twins = picture.diagram === undefined ? named.flatMap((event) => twinOf(event, histories)) : [];
  const scripts = onBoth((side) => {
    const eventLog = histories[side];
    const script =
      side === "left"
        ? withDrawn(authored.left, twins, eventLog)
        : withNamed(authored.right, wanted, eventLog);
    if (picture.diagram === undefined) return withRounds(script, eventLog);
    return side === "left" ? script : withElections(script, eventLog, lastSharedIn(runs));
  });
  const stories = onBoth((side) => tell(histories[side], scripts[side]));
  const aimed = hits.flatMap((event) => [fieldOf(event, "node") ?? event.node, event.peer ?? []].flat());
  const { lanes, undrawn } = lanesOf(
    stories,
    authors.left,
    aimed as NodeId[],
    runs.right.record.nodes.length,
  );
  const strays = [...strayAcksIn(stories), ...loneLossesIn(stories.right, histories.right)].filter(
    (send) => ![...wanted, ...hits, ...drawnIn(stories.left)].includes(send),
  );
  const { left, right } = matched(runs, scripts, stories, strays);
  const repeats = repeatsIn(stories.right, hits.at(-1)!, named);
  const reads = picture.diagram === undefined ? waitingReadsIn(stories.right) : [];
  const idle = [...idleIn(stories.right), ...reads].filter(
    (event) => event.id > lastSharedIn(runs) && !wanted.includes(event) && !hits.includes(event),
  );
  const unrelated = histories.right.lab
    .filter((act) => isFailedRequest(act) && !named.includes(act) && fieldOf(act, "key") !== undefined)
    .filter(
      (act) => picture.diagram === undefined || !right.keys!.some((key) => key === fieldOf(act, "key")),
    );
  return {
    left: { ...left, lanes },
    right: {
      ...right,
      lanes,
      cited: named,
      hidden: [...right.hidden!, ...repeats, ...idle, ...strays, ...unrelated],
    },
    repeats,
    hits,
    losses,
    first,
    undrawn,
  };
}

/** Gives both diagrams the same beginning, roles and colours. `strays`: sends that neither draws. */
function matched(
  runs: WhatIfRuns,
  scripts: Both<Script>,
  stories: Both<Story>,
  strays: readonly RecordedEvent[],
): Both<Script> {
  // An early event may be drawn as the cause of a later one. The other run must have it too, or the two would not line up.
  const labels = scripts.right.also!.filter(
    (event) => event.name === "label" && !scripts.right.hidden!.includes(event),
  );
  const common = [...Object.values(stories).flatMap(drawnIn), ...labels].filter(
    (event) => event.id <= lastSharedIn(runs) && !strays.includes(event),
  );
  // A lesson that leaves out the leader needs it only when another one takes over.
  const hasRoles =
    runs.scenario.picture?.diagram?.roles !== false || stories.right.roles.length > stories.left.roles.length;
  const palette = paletteOf(stories.left, stories.right);
  return onBoth((side) => ({ ...withDrawn(scripts[side], common, runs[side].eventLog), hasRoles, palette }));
}

/** The lost messages of broadcasts whose arrivals are not drawn. Alone, they would seem to be all that is sent. */
function loneLossesIn({ arrows, stubs }: Story, eventLog: EventLog): RecordedEvent[] {
  const drawn = new Set(arrows.map(({ to }) => to.events[0]!.message));
  return stubs
    .flatMap(({ from, events }) => sendsIn(from, events))
    .filter((send) => {
      const arriving = broadcastOf(eventLog, send).filter(
        ({ node, peer, message }) => node !== peer && eventLog.receives(message!).length > 0,
      );
      return arriving.length > 0 && !arriving.some(({ message }) => drawn.has(message));
    });
}

/** The lost acknowledgements of a type that neither run draws when it arrives. The change would seem to cause them. */
function strayAcksIn({ left, right }: Both<Story>): RecordedEvent[] {
  const drawn = new Set(
    [...drawnIn(left), ...right.arrows.map(({ to }) => to.events[0]!)].map(({ name }) => name),
  );
  return right.stubs
    .flatMap(({ from, events }) => sendsIn(from, events))
    .filter(({ name }) => name.endsWith("_ACK") && !drawn.has(name));
}

/** An election that the author has not seen is drawn whole. A late request for a vote has its answer. */
function withElections(script: Script, eventLog: EventLog, lastShared: number): Script {
  const timeouts = drawnIn(tell(eventLog, script)).filter(
    ({ type, op, id }) => type === "local" && op === "consensus" && id > lastShared,
  );
  const answers = script
    .accented!.flatMap((hit) => (hit.type === "send" ? answersTo(eventLog, hit) : []))
    .filter((answer) => messageStyleOf(answer).isVote === true);
  return withDrawn(script, [...roundsFrom(eventLog, timeouts), ...answers], eventLog);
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

/** What the same message leads to in the lesson's run. If only the changed run drew it, the change would seem to cause it. */
function twinOf(event: RecordedEvent, { left, right }: Both<EventLog>): RecordedEvent[] {
  const send =
    event.type === "local" && event.node !== labLane ? sendOf(right, stepOf(right, event)[0]!) : undefined;
  const same = send && sendNamed(left, nameOfSend(right, send));
  const arrival = same && left.receives(same.message!)[0];
  return arrival === undefined ? [] : stepOf(left, arrival).filter(({ name }) => name === event.name);
}

/** A named step shows the state that it leads to, unless cards do that. A named timeout shows the round that it begins. */
function withNamed(script: Script, named: readonly RecordedEvent[], eventLog: EventLog): Script {
  const steps = named.filter(({ node }) => node !== labLane).map((event) => stepOf(eventLog, event));
  // The lesson's words for an output say that already.
  const isWorded = (step: readonly RecordedEvent[]) =>
    Boolean(script.words?.["output"]) && step.some(({ name }) => name === "output");
  const changes = steps.filter(
    (step) => !isWorded(step) && step.some((event) => event.type === "local" && named.includes(event)),
  );
  const labels = script.states === undefined ? changes.flat().filter(({ name }) => name === "label") : [];
  const timeouts = steps
    .map(([cause]) => cause!)
    .filter((cause) => cause.type === "local" && !isRequest(cause));
  return withDrawn(script, [...named, ...labels, ...roundsFrom(eventLog, timeouts)], eventLog);
}

/** Where no author has chosen the events, each drawn question and request gets its answers, and each broadcast is whole. */
function withRounds(script: Script, eventLog: EventLog): Script {
  const story = tell(eventLog, script);
  const { marks } = story;
  const requests = marks.flatMap(({ events }) => events.filter(isRequest)).map(requestOf);
  const replies = eventLog.all.filter((event) => isReply(event) && requests.includes(requestOf(event)));
  const rounds = roundsFrom(
    eventLog,
    marks.map(({ lead }) => lead),
  );
  const broadcasts = [...script.accented!, ...drawnIn(story)]
    .filter(({ type }) => type === "send")
    .filter(({ op }) => op !== "membership")
    .flatMap((send) => broadcastOf(eventLog, send));
  return withDrawn(script, [...rounds, ...replies, ...broadcasts], eventLog);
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

/** The reads that send nothing at first, as during an election. They have no part in what is drawn around them. */
const waitingReadsIn = ({ marks }: Story): RecordedEvent[] =>
  marks
    .filter(
      ({ kind, events }) =>
        kind === "read" && !events.some((event) => event.type === "send" || isReply(event)),
    )
    .flatMap(({ events }) => events);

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

/** The same lanes in both runs: the author's, and those on which anything is drawn. `count`: of all nodes. */
function lanesOf({ left, right }: Both<Story>, { lanes }: Script, aimed: readonly NodeId[], count: number) {
  const own = lanes?.flatMap(({ nodes }) => nodes) ?? [];
  const order = [...new Set([...own, ...left.order, ...right.order])];
  const busy = [...right.marks, ...left.marks].map(({ node }) => node);
  const idle = lanes === undefined && order.length <= lanesMax ? order : own;
  const wanted = [...new Set([...aimed, ...busy, ...idle])];
  const drawn = order.filter((node) => wanted.slice(0, lanesMax).includes(node));
  return {
    lanes: drawn.map((node) => ({ name: node, nodes: [node] })),
    undrawn: (count > lanesMax ? count : wanted.length) - drawn.length,
  };
}
