/** An algorithm's part of a what-if: its result, its properties, the states of its nodes, and what it assumes. */
import type { NodeId, TimeMs } from "../../../ids.ts";
import { oncePer } from "../../../memoise.ts";
import { hitBy } from "../../../pictures/slides/what-if/aims.ts";
import { propertyTopic } from "../../../pictures/slides/what-if/properties.ts";
import { requestTopics } from "../../../pictures/slides/what-if/requests.ts";
import {
  byNode,
  inEither,
  type KindOutcome,
  localsOf,
  nodeWords,
  type Runs,
  type SettledRun,
  type Topic,
  upInBoth,
} from "../../../pictures/slides/what-if/topic.ts";
import { inTurn, withVerb } from "../../../pictures/slides/what-if/words.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import { duration } from "../../../text/time.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf, isLocal } from "../../../events/typed.ts";
import { PropertyCheck } from "../properties.ts";
import { shippedAlgorithm } from "../shipped.ts";
import { algorithmIn } from "../trace/session.ts";
import { paperTopics, textsOf } from "./results.ts";

/** Several rounds of the slowest timers in lessons. */
const settlesWithinMs = 30_000;

/** Labels that still change in the second half of the wait, like rising ballots, are taken to change for ever. */
function settledAt(events: readonly RecordedEvent[], from: TimeMs, end: TimeMs): TimeMs {
  const last = (...names: ("output" | "label")[]) =>
    Math.max(from, events.findLast((event) => isLocal(event, ...names))?.at ?? from);
  return last("label") > end - settlesWithinMs / 2 ? last("output") : last("output", "label");
}

/** All that the algorithm states, whether or not the lesson expects them. */
function algorithmProperties({ left, right }: Runs): Topic[] {
  const { always, atEnd } = algorithmIn(left.eventLog)!;
  const brokenIn = oncePer(({ record, eventLog }: SettledRun) => {
    const check = new PropertyCheck(shippedAlgorithm(record.kind)!, record.nodes);
    const broken = eventLog.all.toSorted(timeOrder).flatMap((event) => check.see(event));
    return [...broken, ...atEnd.flatMap((name) => check.now("atEnd", name) ?? [])];
  });
  const gone = left.up.filter((node) => !right.up.includes(node));
  const caveat =
    gone.length === 0
      ? undefined
      : `A property may hold or fail only because ${withVerb(gone, "is", "are")} down, with nothing left but the disk.`;
  const topics = [...always, ...atEnd].map((name) =>
    propertyTopic(
      {
        name: `the property “${name}” ${always.includes(name) ? "holds at every step" : "holds in the end"}`,
        denial: `the property “${name}” is broken`,
        short: ["it holds", "it is broken"],
      },
      (run) => {
        const broken = brokenIn(run).find((each) => each.name === name);
        return { value: broken === undefined, events: broken?.proof ?? [] };
      },
    ),
  );
  return topics.map((each) => ({ ...each, caveat }));
}

const outputsAt = (run: SettledRun, node: NodeId) => ({
  value: textsOf(run, node, "output"),
  events: localsOf(run, "output", node),
});

function outputTopics(runs: Runs): Topic[] {
  const busy = inEither(runs, (run) => localsOf(run, "output").map(({ node }) => node));
  return byNode(
    runs,
    runs.left.record.nodes.filter((node) => busy.includes(node)),
    outputsAt,
    (nodes) => ({
      about: { kind: "outputs", nodes },
      name: withVerb(nodes, "outputs"),
      cell: (texts) => inTurn(texts.map(runs.quoted)),
      ...nodeWords(runs, nodes, (texts: string[]) => `outputs ${inTurn(texts.map(runs.quoted))}`),
    }),
  );
}

const lastLabelAt = ({ record, eventLog }: SettledRun, node: NodeId) => {
  const last = record.events.findLast((event) => event.node === node && isLocal(event, "label"));
  if (last === undefined) return { value: "" };
  return last.at > eventLog.last
    ? { value: null }
    : { value: detailOf(last, "label").text!, events: [eventLog.event(last.id)] };
};

/** A label that still changes after the run has settled is null. */
function labelTopics(runs: Runs): Topic[] {
  return byNode<string | null>(runs, upInBoth(runs), lastLabelAt, (nodes) => ({
    about: { kind: "label", nodes },
    name: `${listed(nodes)} in the end`,
    cell: (label) => (label === null ? "still changing" : runs.quoted(label)),
    ...nodeWords(runs, nodes, (label: string | null) =>
      label === null ? "keeps changing" : `ends in the state ${runs.quoted(label)}`,
    ),
  }));
}

/** Whether a later message of the same link arrives before this one. */
function isOvertaken(eventLog: EventLog, send: RecordedEvent): boolean {
  const arrivalOf = ({ message }: RecordedEvent) => eventLog.receives(message!)[0]?.id ?? Infinity;
  return eventLog
    .lane(send.node)
    .some(
      (later) =>
        later.type === "send" &&
        later.peer === send.peer &&
        later.id > send.id &&
        arrivalOf(later) < arrivalOf(send),
    );
}

function brokenAssumption(run: SettledRun, whatIf: WhatIf): string | null {
  const { eventLog, record, up } = run;
  const { assumptions, nodes } = algorithmIn(eventLog)!;
  const { crashes, traitors } = assumptions;
  const links = record.settings?.["links"] ?? assumptions.links;
  const hit = hitBy(eventLog, whatIf);
  if (hit === undefined) return null;
  if ("crash" in whatIf) {
    // A crash is one of the things that a traitor may do.
    if (crashes === 0 && traitors > 0) {
      // The number is for the algorithm's own nodes. With fewer, it promises nothing to begin with.
      if (record.nodes.length < nodes.length) return null;
      const liars = localsOf(run, "traitor").map(({ node }) => node);
      const faulty = new Set<string>([...liars, ...record.nodes.filter((node) => !up.includes(node))]);
      return faulty.size > traitors ? `at most ${plural(traitors, "node")} may lie or crash` : null;
    }
    if (crashes === 0) return "no node crashes";
    return record.nodes.length - up.length > crashes ? `at most ${plural(crashes, "node")} may crash` : null;
  }
  if ("drop" in whatIf) return links === "lossy" ? null : "no message is lost";
  const { maxDelay } = run.scenario.assumes ?? assumptions;
  // The link's own latency adds to the delay.
  if (maxDelay !== null && whatIf.delay.by >= maxDelay) return `messages arrive within ${duration(maxDelay)}`;
  return links === "fifo" && isOvertaken(eventLog, hit) ? "links keep the order of messages (FIFO)" : null;
}

export const algorithmOutcome: KindOutcome = {
  settlesWithin: () => settlesWithinMs,
  settledAt,
  topics: (runs) =>
    [paperTopics, algorithmProperties, outputTopics, labelTopics, requestTopics].flatMap((topicsOf) =>
      topicsOf(runs),
    ),
  brokenAssumption,
};
