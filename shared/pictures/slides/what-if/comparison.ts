/** The comparison of the two runs of a what-if: a row for each topic, with both results. It looks at no words. */
import type { NodeId } from "../../../ids.ts";
import { kindOutcomeOf } from "../../../kinds/outcomes.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { Abbreviations } from "../../../text/abbreviate.ts";
import { canonicalText, isSameJson } from "../../../text/canonical.ts";
import type { Both } from "../../../trace/compare/comparison.ts";
import { timeOrder } from "../../../trace/event-log.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf } from "../../../events/typed.ts";
import { Run } from "../shot.ts";
import { hitBy, isUpAt } from "./aims.ts";
import { withoutOtherNotes } from "./call-events.ts";
import { onBoth, type Played, type WhatIfRuns } from "./runs.ts";
import { type Result, type Runs, type SettledRun, topic, type Topic } from "./topic.ts";
import { listedOr, withVerb } from "./words.ts";

/**
 * From the greatest to the least.
 * - "crash": only a node does less that a what-if has crashed for good.
 * - "staging": the value differs in the same way without the what-ifs, once the run lasts longer and its timers run.
 */
const differences = ["value", "quorum", "time", "crash", "staging", "none"] as const;

export interface Row extends Both<Result> {
  readonly topic: Topic;
  readonly difference: (typeof differences)[number];
  /** True when it answers the lesson's question. */
  readonly isAsked: boolean;
}

export interface Comparison {
  readonly runs: Runs;
  /** The greatest differences first, and among them the answers to the lesson's question. */
  readonly rows: readonly Row[];
  /** The assumptions of the protocol that the what-ifs break. */
  readonly broken: readonly string[];
}

/** Latencies vary by chance. This is half the shortest delay that the window offers. */
const noticeableMs = 50;
const lettersMax = 32;

export const differsInValue = ({ left, right }: Both<Result>): boolean =>
  canonicalText(left.value) !== canonicalText(right.value);

export const differsInTime = ({ left, right }: Both<Result>): boolean =>
  Math.abs((left.waitedMs ?? NaN) - (right.waitedMs ?? NaN)) >= noticeableMs;

function differenceOf({ left, right }: Both<Result>): Row["difference"] {
  if (differsInValue({ left, right })) return "value";
  if (!isSameJson(left.quorum, right.quorum)) return "quorum";
  return differsInTime({ left, right }) ? "time" : "none";
}

function settledRun(scenario: Scenario, { record, eventLog: played }: Played): SettledRun {
  const eventLog = withoutOtherNotes(played, record);
  const up = record.nodes.filter((node) => isUpAt(eventLog, node, Infinity));
  return { scenario, eventLog, record, up, start: new Run(scenario, eventLog).start };
}

function settled(played: WhatIfRuns): Runs {
  const { scenario, whatIfs } = played;
  const both = onBoth((side) => settledRun(scenario, played[side]));
  const forms = new Abbreviations(lettersMax);
  const short = (whole: string) =>
    forms.of(
      whole.replaceAll(/\s{2,}|[^\S ]/g, (gap) => JSON.stringify(gap).slice(1, -1).replaceAll(" ", "·")),
    );
  // A new text may change the form of an earlier one, so all come first.
  for (const { call } of both.left.record.calls)
    if (call.request.kind === "data")
      for (const whole of [call.request.key, call.request.value ?? ""]) short(whole);
  for (const { name, value } of scenario.steps.flatMap((step) => step.do))
    if (name === "act" && typeof value.value === "string") short(value.value);
  const hits = whatIfs.flatMap((whatIf) => hitBy(both.right.eventLog, whatIf) ?? []).sort(timeOrder);
  return { ...both, hits, short, quoted: (whole) => `“${short(whole)}”` };
}

const crashedIn = ({ hits }: Runs): string[] => hits.flatMap((hit) => detailOf(hit, "kill").node ?? []);

/** The title names the nodes that the what-ifs crash. */
function downTopic(runs: Runs): Topic {
  const crashed = crashedIn(runs);
  const other = crashed.length === 0 ? "" : "other ";
  return topic({
    about: { kind: "down" },
    name: `${other}nodes down in the end`,
    read: ({ record, up }) => ({
      value: record.nodes.filter((node) => !up.includes(node) && !crashed.includes(node)),
    }),
    cell: (nodes) => listedOr(nodes, "none"),
    sentence: (nodes) =>
      `In the end, ${nodes.length === 0 ? `no ${other}node is` : withVerb(nodes, "is", "are")} down`,
    instead: (nodes) => `${nodes.length === 0 ? `no ${other}node is` : withVerb(nodes, "is", "are")} down`,
  });
}

function rowOf(runs: Runs, asked: Topic, about: readonly RecordedEvent[]): Row {
  const results = onBoth((side) => asked.read(runs[side]));
  const isAsked =
    asked.isMain ?? about.some((event) => asked.answers?.(event) ?? results.left.events?.includes(event));
  const gone = crashedIn(runs).filter((node) => !runs.right.up.includes(node as NodeId));
  const actors = [results.left, results.right].flatMap(({ events = [] }) =>
    events.map((event) => event?.node),
  );
  const isOfGone = [...(asked.about.nodes ?? [undefined]), ...actors].every((node) => gone.includes(node!));
  const difference = differenceOf(results);
  return {
    ...results,
    topic: asked,
    difference: difference === "value" && isOfGone && !isAsked ? "crash" : difference,
    isAsked,
  };
}

const rankOf = ({ difference, isAsked }: Row) => differences.indexOf(difference) * 2 + Number(!isAsked);

/** The lesson asks about the events that it names under `proof.asked`, or else about those at which its proof looks. */
export function compare(played: WhatIfRuns): Comparison {
  const runs = settled(played);
  const { scenario, whatIfs } = played;
  const kind = kindOutcomeOf(scenario.cluster);
  const topics = kind.topics(runs);
  const lesson = new Run(scenario, runs.left.eventLog);
  const labels = topics.some(({ isMain }) => isMain)
    ? []
    : (scenario.proof?.asked ?? scenario.proof?.look ?? []);
  const about = labels.flatMap((name) => lesson.labelled(name) ?? []);
  const rows = [...topics, downTopic(runs)].map((each) => rowOf(runs, each, about));
  // Results are shortened too, so they all get their forms before the first is shown.
  for (const row of rows) onBoth((side) => row.topic.cell(row[side].value));
  return {
    runs,
    rows: rows.sort((a, b) => rankOf(a) - rankOf(b)),
    broken: [...new Set(whatIfs.flatMap((whatIf) => kind.brokenAssumption?.(runs.right, whatIf) ?? []))],
  };
}

/** Marks the differences that the control has too. */
export function withControl(comparison: Comparison, played: Played): Comparison {
  const control = settledRun(comparison.runs.right.scenario, played);
  const rows = comparison.rows.map((row): Row =>
    row.difference === "value" && !differsInValue({ left: row.topic.read(control), right: row.right })
      ? { ...row, difference: "staging" }
      : row,
  );
  return { ...comparison, rows: rows.sort((a, b) => rankOf(a) - rankOf(b)) };
}
