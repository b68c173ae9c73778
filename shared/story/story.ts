/**
 * Builds the story of a session from its events (see types.ts).
 *
 * Guarantees: each arrow is a recorded message, and each band is what its node reported to hold. If one mark leads to
 * another along lanes and arrows, its events happened before those of the other. The clocks count exactly these ways,
 * so no two marks have the same clock.
 */
import { merge, tick, type VectorClock } from "../clock/vector-clock.ts";
import type { NodeId } from "../ids.ts";
import { type History, timeOrder } from "../trace/history.ts";
import { Axis, placeOf } from "./axis.ts";
import { barsOf } from "./bars.ts";
import { type Chosen, nodesOf } from "./choose.ts";
import { faultsOf, type Moment, type TimedFault } from "./faults.ts";
import { roleBands, valueBands } from "./lanes.ts";
import { isRequest, type Meaning, meaningOf, sendOf, type Step, stepsOf } from "./marks.ts";
import { arrowOf, stubsOf } from "./messages.ts";
import type { Column, Fault, Mark, Story, Stub } from "./types.ts";
import { noValues, valuesOf } from "./values.ts";

export function storyOf(history: History, chosen: Chosen): Story {
  const key = chosen.keys[0] ?? null;
  const values = key === null ? noValues : valuesOf(history, key, chosen.until);
  const steps = stepsOf(history, chosen);
  const timed = faultsOf(history, chosen);
  const { byStep, edges, columns } = arrange(history, steps, timed, (step) =>
    meaningOf(history, step, chosen, values),
  );
  const marks = [...byStep.values()];
  const markOf = new Map(marks.flatMap((mark) => mark.events.map(({ id }) => [id, mark] as const)));

  const faults = timed.map(({ fault, begin, end }): Fault => {
    const [from, to] = [
      edges.get(begin)!,
      end === null ? null : (edges.get(end) ?? placeOf(columns, end.at)),
    ];
    const start =
      fault.kind === "down" &&
      marks.find(({ node, kind, x }) => node === fault.node && kind === "start" && x > from);
    return { ...fault, from, to: start && to !== null ? start.x : to };
  });
  const arrows = steps.flatMap((step) => {
    if (step.sender === undefined) return [];
    return arrowOf(
      sendOf(history, step.events[0]!)!,
      byStep.get(step.sender)!,
      byStep.get(step)!,
      values,
      key,
    );
  });
  const stubs = steps.flatMap((step): Stub[] => {
    const sends = step.chosen.filter(({ type }) => type === "send");
    return stubsOf(history, byStep.get(step)!, sends, values, chosen.until ?? Infinity);
  });
  for (const { from, events } of stubs) for (const { id } of events) markOf.set(id, from);

  const nodes = nodesOf(history, chosen);
  const deathAfter = ({ node, x }: Mark) =>
    faults.find((fault) => fault.kind === "down" && fault.node === node && fault.from > x)?.from ?? null;
  const isAboutRaft = marks.some(({ events }) => events.some(({ op }) => op === "consensus"));
  const placeOnLane = (at: number, node: NodeId) =>
    marks.find((mark) => mark.node === node && mark.lead.at === at)?.x ??
    (at < chosen.from ? -Infinity : placeOf(columns, at));
  return {
    key,
    nodes,
    marks,
    markOf,
    arrows,
    stubs,
    bars: barsOf(marks, values, deathAfter),
    bands: valueBands(
      values,
      faults,
      chosen.to,
      ({ id, at }) => markOf.get(id)?.x ?? (at < chosen.from ? -Infinity : placeOf(columns, at)),
    ),
    roles: isAboutRaft ? roleBands(history, key, nodes, chosen, placeOnLane) : [],
    faults,
    columns,
    hasEarlier: chosen.hasEarlier || history.wholeFrom !== null,
    hasLater: chosen.hasLater,
  };
}

interface Arranged {
  /** From left to right. */
  readonly byStep: ReadonlyMap<Step, Mark>;
  /** The places at which faults begin and end. */
  readonly edges: ReadonlyMap<Moment, number>;
  readonly columns: readonly Column[];
}

/** Gives each step its place and its clock, and each fault its edges between them. */
function arrange(
  history: History,
  steps: readonly Step[],
  timed: readonly TimedFault[],
  meaning: (step: Step) => Meaning,
): Arranged {
  const axis = new Axis();
  const [byStep, edges, labels] = [new Map<Step, Mark>(), new Map<Moment, number>(), new Map<NodeId, Mark>()];
  // A node that was down begins again at the mark of its start.
  const waiting = timed
    .flatMap(({ fault, begin, end }) => [begin, ...(end === null || fault.kind === "down" ? [] : [end])])
    .sort(timeOrder);
  const addEdges = (before: Moment) => {
    while (waiting[0] !== undefined && timeOrder(waiting[0], before) < 0) {
      edges.set(waiting[0], axis.add(waiting.shift()!, { isOpening: true }));
      axis.reserve(1.2);
    }
  };
  for (const step of steps) {
    const first = step.events[0]!;
    addEdges(first);
    const [before, sender] = [step.before && byStep.get(step.before), step.sender && byStep.get(step.sender)];
    const [meant, labelled] = [meaning(step), labels.get(first.node)];
    const x = axis.add(first, {
      lane: before?.x,
      sender: sender?.x,
      label:
        meant.label === null || labelled === undefined
          ? undefined
          : { x: labelled.x, letters: (meant.label.length + labelled.label!.length) / 2 },
      isOpening: isRequest(meant.lead) || meant.kind === "start",
    });
    if (meant.kind === "start" || step.chosen.some(({ message }) => message && history.lost(message)))
      axis.reserve(meant.kind === "start" ? 1 : 2);

    const clock: VectorClock = tick(merge(before?.clock ?? {}, sender?.clock ?? {}), first.node);
    byStep.set(step, { ...meant, node: first.node, events: step.events, clock, x });
    if (meant.label !== null) labels.set(first.node, byStep.get(step)!);
  }
  addEdges({ at: Infinity, id: 0 });
  return { byStep, edges, columns: axis.columns };
}
