/** An algorithm's part of a what-if: its result, its properties, the states of its nodes, and what it assumes. */
import type { TimeMs } from "../../../ids.ts";
import { hitBy } from "../../../pictures/slides/what-if/aims.ts";
import { overtakersOf } from "../../../pictures/slides/what-if/coping.ts";
import {
  type Fact,
  type KindOutcome,
  localsOf,
  type SettledRun,
  withoutRepeats,
} from "../../../pictures/slides/what-if/facts.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import { plural } from "../../../text/phrases.ts";
import { duration } from "../../../text/time.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { timeOrder } from "../../../trace/event-log.ts";
import { detailOf, isLocal } from "../../../trace/typed.ts";
import { PropertyCheck } from "../properties.ts";
import { shippedAlgorithm } from "../shipped.ts";
import { algorithmIn } from "../trace/session.ts";
import { copingWith } from "./coping.ts";
import { resultsOf, textsOf } from "./results.ts";

/** Several rounds of the slowest timers in lessons. */
const settlesWithinMs = 30_000;

/** Labels that still change in the second half of the wait, like rising ballots, are taken to change for ever. */
function settledAt(events: readonly RecordedEvent[], from: TimeMs, end: TimeMs): TimeMs {
  const last = (...names: ("output" | "label")[]) =>
    Math.max(from, events.findLast((event) => isLocal(event, ...names))?.at ?? from);
  return last("label") > end - settlesWithinMs / 2 ? last("output") : last("output", "label");
}

/** All that the algorithm states, whether or not the lesson expects them. */
function propertyFacts({ record, eventLog }: SettledRun): Fact[] {
  const check = new PropertyCheck(shippedAlgorithm(record.kind)!, record.nodes);
  const broken = eventLog.all.toSorted(timeOrder).flatMap((event) => check.see(event));
  const unmet = algorithmIn(eventLog)!.atEnd.filter((name) => check.now("atEnd", name) !== null);
  return [
    ...broken.map(({ name }): Fact => ({
      topic: name,
      sentence: `The property “${name}” is broken.`,
      role: "alarm",
    })),
    ...unmet.map((name): Fact => ({
      topic: name,
      sentence: `The property “${name}” is false in the end.`,
      role: "untold",
    })),
  ];
}

const courseFacts = (run: SettledRun): Fact[] =>
  run.record.nodes.flatMap((node): Fact[] => {
    const labels = localsOf(run, "label").filter((event) => event.node === node && event.id > run.start.id);
    const states = withoutRepeats(labels.map((event) => `“${detailOf(event, "label").text}”`));
    const outputs = textsOf(run, node, "output").join(", then ") || "nothing";
    return [
      { topic: `outputs of ${node}`, sentence: `${node} outputs ${outputs}.`, role: "untold" },
      { topic: `states of ${node}`, sentence: `${node}: ${states.join(", ")}`, role: "untold" },
    ];
  });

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
  return links === "fifo" && overtakersOf(run, hit).length > 0
    ? "links keep the order of messages (FIFO)"
    : null;
}

export const algorithmOutcome: KindOutcome = {
  settlesWithin: () => settlesWithinMs,
  settledAt,
  facts: (run) => [...resultsOf(run), ...propertyFacts(run), ...courseFacts(run)],
  copingWith,
  brokenAssumption,
};
