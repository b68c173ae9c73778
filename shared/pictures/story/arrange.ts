/** Gives each step of a story its place and its clock, and each fault its edges between them. */
import { merge, tick } from "../../clock/vector-clock.ts";
import type { NodeId } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { type EventLog, timeOrder } from "../../trace/event-log.ts";
import { endsSpan } from "../../trace/imported/imported.ts";
import { isReply, isRequest } from "../../trace/clients/requests.ts";
import { isSketched, writtenLines } from "../../trace/imported/sketched.ts";
import { spanAround } from "../../trace/imported/traces.ts";
import { detailOf } from "../../events/typed.ts";
import { Axis } from "./axis.ts";
import type { Moment, TimedFault } from "./timed.ts";
import type { NodeStep } from "./marks.ts";
import type { Column, Look, Mark, Meaning } from "./types.ts";

interface Parts {
  readonly steps: readonly NodeStep[];
  readonly faults: readonly TimedFault[];
  /** The lanes from top to bottom. */
  readonly order: readonly NodeId[];
  readonly look: Look;
  /** The least length of the bar that a reply ends. */
  readonly barRoom?: ((reply: RecordedEvent) => number) | undefined;
  /** See `Chosen`. */
  readonly accented?: readonly RecordedEvent[] | undefined;
  meaningOf(step: NodeStep): Meaning;
}

interface Arranged {
  /** From left to right. */
  readonly byStep: ReadonlyMap<NodeStep, Mark>;
  /** The places at which faults begin and end. */
  readonly edges: ReadonlyMap<Moment, number>;
  readonly columns: readonly Column[];
}

/** Room on the axis behind a fault's edge, a start, a new leader, a step whose message is lost, the clock of a sketch's event, and the start of a short span with its name. */
const behind = {
  cut: -0.55,
  edge: 1.2,
  start: 1,
  loss: 2,
  accent: 3.5,
  lead: 3.2,
  clock: 0.8,
  span: 1.6,
  letter: 0.1,
  spanName: 1.6,
};

/** A gap is at least this wide, so that its label fits into it. */
const gapWidth = 7;

/** The least length of an accented arrow. */
const lateLength = 5;

/** An arrow with a name is longer by this, so that the name fits between it and the next one. */
const roomForName = 1.5;

/** The label that a step of an algorithm gives to its lane stands behind its mark. */
const roomForLabel = ({ value }: Mark): number => (value === null ? 0 : 0.4 + value.text.length * 0.3);

const roomPerLetter = { local: 0.17, send: 0.13, receive: 0.3, lost: 0 };

/** A label of several lines is a block. It needs room on both sides of its event, or mainly behind its arrow. */
const roomForLines = (event: RecordedEvent): number =>
  Math.max(...writtenLines(event)!.map(({ length }) => length)) * roomPerLetter[event.type];

/** A node cuts for a snapshot when a message tells it of one, and then handles that message. The two stand together. */
const isCutFor = (cut: RecordedEvent, receive: RecordedEvent): boolean =>
  cut.name === "snapshot-cut" &&
  receive.node === cut.node &&
  receive.seq === cut.seq + 1 &&
  receive.type === "receive" &&
  receive.peer === detailOf(cut, "snapshot-cut").from;

/** The room between a mark and the next event of its lane, beyond the usual distance. */
function roomBehind(eventLog: EventLog, before: Mark, next: RecordedEvent): number {
  if (isSketched(eventLog)) return behind.clock;
  if (endsSpan(next) && spanAround(eventLog, next)?.start === before.lead)
    return behind.span + Math.min(behind.spanName, before.lead.name.length * behind.letter);
  return isCutFor(before.events[0]!, next) ? behind.cut : 0;
}

export function arrange(eventLog: EventLog, parts: Parts): Arranged {
  const axis = new Axis();
  const [byStep, edges, labels] = [
    new Map<NodeStep, Mark>(),
    new Map<Moment, number>(),
    new Map<NodeId, Mark>(),
  ];
  const [receivers, requests] = [new Map<Mark, Mark[]>(), new Map<string | null, Mark>()];
  // A node that was down begins again at the mark of its start.
  const waiting = parts.faults
    .flatMap(({ fault, begin, end }) => [begin, ...(end === null || fault.kind === "down" ? [] : [end])])
    .sort(timeOrder);
  const addEdges = (before: Moment) => {
    while (waiting[0] !== undefined && timeOrder(waiting[0], before) < 0) {
      const last = axis.columns.at(-1);
      // One act may end a fault and begin another.
      if (last !== undefined && last.x === [...edges.values()].at(-1) && timeOrder(last, waiting[0]) === 0) {
        edges.set(waiting.shift()!, last.x);
        continue;
      }
      const gap = parts.faults.find(({ fault, end }) => fault.kind === "gap" && end === waiting[0]);
      const width =
        (axis.columns.at(-1)?.x ?? 0) - (gap === undefined ? -Infinity : (edges.get(gap.begin) ?? 0));
      if (width < gapWidth - behind.edge) axis.reserve(gapWidth - width);
      edges.set(waiting[0], axis.add(waiting.shift()!, { isOpening: true }));
      axis.reserve(behind.edge);
    }
  };
  for (const step of parts.steps) {
    const first = step.events[0]!;
    addEdges(first);
    const hasLines = writtenLines(first) !== undefined;
    if (hasLines && first.type !== "receive" && byStep.size > 0) axis.reserve(roomForLines(first));
    const [before, sender] = [step.before && byStep.get(step.before), step.sender && byStep.get(step.sender)];
    const [meant, labelled] = [parts.meaningOf(step), labels.get(first.node)];
    // In a sketch, in an algorithm and around an accent, each arrow counts, so none may seem to end at a mark that it only passes.
    const passed =
      sender === undefined || !(isSketched(eventLog) || parts.look.isStepwise || parts.accented !== undefined)
        ? []
        : passedBy(byStep.values(), sender, first.node, parts.order);
    const flanks = isSketched(eventLog) ? passed.flatMap(flanksOf) : [];
    const teller =
      first.name === "snapshot-cut"
        ? parts.steps.find(({ events }) => isCutFor(first, events[0]!))?.sender
        : undefined;
    const origin = sender ?? (teller && byStep.get(teller));
    const asked = isReply(meant.lead) ? requests.get(meant.request) : undefined;
    const isLate =
      sender !== undefined && parts.accented?.some(({ message }) => message === first.message) === true;
    const x = axis.add(first, {
      least: isLate ? sender.x + lateLength : asked && parts.barRoom && asked.x + parts.barRoom(meant.lead),
      lane:
        before &&
        before.x +
          (parts.look.bands === "labels" ? roomForLabel(before) : roomBehind(eventLog, before, first)),
      sender: origin && origin.x + (parts.look.namesMessages && origin.node !== first.node ? roomForName : 0),
      avoided:
        sender &&
        inLineWith([...(receivers.get(sender) ?? []), ...passed, ...flanks], sender, first.node, parts.order),
      label:
        meant.label === null || meant.isSpanEdge === true
          ? undefined
          : labelled && { x: labelled.x, letters: (meant.label.length + labelled.label!.length) / 2 },
      isOpening: isRequest(meant.lead) || meant.kind === "start",
    });
    if (hasLines && first.type !== "send") axis.reserve(roomForLines(first));
    if (meant.isLeading === true) axis.reserve(behind.lead);
    if (meant.kind === "start") axis.reserve(behind.start);
    if (step.chosen.some(({ message }) => message && eventLog.lost(message))) axis.reserve(behind.loss);
    if (step.chosen.some((event) => parts.accented?.includes(event))) axis.reserve(behind.accent);
    const clock = tick(merge(before?.clock ?? {}, sender?.clock ?? {}), first.node);
    const counted = step.counted && { diagramClock: step.counted.clock };
    const mark = { ...meant, node: first.node, events: step.events, clock, ...counted, x };
    byStep.set(step, mark);
    if (isRequest(mark.lead)) requests.set(mark.request, mark);
    if (mark.label !== null && mark.isSpanEdge !== true) labels.set(mark.node, mark);
    if (sender !== undefined) receivers.set(sender, [...(receivers.get(sender) ?? []), mark]);
  }
  addEdges({ at: Infinity, id: 0 });
  return { byStep, edges, columns: axis.columns };
}

/** The places on a node's lane where an arrow from the sender would point at one of these marks. */
function inLineWith(others: readonly Mark[], sender: Mark, node: NodeId, order: readonly NodeId[]): number[] {
  const rise = (to: NodeId) => order.indexOf(to) - order.indexOf(sender.node);
  return others
    .filter((other) => rise(other.node) * rise(node) > 0)
    .map((other) => sender.x + ((other.x - sender.x) * rise(node)) / rise(other.node));
}

/** Moving the end of a long arrow moves it little at the first lane that it crosses. So it avoids these places too. */
const flanksOf = (mark: Mark): Mark[] => [-0.4, 0.4, 0.8].map((shift) => ({ ...mark, x: mark.x + shift }));

/** The marks right of the sender, on the lanes that an arrow to this node crosses. */
function passedBy(marks: Iterable<Mark>, sender: Mark, node: NodeId, order: readonly NodeId[]): Mark[] {
  const [from, to] = [order.indexOf(sender.node), order.indexOf(node)];
  const crossed = order.slice(Math.min(from, to) + 1, Math.max(from, to));
  return [...marks].filter((mark) => mark.x > sender.x && crossed.includes(mark.node));
}
