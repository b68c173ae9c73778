/**
 * The diagrams of a what-if. Each is a stretch of a run's story. A story that is too long loses time, and never a step
 * within its time: that would fake causes.
 */
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import { faultWords } from "./fault-words.ts";
import { type Drawing, scriptFor } from "./script.ts";
import type { Key } from "../../../ids.ts";
import type { Said } from "../../../scenario/schema/pictures/diagram.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { labLane, type RecordedEvent } from "../../../events/event.ts";
import { eventsOfKey } from "../../../trace/search/subjects.ts";
import { stepOf } from "../../../trace/steps.ts";
import { isLab } from "../../../events/typed.ts";
import { Diagram } from "../diagram/diagram.ts";
import type { Script } from "../diagram/script.ts";
import { chosenBy, tell } from "../diagram/story.ts";
import { Moments } from "../shot.ts";
import type { SettledRun } from "./topic.ts";
import { isExit } from "../../../trace/faults/processes.ts";

/** More marks and lanes than these cannot be told apart on a slide. */
export const marksMax = 21;
export const lanesMax = 5;
/** The most marks beside cards with a log, which take half the width. */
const marksBesideLog = 8;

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
    .filter(({ node, to }) => !roles.some((next) => next.node === node && next.from === to))
    .flatMap(({ turns, isLeader }) =>
      turns.slice(1).map(({ id }): [number, Said] => [id, { text: isLeader ? "steps down" : "not elected" }]),
    )
    .filter(([id]) => markOf.get(id)?.label === null);
  const worded = faults.flatMap((fault): [number, Said][] => {
    const text = faultWords(fault, faults, eventLog);
    return text === null ? [] : [[fault.event, { text }]];
  });
  const fitted = { ...script, lanes, said: new Map([...retreats, ...worded, ...script.said!]) };
  const diagram = new Diagram(eventLog, fitted);
  const hasLog = diagram.cards.some(({ lines }) => lines.some((line) => Array.isArray(line?.value)));
  return hasLog && marks.length > marksBesideLog
    ? new Diagram(eventLog, { ...fitted, states: undefined })
    : diagram;
}

/** The steps of a run's story, of which a slide draws a stretch. */
export class Steps {
  readonly firsts: readonly RecordedEvent[];
  readonly #run: SettledRun;
  readonly #script: Script;

  constructor(run: SettledRun, script: Script) {
    const { marks, faults } = tell(run.eventLog, script);
    const acts = faults
      .flatMap(({ event }) => run.eventLog.event(event) ?? [])
      .filter(({ node }) => node === labLane);
    this.firsts = [...new Set([...marks.map(({ events }) => events[0]!), ...acts])]
      .filter((event) => timeOrder(script.from!, event) <= 0)
      .sort(timeOrder);
    this.#run = run;
    this.#script = script;
  }

  /** That of the last step up to this event. A kill counts as the end of its process. */
  indexOf(event: RecordedEvent): number {
    const end = this.#endOf(event);
    return Math.max(
      0,
      this.firsts.findLastIndex((first) =>
        event.node === labLane ? first.at <= event.at : timeOrder(first, end) <= 0,
      ),
    );
  }

  /** A node that learns of a loss may react at once, and the two are drawn together. */
  #endOf(event: RecordedEvent): RecordedEvent {
    return event.type === "lost" ? stepOf(this.#run.eventLog, event).at(-1)! : event;
  }

  /** Both indexes are drawn. `isFinal`: it ends with the result. */
  stretch(first: number, last: number, isFinal = false): Stretch {
    const { eventLog, record } = this.#run;
    const [own, next] = [this.firsts[last], this.firsts[last + 1]];
    // What is recorded before the next step belongs to it: a loss, or the end of a killed process.
    const ends = eventLog.all.filter(
      (event) =>
        next !== undefined &&
        (event.type === "lost" || isExit(event)) &&
        timeOrder(this.#endOf(event), next) < 0,
    );
    const part =
      next === undefined ? eventLog : new Moments(eventLog).until([own!, ...ends].sort(timeOrder).at(-1));
    const from = first === 0 ? this.#script.from! : this.firsts[first]!;
    // A message that arrives only behind the stretch would crowd its edge.
    const open = part.all.filter(
      (send) =>
        next !== undefined &&
        send.type === "send" &&
        part.receives(send.message!).length === 0 &&
        part.lost(send.message!) === undefined,
    );
    const hidden = [...this.#script.hidden!, ...open];
    // Before the result, cards would be taken for the final state.
    const figure = diagramFor(this.#run, part, {
      ...this.#script,
      from,
      hidden,
      ...(next && !isFinal && { states: undefined }),
    });
    const left = [...(first > 0 ? ["earlier"] : []), ...(next ? ["later"] : [])];
    const absent = record.nodes.length - figure.nodes.length;
    const missing = [
      ...(left.length > 0 ? [`${listed(left)} steps`] : []),
      ...(absent > 0 ? [plural(absent, "node")] : []),
    ];
    return {
      figure,
      footnote: missing.length === 0 ? "Time is not to scale" : `Not drawn: ${missing.join(", ")}`,
    };
  }
}

export interface Stretch {
  readonly figure: Diagram;
  /** Says what it leaves out. */
  readonly footnote: string;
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
  const steps = new Steps(drawing.run, wholeScript(drawing));
  const pages = Math.max(1, Math.ceil(steps.firsts.length / marksMax));
  const size = Math.ceil(steps.firsts.length / pages);
  return Array.from(
    { length: pages },
    (_, page) => () => steps.stretch(page * size, (page + 1) * size - 1).figure,
  );
}

/** The events of the whole run's story with its faults and losses, also those that the lesson hides. */
export function toldEvents(drawing: Drawing): RecordedEvent[] {
  const { eventLog, start } = drawing.run;
  const { events } = chosenBy(eventLog, { ...wholeScript(drawing), hidden: [] });
  const losses = events.flatMap(({ type, message }) => (type === "send" && eventLog.lost(message!)) || []);
  const acts = eventLog.lab.filter(
    (act) => act.id > start.id && !isLab(act, "step", "note", "waiting", "waiting-ended"),
  );
  return [...events, ...losses, ...acts].sort(timeOrder);
}
