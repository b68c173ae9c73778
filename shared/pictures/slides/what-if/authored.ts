/** The author's choice of events and words, carried over to both runs of a what-if, with each fault and each new result. */
import { withoutAbsent } from "../../../fields.ts";
import { messageStyleOf } from "../../../kinds/messages.ts";
import { formatDuration } from "../../../scenario/phrases.ts";
import type { Said } from "../../../scenario/schema/pictures/diagram.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import type { Work } from "../../../work.ts";
import { type Both, compareRuns, type Side } from "../../../trace/compare/comparison.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { isReply, isRequest } from "../../../trace/requests.ts";
import { detailOf, fieldOf, isLocal } from "../../../trace/typed.ts";
import { choose } from "../../story/choose.ts";
import { withOtherEnds } from "../../story/chosen.ts";
import { stepOf } from "../../story/steps.ts";
import { scriptOf } from "../diagram/figure.ts";
import type { Script } from "../diagram/script.ts";
import { Run } from "../shot.ts";
import type { Figure } from "../types.ts";
import { hitBy, nameOfSend, sendNamed } from "./aims.ts";
import { failureLabel, isFailedRequest } from "./failed-requests.ts";
import { questionOf } from "./rounds.ts";
import { lastSharedIn, onBoth, type WhatIfRuns } from "./runs.ts";
import { sayingsOf } from "./sayings.ts";

/** Without claims about the order of events, which another run may not have. */
export function authorsScript({ scenario }: WhatIfRuns, eventLog: EventLog): Script {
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

/** What a figure tells of the nodes that crash or miss a message, and of the messages to them. */
function milestonesOf(figures: Both<Figure>, side: Side, hits: readonly RecordedEvent[]): [number, Said][] {
  const isInBoth = (event: RecordedEvent) =>
    [figures.left, figures.right].every(({ milestones }) => milestones?.has(event) === true);
  return [...(figures[side].milestones ?? [])]
    .filter(([event]) => event.type !== "send" || (isInBoth(event) && !hits.includes(event)))
    .filter(([{ type, node, peer }]) =>
      hits.some((hit) => (hit.peer ?? fieldOf(hit, "node")) === (type === "send" ? peer : node)),
    )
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

/** The events that the what-ifs hit, the earliest first. */
export const hitsIn = ({ whatIfs, right }: WhatIfRuns): RecordedEvent[] =>
  whatIfs.flatMap((whatIf) => hitBy(right.eventLog, whatIf) ?? []).sort(timeOrder);

/** The keys of both diagrams, and the event with which they begin. */
function scopeOf(runs: WhatIfRuns, author: Script, named: readonly RecordedEvent[]) {
  const hits = hitsIn(runs);
  const first = hits[0]!;
  // A lesson without a diagram has not chosen a key. Its last request is the one that it is about.
  const { picture = { diagram: {} } } = runs.scenario;
  const lastKey = picture.diagram === undefined ? runs.left.eventLog.all.findLast(isRequest)?.key : undefined;
  const ownKeys = author.keys!.map((key) => lastKey ?? key);
  const keys = [...new Set([...ownKeys, ...hits.flatMap(({ key }) => key ?? [])])];
  const opening = first.node === labLane ? first : stepOf(runs.right.eventLog, first)[0]!;
  const { start } = new Run(runs.scenario, runs.left.eventLog);
  const firsts = [opening, ...named.filter((event) => timeOrder(start, event) <= 0)];
  const from =
    [author.from!, start].find((event) => firsts.every((each) => timeOrder(event, each) <= 0)) ?? opening;
  return { keys, from, hidesApplied: picture.diagram === undefined };
}

/** A further message between the two ends of a changed one. The author has not seen it, so only a sentence can ask for it. */
const isRetry = (
  { left, right }: WhatIfRuns,
  event: RecordedEvent,
  hits: readonly RecordedEvent[],
): boolean =>
  event.message !== undefined &&
  hits.some(({ node, peer }) => [node, peer].includes(event.node) && [node, peer].includes(event.peer)) &&
  sendNamed(left.eventLog, nameOfSend(right.eventLog, right.eventLog.send(event.message)!)) === undefined;

/** Which events are drawn. `differing`: those after the change that the other run does not have. */
function choiceOf(
  runs: WhatIfRuns,
  side: Side,
  script: Script,
  differing: ReadonlySet<RecordedEvent>,
): Script {
  const { eventLog } = runs[side];
  const lastShared = lastSharedIn(runs);
  const aimed = hitsIn(runs).filter(({ id }) => side === "right" || id <= lastShared);
  const isAimed = (event: RecordedEvent) => withOtherEnds(eventLog, event).some((end) => aimed.includes(end));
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
  const also = script.also!.filter((event) => side === "left" || !isRetry(runs, event, sends));
  return {
    ...script,
    hidden: [...script.hidden!, ...gossip, ...labels, ...answersTo(script.hidden!, eventLog)].filter(
      (event) => !isNew(event),
    ),
    also: [...also, ...unsaid.filter(({ node }) => node !== labLane), ...sends],
    only: script.only && [...script.only, ...choose(eventLog, { keys: script.keys! }).events.filter(isNew)],
    accented: sends,
  };
}

/** `named`: the events of the changed run that its sentences name. */
export function* authoredScripts(
  runs: WhatIfRuns,
  authors: Both<Script>,
  figures: readonly Both<Figure>[],
  named: readonly RecordedEvent[],
): Work<Both<Script>> {
  const { differences } = yield* compareRuns(
    onBoth((side) => runs[side].eventLog),
    true,
  );
  const scope = scopeOf(runs, authors.left, named);
  const words = sayingsOf(runs, authors);
  const changes = runs.whatIfs.flatMap((whatIf): [number, Said][] => {
    const hit = hitBy(runs.right.eventLog, whatIf);
    return hit === undefined ? [] : [[hit.id, wordsFor(whatIf)]];
  });
  const failures = runs.right.eventLog.lab
    .filter(isFailedRequest)
    .map((act): [number, Said] => [act.id, { text: failureLabel(act) }]);
  yield 0;
  return onBoth((side): Script => {
    const differing = differences
      .flatMap((row) => row[side] ?? [])
      .filter(({ id }) => id > lastSharedIn(runs));
    // A change of role needs its words, because no caption tells of it.
    const isTurn = (id: number) => runs[side].eventLog.event(id)?.name === "raft-role";
    // A crash shifts the ids of the events that are recorded after it, also of those that happen before it.
    const own = authors[side].from;
    const from = scope.from === authors.left.from && own?.at === scope.from.at ? own : scope.from;
    return {
      ...choiceOf(runs, side, { ...authors[side], ...scope, from, colouredFrom: from }, new Set(differing)),
      settled: runs[side].eventLog,
      lanes: undefined,
      said: new Map([
        ...figures.flatMap((both) => milestonesOf(both, side, hitsIn(runs))),
        ...[...words[side]].filter(([id, { text, on }]) => text !== "" || (on !== "message" && !isTurn(id))),
        ...(side === "right" ? [...changes, ...failures] : []),
      ]),
    };
  });
}
