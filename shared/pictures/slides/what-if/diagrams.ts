/**
 * The diagrams of a what-if. A row is drawn as one of the lab's outline is: the story of its key, from its first cause to
 * its last event. Where that is too much for a slide, only its own events stay, with their nearest causes.
 */
import { isRequest } from "../../../trace/requests.ts";
import { canHit } from "./aims.ts";
import { withoutAbsent } from "../../../fields.ts";
import { scriptOf } from "../diagram/figure.ts";
import type { Key } from "../../../ids.ts";
import { styleOf } from "../../../kinds/stories.ts";
import { formatDuration } from "../../../scenario/phrases.ts";
import type { Said } from "../../../scenario/schema/pictures/diagram.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { eventsOfKey } from "../../../trace/subjects.ts";
import { detailOf, isLab, isLocal } from "../../../trace/typed.ts";
import { messageName } from "../diagram/words.ts";
import { withOtherEnds } from "../../story/chosen.ts";
import { quotedName } from "../../story/labels.ts";
import { sendOf } from "../../story/marks.ts";
import { stepOf } from "../../story/steps.ts";
import { earlierAnswers } from "../diagram/causes.ts";
import { Diagram } from "../diagram/diagram.ts";
import type { Script } from "../diagram/script.ts";
import { chosenBy, tell } from "../diagram/story.ts";
import { Moments } from "../shot.ts";
import { hitBy } from "./aims.ts";
import type { Row } from "./comparison.ts";
import type { SettledRun, Topic } from "./topic.ts";

/** More marks and lanes than these cannot be told apart on a slide. */
const marksMax = 19;
const lanesMax = 5;
/** A run of so few marks is drawn whole. */
const shortRun = 12;
/** How many messages a chain of causes has at most. An election with a pre-vote has four. */
const depths = [6, 4, 2, 1, 0];

/** Longer than the usual latency of the simulator. */
const momentMs = 5;

/** What is drawn of one run. */
export interface Drawing {
  readonly run: SettledRun;
  readonly whatIfs: readonly WhatIf[];
}

/** A lesson slows its links down so that its messages come one by one. That is not a fault. */
const setsPace = (act: RecordedEvent): boolean =>
  act.name === "link" &&
  Object.keys(detailOf(act, "link").settings ?? {}).every((name) => name === "latency");

function changesIn({ run: { scenario, eventLog }, whatIfs }: Drawing): Map<RecordedEvent, Said> {
  return new Map(
    whatIfs.flatMap((whatIf): [RecordedEvent, Said][] => {
      const hit = hitBy(eventLog, whatIf);
      if (hit === undefined) return [];
      if ("crash" in whatIf) return [[hit, { text: "crashes" }]];
      const fate = "drop" in whatIf ? "lost" : `${formatDuration(whatIf.delay.by)} late`;
      return [
        [
          hit,
          {
            text: `${quotedName(messageName(scenario, eventLog, hit))} to ${hit.peer}: ${fate}`,
            on: "message",
          },
        ],
      ];
    }),
  );
}

/** It has the lesson's look. It lacks the author's words for single events, which may not hold in another run. */
function scriptFor(drawing: Drawing, named: readonly RecordedEvent[], label?: Topic["label"]): Script {
  const { scenario, eventLog, start } = drawing.run;
  const { keys, hide, also, colours, clocks, states, clients } = scenario.picture?.diagram ?? {};
  const shot = { scenario, eventLog, whole: eventLog, start, look: [], labelled: () => undefined };
  const { whole: _, ...author } = scriptOf(
    withoutAbsent({ keys, hide, also, colours, clocks, states, clients }),
    shot,
  );
  const changes = changesIn(drawing);
  const own = [...named, ...changes.keys()];
  const ends = own.flatMap((event) => withOtherEnds(eventLog, event));
  const ownKeys = own.flatMap(
    (event) => event.key ?? (detailOf(event, "request-failed").key as Key | undefined) ?? [],
  );
  const labels = named.flatMap((event): [number, Said][] => {
    const text = label?.(event);
    return text === undefined ? [] : [[event.id, { text }]];
  });
  return {
    ...author,
    keys:
      ownKeys.length > 0
        ? [...new Set(ownKeys)]
        : scenario.picture === undefined || "diagram" in scenario.picture
          ? author.keys!
          : [],
    words: Object.fromEntries(
      Object.entries(author.words!).filter(([name, text]) => text !== "" || name !== "output"),
    ),
    hidden: [
      ...[...author.hidden!, ...eventLog.all.filter(({ op }) => op === "membership")].filter(
        (event) =>
          event.node !== labLane && !withOtherEnds(eventLog, event).some((end) => ends.includes(end)),
      ),
      ...eventLog.lab.filter(
        (act) => setsPace(act) || (act.name === "request-failed" && !named.includes(act)),
      ),
    ],
    also: [...author.also!, ...ends],
    said: new Map([...labels, ...[...changes].map(([{ id }, said]) => [id, said] as const)]),
    accented: [...changes.keys()].filter(({ type }) => type === "send"),
    complete: eventLog,
    colouredFrom: start,
    namesAll: true,
    isCompact: true,
  };
}

/** With the messages that have set them off, up to this depth. An answer brings the others that were counted with it. */
function withChains(run: SettledRun, events: readonly RecordedEvent[], depth: number): RecordedEvent[] {
  const { eventLog, start } = run;
  const firsts = events.filter(({ node }) => node !== labLane).map((event) => stepOf(eventLog, event)[0]!);
  const arrivals = firsts
    .filter((first) => depth > 0 && first.type === "receive" && sendOf(eventLog, first)!.id > start.id)
    .flatMap((first) => [
      first,
      ...(styleOf(eventLog).countedAnswers?.(eventLog, first) ?? earlierAnswers(eventLog, first)),
    ]);
  const sends = [...new Set(arrivals)].map((arrival) => sendOf(eventLog, arrival)!);
  const earlier = sends.length === 0 ? [] : withChains(run, sends, depth - 1);
  return [...new Set([...events, ...firsts.filter(({ type }) => type === "local"), ...arrivals, ...earlier])];
}

/** Of a large cluster, only the lanes with a step or a change are drawn. */
function diagramFor({ scenario }: SettledRun, eventLog: EventLog, script: Script): Diagram {
  const { marks, order, stubs, faults, roles, markOf } = tell(eventLog, script);
  const busy = [...marks, ...faults.flatMap((fault) => (fault.kind === "down" ? fault : []))].map(
    ({ node }) => node,
  );
  const nodes = [...new Set([...(scenario.picture?.diagram?.lanes ?? []), ...order])].filter(
    (node) =>
      order.length <= lanesMax ||
      busy.includes(node) ||
      stubs.some(({ receivers }) => receivers.includes(node)),
  );
  const lanes = (nodes.length > 0 ? nodes : order.slice(0, lanesMax)).map((node) => ({
    name: node,
    nodes: [node],
  }));
  const retreats = roles
    .flatMap(({ node, to, turns }) =>
      roles.some((next) => next.node === node && next.from === to) ? [] : turns.slice(1),
    )
    .filter(({ id }) => markOf.get(id)?.label === null)
    .map(({ id }): [number, Said] => [id, { text: "steps down" }]);
  const fitted = { ...script, lanes, said: new Map([...retreats, ...script.said!]) };
  const diagram = new Diagram(eventLog, fitted);
  // Cards with a log take half the width.
  const hasLog = diagram.cards.some(({ lines }) => lines.some((line) => Array.isArray(line?.value)));
  return hasLog && marks.length > shortRun / 2
    ? new Diagram(eventLog, { ...fitted, states: undefined })
    : diagram;
}

/** The run up to the last of these events. A crash needs the end of its process, and a lost message its loss. */
function runUntil(eventLog: EventLog, events: readonly RecordedEvent[]): EventLog {
  const ends = events.map((event) => {
    if (event.name === "kill")
      return eventLog.lab.find(({ id, name }) => id > event.id && name === "exited") ?? event;
    return (event.type === "send" ? eventLog.lost(event.message!) : undefined) ?? event;
  });
  const last = ends.sort(timeOrder).at(-1)!;
  // The copies of a request that fails at once must not seem to stay under way.
  const arrivals = events
    .filter(isRequest)
    .flatMap((request) => stepOf(eventLog, request))
    .flatMap(({ message }) =>
      message === undefined ? [] : (eventLog.lost(message) ?? eventLog.receives(message)),
    )
    .filter(({ at }) => at < last.at + momentMs);
  return new Moments(eventLog).until([last, ...arrivals].sort(timeOrder).at(-1));
}

/** The like messages of a changed one: those of its step, and the next on its link that arrives. */
function likeOf(eventLog: EventLog, hit: RecordedEvent): RecordedEvent[] {
  if (hit.type !== "send" || hit.op === "membership") return [];
  const isLike = ({ type, name, request }: RecordedEvent) =>
    type === "send" && name === hit.name && request === hit.request;
  const arrivalOf = ({ message }: RecordedEvent) => eventLog.receives(message!)[0]?.id ?? Infinity;
  const next = eventLog
    .lane(hit.node)
    .find(
      (send) =>
        isLike(send) && send.id > hit.id && send.peer === hit.peer && arrivalOf(send) < arrivalOf(hit),
    );
  return [
    ...stepOf(eventLog, hit).filter((send) => isLike(send) && send !== hit && canHit(eventLog, send)),
    ...withOtherEnds(eventLog, next),
  ];
}

/** From the first cited event on. `isThinned`: of the steps, only the cited ones and the restarts are drawn. */
function partDiagram(run: SettledRun, part: EventLog, given: Script, isThinned: boolean): Diagram {
  const [first] = given.cited!;
  const from = first!.node === labLane ? first! : stepOf(part, first!)[0]!;
  const ends = given.cited!.flatMap((event) => withOtherEnds(part, event));
  const messages = new Set(ends.flatMap(({ message }) => message ?? []));
  const hidden = given.hidden!.filter(({ message }) => !messages.has(message!));
  const script = { ...given, from, hidden, also: [...given.also!, ...ends] };
  if (!isThinned) return diagramFor(run, part, script);
  const steps = new Set(ends.flatMap((event) => stepOf(part, event)));
  const locals = chosenBy(part, script).events.filter(
    (event) => isLocal(event, "start") || (event.type === "local" && steps.has(event)),
  );
  const thinned = { ...script, exactly: [...ends, ...locals] };
  // A role that begins in a step that is left out has no place.
  const { roles, markOf } = tell(part, thinned);
  const hasRoles = roles.every(
    ({ turns: [turn] }) => turn === undefined || markOf.has(turn.id) || timeOrder(turn, from) < 0,
  );
  return diagramFor(run, part, { ...thinned, hasRoles });
}

export interface RowDiagram {
  readonly figure: Diagram;
  /** True when it lacks steps of its time that the lesson would draw. */
  readonly isThinned: boolean;
}

export function rowDiagram(drawing: Drawing, { topic, right }: Row): RowDiagram {
  const { run } = drawing;
  const { eventLog, start } = run;
  const hits = [...changesIn(drawing).keys()];
  const own = (right.events ?? [])
    .filter((event) => event !== undefined)
    .filter(({ id }) => id > start.id)
    .sort(timeOrder)
    .slice(-marksMax / 2);
  const script = scriptFor(drawing, own, (event) => topic.label?.(event));
  const fits = ({ story, nodes }: Diagram, most = marksMax) =>
    story.marks.length + story.bars.length <= most && nodes.length <= lanesMax + 1;
  const from = [start, ...withChains(run, hits, 0)].sort(timeOrder)[0]!;
  const whole = diagramFor(run, eventLog, { ...script, from, cited: withChains(run, own, depths[0]!) });
  // Clocks count the drawn events, so a part of the run would have other numbers than the lesson.
  if (fits(whole, shortRun) || script.clocks !== undefined) return { figure: whole, isThinned: false };

  const isLast = (hit: RecordedEvent) => own.every((event) => timeOrder(event, hit) < 0);
  const around = (depth: number, isThinned: boolean, hasLike: boolean): RowDiagram => {
    const likeIn = (some: readonly RecordedEvent[]) =>
      hasLike ? some.flatMap((hit) => likeOf(eventLog, hit)) : [];
    const last = hits.filter(isLast);
    const part = runUntil(eventLog, [
      ...own,
      ...hits,
      ...[...last, ...likeIn(last)].flatMap((event) => withOtherEnds(eventLog, event)),
    ]);
    const like = likeIn(hits).filter(({ id }) => part.event(id) !== undefined);
    const cited = [
      ...withChains(run, own, depth),
      ...withChains(run, [...hits, ...like], Math.min(depth, 1)),
    ].sort(timeOrder);
    return { figure: partDiagram(run, part, { ...script, cited }, isThinned), isThinned };
  };
  for (const isThinned of [false, true])
    for (const depth of isThinned ? depths : depths.slice(0, 1))
      for (const hasLike of [true, false]) {
        const tried = around(depth, isThinned, hasLike);
        if (fits(tried.figure)) return tried;
      }
  return around(0, true, false);
}

/** The script of a whole run, with all keys that its steps use one by one. */
function wholeScript(drawing: Drawing): Script {
  const { eventLog, start, scenario } = drawing.run;
  const keys = scenario.steps
    .flatMap((step) => step.do)
    .flatMap(({ name, value }) =>
      name === "put" || name === "get" || name === "delete" ? (value.key as Key) : [],
    );
  const script = scriptFor(drawing, []);
  const hidden = script.hidden!.filter(({ name }) => name !== "request-failed");
  const used = keys.filter((key) => eventsOfKey(eventLog, key).some(({ id }) => id > start.id));
  return { ...script, hidden, keys: [...new Set([...script.keys!, ...used])] };
}

/** A whole run, in as many diagrams as it needs. Each is made when it is shown. */
export function runDiagrams(drawing: Drawing): (() => Diagram)[] {
  const { eventLog, start } = drawing.run;
  const script = wholeScript(drawing);
  const firsts = tell(eventLog, script)
    .marks.map(({ events }) => events[0]!)
    .filter(({ id }) => id > start.id)
    .sort(timeOrder);
  const pages = Math.max(1, Math.ceil(firsts.length / marksMax));
  const size = Math.ceil(firsts.length / pages);
  return Array.from({ length: pages }, (_, page) => () => {
    const part = page === pages - 1 ? eventLog : new Moments(eventLog).until(firsts[(page + 1) * size - 1]);
    // A page begins with the last step of the one before, so that no fault falls between them.
    return diagramFor(drawing.run, part, { ...script, from: firsts[page * size - 1] ?? start });
  });
}

/** The events of the whole run's story with its faults and losses, also those that the lesson hides. */
export function toldEvents(drawing: Drawing): RecordedEvent[] {
  const { eventLog, start } = drawing.run;
  const { events } = chosenBy(eventLog, { ...wholeScript(drawing), hidden: [] });
  const losses = events.flatMap(({ type, message }) => (type === "send" && eventLog.lost(message!)) || []);
  const acts = eventLog.lab.filter((act) => act.id > start.id && !isLab(act, "step", "note"));
  return [...events, ...losses, ...acts].sort(timeOrder);
}
