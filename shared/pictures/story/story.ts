/**
 * Builds the story of a session from its events (see types.ts).
 *
 * Guarantees: each arrow is a recorded message, and each band is what its node reported to hold. If one mark leads to
 * another along lanes and arrows, its events happened before those of the other. The clocks count exactly these ways,
 * so no two marks have the same clock.
 */
import type { Key, NodeId, TimeMs } from "../../ids.ts";
import { clusterIn, isStore } from "../../trace/cluster.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import { blindSpot } from "../../trace/gaps.ts";
import { type History, timeOrder } from "../../trace/history.ts";
import { isWritten } from "../../trace/imported.ts";
import { orderLanes } from "../../trace/sides.ts";
import { laneName } from "../../trace/sketched.ts";
import { runsAlgorithm } from "../../kinds/algorithm/trace/session.ts";
import { arrange } from "./arrange.ts";
import { placeInOrder, placeOf } from "./axis.ts";
import { barsOf } from "./bars.ts";
import { nodesOf } from "./choose.ts";
import type { Chosen } from "./chosen.ts";
import { faultsOf, type TimedFault } from "./faults.ts";
import { untilGap, valueBands } from "./lanes.ts";
import { sendOf, type NodeStep, stepsOf } from "./marks.ts";
import { meaningOf } from "./meaning.ts";
import { arrowOf, namedArrow, stubsOf } from "./messages.ts";
import { isForeign } from "./steps.ts";
import { roleBands, strongValues } from "../../kinds/store/story/raft.ts";
import { nodeTone } from "./tones.ts";
import type { Fault, Mark, Meaning, Story, Stub } from "./types.ts";
import { noValues, storedValues, type Values } from "./values.ts";
import { spanBarsOf, writtenArrow } from "./written.ts";
import { labelValues } from "../../kinds/algorithm/story/labels.ts";
import { algorithmArrow } from "../../kinds/algorithm/story/messages.ts";
import { breachOf } from "../../kinds/algorithm/story/violations.ts";
import { runsProgram } from "../../kinds/program/trace/session.ts";
import { programMessageWords } from "../../kinds/program/story/meaning.ts";
import { programValues } from "../../kinds/program/story/values.ts";
import { runsSystem } from "../../kinds/system/trace/session.ts";
import { blindnessOf } from "../../kinds/system/trace/reach.ts";
import { systemArrow } from "../../kinds/system/story/meaning.ts";
import { orderByAllBytes } from "../../kinds/system/story/order.ts";
import { systemValues } from "../../kinds/system/story/values.ts";

/** `newFrom`: see `Chosen`. */
export const valuesOf = (
  history: History,
  key: Key,
  until: TimeMs | null,
  newFrom: RecordedEvent | null = null,
): Values => ({
  ...(strongValues(history, key, until, newFrom) ?? storedValues(history, key, until, newFrom)),
  isUnknown: ({ node, at }, since) => blindSpot(history, node, since?.event.at ?? -Infinity, at) !== null,
});

/** `reword` may change what a step means, before the step gets the room that its words need. */
export function storyOf(
  history: History,
  chosen: Chosen,
  reword = (meaning: Meaning, _step: NodeStep) => meaning,
): Story {
  const isSystem = runsSystem(history);
  const key = isSystem ? null : (chosen.keys[0] ?? null);
  const isAlgorithm = runsAlgorithm(history);
  const isProgram = runsProgram(history);
  const values = isAlgorithm
    ? labelValues(history, chosen)
    : isProgram
      ? programValues(history, chosen)
      : isSystem
        ? systemValues(history, chosen)
        : key === null
          ? noValues
          : valuesOf(history, key, chosen.until, chosen.newFrom);
  const steps = stepsOf(history, chosen);
  const timed = faultsOf(history, chosen).filter(({ fault }) => {
    const event = history.event(fault.event);
    return event === undefined || fault.kind === "traitor" || chosen.hides?.(event) !== true;
  });
  const nodes = nodesOf(history, chosen);
  const order = bySides(nodes, isProgram ? untilAskedLoss(history, chosen, timed) : timed);
  const namesMessages = !isStore(clusterIn(history));
  const { byStep, edges, columns } = arrange(history, {
    steps,
    faults: timed,
    order,
    namesMessages,
    isAlgorithm,
    barRoom: chosen.barRoom,
    meaningOf: (step) => reword(meaningOf(history, step, chosen, values), step),
  });
  const marks = [...byStep.values()];
  if (isSystem) orderByAllBytes(history, marks);
  const markOf = new Map(marks.flatMap((mark) => mark.events.map(({ id }) => [id, mark] as const)));

  const faults = timed.map(({ fault, begin, end }): Fault => {
    const [from, to] = [
      edges.get(begin)!,
      end === null ? null : (edges.get(end) ?? placeOf(columns, end.at)),
    ];
    const start =
      fault.kind === "down" &&
      marks.find(
        ({ node, kind, x, events }) =>
          node === fault.node &&
          (kind === "start" || (isAlgorithm && events[0]!.name === "start")) &&
          x > from,
      );
    // A mistake is the crash itself, so the two share one cross.
    const mistake = markOf.get(fault.cause ?? 0);
    return {
      ...fault,
      from: mistake?.kind === "failure" ? mistake.x : from,
      to: start && to !== null ? start.x : to,
    };
  });
  const arrows = steps.flatMap((step) => {
    if (step.sender === undefined) return [];
    const [send, from, to] = [sendOf(history, step.events[0]!)!, byStep.get(step.sender)!, byStep.get(step)!];
    if (isWritten(send)) return writtenArrow(history, send, from, to);
    if (isAlgorithm) return algorithmArrow(history, send, from, to, values);
    if (isSystem) return systemArrow(send, from, to);
    if (isProgram) return { from, to, value: values.carried!(send), ...programMessageWords(send) };
    return (namesMessages ? namedArrow : arrowOf)(send, from, to, values, key);
  });
  const stubs = steps.flatMap((step): Stub[] => {
    const sends = step.chosen.filter(({ type }) => type === "send");
    return stubsOf(history, byStep.get(step)!, sends, values, chosen);
  });
  for (const { from, events } of stubs) for (const { id } of events) markOf.set(id, from);

  const faultAfter = ({ node, x }: Mark) =>
    faults.find(
      (fault) => (fault.kind === "down" || fault.kind === "gap") && fault.node === node && fault.from > x,
    );
  const isAboutRaft =
    values.isStrong === true || marks.some(({ events }) => events.some(({ op }) => op === "consensus"));
  // A betrayal before a slide's first event has a column too, but its label holds from the far left.
  const placeOfLabel = (event: Pick<RecordedEvent, "id" | "at">) =>
    chosen.newFrom && timeOrder(event, chosen.newFrom) < 0 ? -Infinity : placeInOrder(columns, event);
  const placeOnLane = (at: number, node: NodeId) =>
    marks.find((mark) => mark.node === node && mark.lead.at === at)?.x ??
    (at < chosen.from ? -Infinity : placeOf(columns, at));
  return {
    key,
    namesMessages,
    isAlgorithm,
    isProgram,
    isSystem,
    hasUnseenBytes: isSystem && blindnessOf(history, chosen.from, chosen.to) !== null,
    nodes,
    order,
    nameOf: (node) => laneName(history, node),
    tones: new Map(nodes.map((node) => [node, nodeTone(node, history.lanes)])),
    marks,
    markOf,
    arrows,
    stubs,
    bars: barsOf(marks, values, faultAfter, { isProgram, isSystem }),
    spans: isForeign(history) ? spanBarsOf(history, marks) : [],
    bands: valueBands(
      values,
      faults,
      chosen.to,
      ({ id, at }) =>
        markOf.get(id)?.x ??
        (isAlgorithm ? placeOfLabel({ id, at }) : at < chosen.from ? -Infinity : placeOf(columns, at)),
    ),
    roles: isAboutRaft
      ? roleBands(history, key, nodes, chosen, placeOnLane).map((role) => untilGap(role, faults))
      : [],
    faults,
    breaches: (chosen.violations ?? []).flatMap((violation) => breachOf(history, violation, markOf)),
    columns,
    hasEarlier: chosen.hasEarlier || history.wholeFrom !== null,
    hasLater: chosen.hasLater,
  };
}

/** A run of programs has many partitions. The one that matters has stopped a message at which somebody points. */
function untilAskedLoss(
  history: History,
  { events, asked }: Chosen,
  timed: readonly TimedFault[],
): readonly TimedFault[] {
  const send = events.find(({ id, message }) => asked.has(id) && message && history.lost(message));
  return timed.filter(({ begin }) => begin.at <= (send?.at ?? Infinity));
}

/** The sides of the latest partition keep the order of their first nodes, so that lanes move only where they must. */
function bySides(nodes: readonly NodeId[], timed: readonly TimedFault[]): readonly NodeId[] {
  const groups = timed.map(({ fault }) => fault).findLast((fault) => fault.kind === "partition")?.groups;
  const firstOf = (group: readonly NodeId[]) => nodes.findIndex((node) => group.includes(node));
  return orderLanes(nodes, groups?.toSorted((a, b) => firstOf(a) - firstOf(b)) ?? null);
}
