/**
 * Builds the story of a session from its events (see types.ts).
 *
 * Guarantees: each arrow is a recorded message, and each band is what its node reported to hold. If one mark leads to
 * another along lanes and arrows, its events happened before those of the other. The clocks count exactly these ways,
 * so no two marks have the same clock.
 *
 * Those clocks belong to the picture, as a lesson's do. The window shows the clocks of the events instead (counted.ts).
 */
import { lacksMessages } from "../../trace/imported/highlights.ts";
import type { NodeId } from "../../ids.ts";
import { styleOf } from "../../kinds/stories.ts";
import { isSameJson } from "../../text/canonical.ts";
import { listed } from "../../text/listed.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { wasByHand } from "../../trace/hand.ts";
import { type EventLog, timeOrder } from "../../trace/event-log.ts";
import { bySides, byZones } from "../../trace/faults/sides.ts";
import { laneName } from "../../trace/imported/sketched.ts";
import { eventsOfKey } from "../../trace/search/subjects.ts";
import { detailOf } from "../../events/typed.ts";
import { arrange } from "./arrange.ts";
import { placeInOrder, placeOf } from "./axis.ts";
import { barsOf } from "./bars.ts";
import { withListedName } from "./by-hand.ts";
import { nodesOf } from "./choose.ts";
import type { Chosen } from "./chosen.ts";
import { faultsOf } from "./faults.ts";
import { storyValuesOf } from "./key-values.ts";
import { bandText, untilGap, valueBands } from "./lanes.ts";
import { sendOf, stepsOf } from "./marks.ts";
import { arrowOf, stubsOf } from "./messages.ts";
import { eventClocksOf } from "./order.ts";
import { isForeign } from "../../trace/steps.ts";
import type { Reword } from "./style.ts";
import type { Moment, TimedFault } from "./timed.ts";
import { nodeTone } from "./tones.ts";
import type { DrawnFault, Story, Stub, Value } from "./types.ts";
import { unansweredOf } from "./unanswered.ts";
import { wasAbandoned } from "../../trace/clients/attempts.ts";
import type { KeyValues } from "./values.ts";
import { numbersOfValues } from "./versions.ts";
import { spanBarsOf } from "./written.ts";
import { blindnessOf } from "../../trace/outside.ts";
import { awaitedBy } from "../../trace/clients/awaited.ts";
import { withClient } from "./clients.ts";
import { zonesOf } from "../../trace/zones.ts";

export function storyOf(eventLog: EventLog, chosen: Chosen, reword: Reword = (meaning) => meaning): Story {
  const style = styleOf(eventLog);
  const { look } = style;
  const held = storyValuesOf(eventLog, chosen);
  const { banded, keys, strong } = held;
  const { key, values } = banded[0]!;
  const steps = stepsOf(eventLog, chosen);
  const nodes = nodesOf(eventLog, chosen);
  const unanswered = unansweredOf(eventLog, chosen);
  const timed = [...faultsOf(eventLog, chosen, style.faults), ...unanswered.signs].filter(({ fault }) => {
    if ("node" in fault && !nodes.includes(fault.node)) return false;
    const event = eventLog.event(fault.event);
    return event === undefined || fault.kind === "traitor" || chosen.hides?.(event) !== true;
  });
  const sidesAt = style.sidesAt?.(eventLog, chosen) ?? Infinity;
  const zones = zonesOf(eventLog);
  const order = bySides(
    byZones(nodes, zones),
    timed.flatMap(({ fault, begin }) =>
      fault.kind === "partition" && begin.at <= sidesAt ? [fault.groups] : [],
    ),
  );
  const { byStep, edges, columns } = arrange(eventLog, {
    accented: chosen.accented,
    steps,
    faults: timed,
    order,
    look,
    barRoom: chosen.barRoom,
    meaningOf: (step) => reword(style.meaning(eventLog, step, held.all, chosen), step),
  });
  const marks = [...byStep.values()];
  style.setClocks?.(eventLog, marks);
  const markOf = new Map(marks.flatMap((mark) => mark.events.map(({ id }) => [id, mark] as const)));

  const faults = timed.map((each) =>
    withLoss(eventLog, placed(each, { look, marks, markOf, columns }, edges), banded),
  );
  const obstacles = timed.map((each, index) => ({ ...each, fault: faults[index]! }));
  const arrows = steps.flatMap((step) => {
    if (step.sender === undefined) return [];
    const [send, from, to] = [
      sendOf(eventLog, step.events[0]!)!,
      byStep.get(step.sender)!,
      byStep.get(step)!,
    ];
    const own = held.of(send);
    return withListedName(eventLog, arrowOf(eventLog, send, { from, to }, own.values, own.key), look);
  });
  const stubs = steps.flatMap((step): Stub[] => {
    const sends = step.chosen.filter(({ type }) => type === "send");
    return stubsOf(eventLog, byStep.get(step)!, sends, held.of, chosen, obstacles).map((stub) =>
      withListedName(eventLog, stub, look),
    );
  });
  for (const { from, events } of stubs) for (const { id } of events) markOf.set(id, from);

  // A betrayal before a slide's first event has a column too, but its label holds from the far left.
  const placeOfLabel = (event: Pick<RecordedEvent, "id" | "at">) =>
    chosen.newFrom && timeOrder(event, chosen.newFrom) < 0 ? -Infinity : placeInOrder(columns, event);
  // A fault that still lasts, or the send of a late message, has a column before the first chosen event.
  const drawnFrom = Math.min(
    chosen.from,
    chosen.isThorough === true || chosen.complete !== undefined ? (columns[0]?.at ?? Infinity) : Infinity,
  );
  const placeOnLane = (at: number, node: NodeId, turn?: RecordedEvent) =>
    marks.find(
      (mark) => mark.node === node && mark.lead.at === at && mark.events.at(-1)!.id >= (turn?.id ?? 0),
    )?.x ?? (at < drawnFrom ? -Infinity : placeOf(columns, at));
  const ofRaft = strong === undefined ? chosen : { ...chosen, isStrong: true };
  const roles =
    style.roles?.(eventLog, ofRaft, { key, values, ...strong, nodes, marks, columns }, placeOnLane) ?? [];
  const placeOfChange = ({ id, at }: RecordedEvent): number =>
    markOf.get(id)?.x ??
    faults.find(({ kind, event }) => kind === "act" && event === id)?.from ??
    (look.bands === "labels"
      ? placeOfLabel({ id, at })
      : at < (chosen.complete === undefined ? chosen.from : drawnFrom)
        ? -Infinity
        : placeOf(columns, at));
  const bandsByKey = banded.map((each) => valueBands(each.values, faults, chosen.to, placeOfChange));
  const { clocks, eventClock } = chosen;
  const numbers = (clocks === "versions" ? banded : []).flatMap(({ values: { numbersOf } }, index) =>
    numbersOf === undefined ? [] : numbersOfValues(bandsByKey[index]!, numbersOf),
  );
  return {
    key,
    ...(keys && { keys }),
    look,
    ...(wasByHand(eventLog) && { isDemonstration: true }),
    hasUnseenBytes:
      lacksMessages(eventLog) ||
      (look.ordersByBytes && blindnessOf(eventLog, chosen.from, chosen.to) !== null),
    nodes,
    order,
    ...(zones.size > 0 && { zones }),
    nameOf: (node) => laneName(eventLog, node),
    tones: new Map(nodes.map((node) => [node, nodeTone(node, eventLog.lanes)])),
    marks,
    markOf,
    arrows,
    stubs,
    bars: barsOf(
      { marks, faults },
      held,
      unanswered.byRequest,
      style,
      (asked) => awaitedBy(eventLog, asked, chosen.until)?.label,
      (asked) => wasAbandoned(eventLog, asked),
    ).map((bar) => withClient(eventLog, bar)),
    spans: isForeign(eventLog) ? spanBarsOf(eventLog, marks) : [],
    bands: bandsByKey.flat(),
    ...(clocks === "events" && look.hasClocks && { clocks }),
    ...(eventClock && eventClocksOf(eventLog, eventClock)),
    ...(numbers.length > 0 && { clocks: "versions", numbers: new Map(numbers.flatMap((each) => [...each])) }),
    roles: roles.map((role) => untilGap(untilCrash(role, faults), faults)),
    faults,
    breaches: (chosen.violations ?? []).flatMap((violation) => violation.breachOf(markOf)),
    columns,
    hasEarlier: chosen.hasEarlier || eventLog.wholeFrom !== null,
    hasLater: chosen.hasLater,
  };
}

const asJson = (story: Story): Record<keyof Story, unknown> => ({
  ...story,
  keys: story.keys ?? null,
  isDemonstration: story.isDemonstration === true,
  clocks: story.clocks ?? null,
  eventClock: story.eventClock ?? null,
  allNodes: story.allNodes ?? null,
  diagramClockAt: null,
  trulyLeadsTo: null,
  numbers: [...(story.numbers ?? [])],
  nameOf: story.nodes.map(story.nameOf),
  tones: [...story.tones],
  zones: [...(story.zones ?? [])],
  markOf: [...story.markOf.keys()],
});

export const isSameStory = (a: Story, b: Story): boolean => a === b || isSameJson(asJson(a), asJson(b));

/** A wiped disk says so if it had a version that no other node has ever had, not even as a hint. */
function withLoss(eventLog: EventLog, fault: DrawnFault, banded: readonly KeyValues[]): DrawnFault {
  if (fault.kind !== "act") return fault;
  const losses = banded.flatMap(({ key, values: { changes, isStrong } }) => {
    // The log of Raft has copies that no band shows.
    if (isStrong === true) return [];
    const own = changes.get(fault.node) ?? [];
    const held = own[own.findIndex(({ event }) => event.id === fault.event) - 1]?.values ?? [];
    const elsewhere = new Set(
      [...changes.values()].flatMap((all) => (all === own ? [] : all.flatMap(({ values }) => values))),
    );
    const isHinted = ({ id }: Value) =>
      key !== null &&
      eventsOfKey(eventLog, key).some(
        (event) => event.node !== fault.node && detailOf(event, "hint-kept").dots?.includes(id),
      );
    const lost = held.findLast((value) => !elsewhere.has(value) && !isHinted(value));
    if (lost === undefined) return [];
    return held.length > 1 ? bandText(lost) : (lost.keyName ?? "");
  });
  if (losses.length === 0) return fault;
  const of = losses[0] === "" ? "" : ` of ${listed(losses.sort())}`;
  return { ...fault, note: `the only replica${of} is gone` };
}

/** Several nodes may crash at one time, each in a column of its own. A role ends at the crash of its own node. */
function untilCrash(role: Story["roles"][number], faults: readonly DrawnFault[]): Story["roles"][number] {
  const { node, from, to } = role;
  const crash = faults.find(
    (fault) =>
      fault.kind === "down" &&
      fault.node === node &&
      (fault.from > from || from === -Infinity) &&
      to !== null &&
      fault.from < to,
  );
  return crash === undefined ? role : { ...role, to: crash.from };
}

/** `edges`: the places at which faults begin and end. A node is down until the mark of its start. */
function placed(
  { fault, begin, end }: TimedFault,
  { look, marks, markOf, columns }: Pick<Story, "look" | "marks" | "markOf" | "columns">,
  edges: ReadonlyMap<Moment, number>,
): DrawnFault {
  const [from, to] = [edges.get(begin)!, end === null ? null : (edges.get(end) ?? placeOf(columns, end.at))];
  const start =
    fault.kind === "down" &&
    marks.find(
      ({ node, kind, x, events }) =>
        node === fault.node &&
        (kind === "start" || (look.isStepwise && events[0]!.name === "start")) &&
        x > from &&
        (from > -Infinity || timeOrder(begin, events[0]!) < 0),
    );
  // A mistake is the crash itself, so the two share one cross.
  const mistake = markOf.get(fault.cause ?? 0);
  return {
    ...fault,
    from: mistake?.kind === "failure" ? mistake.x : from,
    to: start && to !== null ? start.x : to,
  };
}
