/** Checks the reason of a what-if against its rule. The causal past is walked here, along lanes and messages. */
import type { RecordedEvent } from "../../../shared/events/event.ts";
import type { WhatIfDeck } from "../../../shared/pictures/slides/what-if/deck.ts";
import { playingControl } from "../../../shared/pictures/slides/what-if/runs.ts";
import type { Decision } from "../../../shared/trace/decisions/decision.ts";
import { byWeight, decisionsAt } from "../../../shared/trace/decisions/decisions.ts";
import { EventLog, timeOrder } from "../../../shared/trace/event-log.ts";
import { stepOf } from "../../../shared/trace/steps.ts";
import { oncePer } from "../../../shared/memoise.ts";
import { finish } from "../../../shared/work.ts";
import { changesIn } from "./results.ts";

export type Reasoned = Pick<WhatIfDeck, "runs" | "comparison" | "deck" | "told" | "reason">;

const decisionsIn = oncePer((eventLog: EventLog): Decision[] =>
  eventLog.lanes
    .flatMap((node) => eventLog.lane(node))
    .filter((event) => event.type !== "lost" && stepOf(eventLog, event)[0] === event)
    .flatMap((event) => byWeight(decisionsAt(eventLog, event))),
);

const has = (eventLog: EventLog, { signature }: Decision): boolean =>
  decisionsIn(eventLog).some((other) => other.signature === signature);

/** As long as the longer of the two runs. */
const lessonOf = oncePer(({ left, right }: Reasoned["runs"]) =>
  EventLog.of(left.record.events.filter(({ at }) => at <= Math.max(left.eventLog.last, right.eventLog.last))),
);

const controlOf = oncePer((runs: Reasoned["runs"]) => finish(playingControl(runs)));

/** With the events themselves. */
function pastOf(eventLog: EventLog, events: readonly RecordedEvent[], hasGossip = true): Set<RecordedEvent> {
  const before = new Map(
    eventLog.lanes.flatMap((node) => {
      const lane = eventLog.lane(node).filter(({ type }) => type !== "lost");
      return lane.map((event, index) => [event, lane[index - 1]] as const);
    }),
  );
  // A set visits what is added to it on the way.
  const past = new Set(events.filter((event) => before.has(event)));
  for (const event of past) {
    const send =
      event.type === "receive" && (hasGossip || event.op !== "membership")
        ? eventLog.send(event.message!)
        : undefined;
    for (const cause of [before.get(event), send]) if (cause !== undefined) past.add(cause);
  }
  return past;
}

const isIn = (eventLog: EventLog, past: ReadonlySet<RecordedEvent>, { event }: Decision): boolean =>
  past.has(stepOf(eventLog, event)[0]!);

/** Those that have happened since the lesson began. */
export const resultsOf = ({ comparison }: Reasoned, rows: Reasoned["told"]): RecordedEvent[] =>
  rows
    .flatMap(({ right }) => right.events ?? [])
    .filter((event) => event !== undefined)
    .filter(({ id }) => id > comparison.runs.right.start.id)
    .sort(timeOrder);

/** A headline that has not changed also stands for the other results that have not. */
function* newDecisionFindings(tried: Reasoned, decision: Decision): Generator<string> {
  const { runs, comparison, told } = tried;
  const { eventLog } = runs.right;
  const rows = told[0]!.difference === "value" ? told : comparison.rows;
  if (!isIn(eventLog, pastOf(eventLog, resultsOf(tried, rows)), decision)) yield "reason off the way";
  if (changesIn(runs).every((change) => timeOrder(decision.event, change) < 0))
    yield "reason before the change";
  if (has(lessonOf(runs), decision)) yield "reason that the lesson has too";
  const control = controlOf(runs);
  if (control !== null && has(control.eventLog, decision)) yield "reason by chance";
}

/** It has the message's request. Or its node has sent the message, or the question that it answers, and decides afterwards. */
function* endingFindings(tried: Reasoned, decision: Decision): Generator<string> {
  const { runs, told } = tried;
  const { eventLog } = runs.right;
  const { ends, event } = decision;
  if (told[0]!.difference === "value" && !isIn(eventLog, pastOf(eventLog, resultsOf(tried, told)), decision))
    yield "reason off the way";
  const [send, ...others] = changesIn(runs);
  if (ends === undefined || send?.type !== "send" || others.length > 0)
    return yield "reason that ends nothing";
  const [trigger] = stepOf(eventLog, send);
  const question = trigger!.type === "receive" ? eventLog.send(trigger!.message!) : undefined;
  if (timeOrder(event, stepOf(eventLog, question ?? send)[0]!) < 0) yield "reason before the question";
  if (send.request !== undefined && send.request === event.request) return;
  const asks = (asked: RecordedEvent | undefined) =>
    asked?.node === event.node && timeOrder(asked, event) < 0;
  if (!asks(send) && !(asks(question) && send.peer === event.node)) yield "reason that ends another request";
}

/** The decisions that the first part of the rule would take before the given reason. One that only gossip leads from comes last. */
function passedOver(tried: Reasoned): Decision[] {
  const { runs, told, reason } = tried;
  const { eventLog } = runs.right;
  const given = reason?.kind === "new decision" ? stepOf(eventLog, reason.decision!.event)[0] : undefined;
  const past = pastOf(eventLog, resultsOf(tried, told), given === undefined);
  const changes = changesIn(runs);
  return decisionsIn(eventLog)
    .filter(({ event }) => changes.some((change) => timeOrder(change, event) < 0))
    .filter(({ event }) => given === undefined || timeOrder(stepOf(eventLog, event)[0]!, given) < 0)
    .filter((decision) => isIn(eventLog, past, decision) && !has(lessonOf(runs), decision))
    .filter((decision) => controlOf(runs) === null || !has(controlOf(runs)!.eventLog, decision));
}

function* findingsOf(tried: Reasoned): Generator<string> {
  const { runs, deck, reason } = tried;
  if (passedOver(tried).length > 0) yield "earlier reason passed over";
  const decision = reason?.decision;
  if (decision === undefined) return;
  const { event, action, signature } = decision;
  const own = runs.right.eventLog.event(event.id);
  if (
    own === undefined ||
    !decisionsAt(runs.right.eventLog, own).some((each) => each.signature === signature)
  )
    return yield "reason not in the run";
  if (deck.slides[0]!.text !== `${event.node} ${action}: ${decision.reason}.`)
    yield "reason not on the slide";
  yield* (reason!.kind === "new decision" ? newDecisionFindings : endingFindings)(tried, decision);
}

export const reasonFollowsRule = (tried: Reasoned): string[] =>
  [...findingsOf(tried)].map((finding) => `${finding}: ${tried.deck.slides[0]!.text}`);
