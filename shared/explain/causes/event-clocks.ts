/**
 * The two event clocks of the store and the register in words: why an event has no diagram clock, and where a clock
 * differs from the true order.
 */
import { type ClockOrder, compare } from "../../clock/vector-clock.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { TimeMs } from "../../ids.ts";
import { listed } from "../../text/listed.ts";
import { diagramClockOf, userKeys } from "../../trace/diagram/clocks.ts";
import type { EventClock } from "../../trace/diagram/names.ts";
import { isCountedMessage } from "../../trace/diagram/order.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { bands } from "../../trace/faults/bands.ts";
import { gapsBetween, gapsDuring } from "../../trace/gaps.ts";
import type { Causality, Relation } from "../../trace/order/causality.ts";
import { stepOf } from "../../trace/steps.ts";
import { describePair, describeWrites, type Named, type PairDescription } from "./pair.ts";
import { shortestPath } from "./path.ts";

/** `stamped`: for a mark, the event whose clock it shows. */
type Compared = Named & { readonly stamped?: RecordedEvent };
type Pair = readonly [Compared, Compared];

/** What the diagram clock leaves out, in the plural or as a mass noun. */
function uncountedKind(eventLog: EventLog, { op, name, key, at }: RecordedEvent): string {
  if (op === "membership") return name.startsWith("HEARTBEAT") ? "Raft's heartbeats" : "gossip";
  if (key !== undefined && !userKeys(eventLog, at).some((each) => each.key === key)) return "the load's keys";
  return op === "consensus" ? "Raft's elections and background messages" : "background work";
}

/** One sentence, for an event of a node that has no diagram clock. */
export function whyNoDiagramClock(eventLog: EventLog, event: RecordedEvent): string {
  const step = stepOf(eventLog, event);
  if (step.some(({ name }) => name === "start"))
    return "The diagram clock does not count starts and restarts.";
  if (gapsDuring(eventLog, -Infinity, event.at).length > 0)
    return "The diagram clock ends at a gap in the recording.";
  const about = event.op === "membership" ? event : (step.find(({ key }) => key !== undefined) ?? event);
  return `The diagram clock does not count ${uncountedKind(eventLog, about)}.`;
}

/** The messages of a shortest true path that the diagram clock does not count: "gossip (PING and ACK)". */
function describeHidden(eventLog: EventLog, causality: Causality, [first, last]: Pair): string {
  const hidden = (shortestPath(eventLog, causality, [first.stamped ?? first.event, last.event]) ?? [])
    .filter(({ receive }) => !isCountedMessage(eventLog, receive))
    .map(({ send }) => send);
  const kinds = [...Map.groupBy(hidden, (send) => uncountedKind(eventLog, send))].map(
    ([kind, sends]) => `${kind} (${[...new Set(sends.map(({ name }) => name))].join(", ")})`,
  );
  return kinds.length === 0 ? "messages that are not drawn" : listed(kinds);
}

const asRelation = (order: ClockOrder): Relation => (order === "equal" ? "same" : order);

/** Null unless both events have a diagram clock. */
function diagramRelation(eventLog: EventLog, [a, b]: Pair): Relation | null {
  const [one, other] = [diagramClockOf(eventLog, a.event), diagramClockOf(eventLog, b.event)];
  return one === null || other === null ? null : asRelation(compare(one, other));
}

function describeWrongClocks(eventLog: EventLog, [a, b]: Pair, recorded: ClockOrder): string {
  const claim =
    recorded === "equal"
      ? "are equal"
      : recorded === "concurrent"
        ? "call the events concurrent"
        : `put “${(recorded === "before" ? a : b).name}” first`;
  const until = Math.max(a.event.at, b.event.at);
  const losers = bands(eventLog).flatMap((band) =>
    band.kind === "restart" && band.from <= until && band.clock !== "restored" ? band.node : [],
  );
  const lost = losers.length === 0 ? "" : ` The clock of ${listed([...new Set(losers)])} was lost earlier.`;
  return `The nodes' clocks disagree with the true order: they ${claim}.${lost}`;
}

const wholeSteps =
  "The diagram clock orders their steps. The events themselves are concurrent: the message left before the first event, in the same step.";

export interface ClockComparison extends PairDescription {
  /** By the diagram clock, or else the true one. */
  readonly relation: Relation;
  /** True when the nodes' clocks contradict the true order. The caveat says how. */
  readonly areClocksWrong: boolean;
}

/** Compares two events by the diagram clock, which both must have, or by the true order. `at`: the moment that is looked at. */
export function compareByClock(
  eventLog: EventLog,
  causality: Causality,
  pair: Pair,
  eventClock: EventClock,
  at: TimeMs | null,
): ClockComparison {
  const [a, b] = pair;
  const [one, other] = [a.stamped ?? a.event, b.stamped ?? b.event];
  const [truth, drawn] = [causality.relation(one.id, other.id), diagramRelation(eventLog, pair)];
  const relation = eventClock === "diagram" ? drawn! : truth;
  const ordered: Pair = truth === "after" ? [b, a] : pair;
  const hidden =
    drawn === "concurrent" && truth !== "concurrent" ? describeHidden(eventLog, causality, ordered) : null;
  if (eventClock === "diagram" && hidden !== null)
    return {
      title: "Concurrent in the diagram",
      sentence: `No message that the diagram clock counts leads from one to the other.${describeWrites(eventLog, pair, false, at)}`,
      caveat: `In the true order, “${ordered[0].name}” happened before “${ordered[1].name}”, through ${hidden}.`,
      relation,
      areClocksWrong: false,
    };
  const plain = { ...describePair(eventLog, causality, pair, relation, at), relation, areClocksWrong: false };
  const ofSteps = truth === "concurrent" && drawn !== null && drawn !== truth ? wholeSteps : null;
  if (eventClock === "diagram") return { ...plain, caveat: ofSteps };
  const recorded = one.clock && other.clock && compare(one.clock, other.clock);
  // The nodes have counted the messages of a gap too.
  const isTruthKnown = truth !== "concurrent" || gapsBetween(eventLog, a.event, b.event).length === 0;
  if (!isTruthKnown) return { ...plain, caveat: null };
  if (recorded !== null && asRelation(recorded) !== truth)
    return { ...plain, caveat: describeWrongClocks(eventLog, pair, recorded), areClocksWrong: true };
  return {
    ...plain,
    caveat:
      hidden === null
        ? ofSteps
        : `The diagram clock calls them concurrent, because it does not count ${hidden}.`,
  };
}
