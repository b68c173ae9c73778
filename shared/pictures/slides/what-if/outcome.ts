/** Says what a what-if has changed for the clients, and in what the nodes give out. */
import type { NodeId } from "../../../ids.ts";
import { formatDuration } from "../../../scenario/phrases.ts";
import type { CallRecord } from "../../../scenario/run.types.ts";
import { listed } from "../../../text/listed.ts";
import { capitalised, plural } from "../../../text/phrases.ts";
import { isRecord } from "../../../trace/detail.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { fieldOf } from "../../../trace/typed.ts";
import { shortened } from "../../story/labels.ts";
import { isUpAt } from "./aims.ts";
import type { Played, WhatIfRuns } from "./runs.ts";

export interface Outcome {
  readonly kind: "same" | "other" | "stuck";
  readonly headline: string;
  /** The first differences, and why the lesson stops if it does. */
  readonly text: string | null;
}

/** Results by who got them, in their order. A key has two lines: "the read of k at A" and "gets". */
type Results = ReadonlyMap<string, readonly string[]>;

const valueMax = 24;
const valuesMax = 3;
/** Two lines below the headline. */
const lettersMax = 195;
const headlineMax = 80;

function answerOf({ call: { request }, answer }: CallRecord): string {
  if (answer === null) return "no answer";
  if (!answer.ok) return `the error “${answer.code.replaceAll("_", " ")}”`;
  if (answer.result !== undefined) return JSON.stringify(answer.result);
  if (request.kind !== "data" || request.op !== "get") return "ok";
  return answer.values.length === 0 ? "no value" : answer.values.toSorted().join(" and ");
}

function askerOf({ call: { request, node } }: CallRecord): string {
  if (request.kind !== "data") return `a request at ${node}`;
  if (request.op === "put") return `the write of ${shortened(request.value ?? "", valueMax)} at ${node}`;
  return `the ${request.op === "get" ? "read" : request.op} of ${request.key} at ${node}`;
}

const resultsOf = <Item>(
  items: readonly Item[],
  who: (item: Item) => string,
  what: (item: Item) => string,
): Results => new Map([...Map.groupBy(items, who)].map(([name, own]) => [name, own.map(what)]));

const answersOf = ({ record }: Played): Results =>
  resultsOf(record.calls, (call) => `${askerOf(call)}\ngets`, answerOf);

const verbs: Readonly<Record<string, string>> = {
  output: "outputs",
  delivered: "delivers",
  minted: "gives out",
};

const isOutput = ({ type, name }: RecordedEvent): boolean => type === "local" && Object.hasOwn(verbs, name);

const outputsOf = ({ eventLog }: Played): Results =>
  resultsOf(
    eventLog.all.filter(isOutput),
    ({ node, name }) => `${node}\n${verbs[name]}`,
    (event) =>
      String(fieldOf(event, "text") ?? fieldOf(event, "id") ?? JSON.stringify(fieldOf(event, "value"))),
  );

const hasClients = ({ record }: Played): boolean =>
  record.calls.some(({ call }) => call.request.kind === "data");

const crashed = "a crashed node";

/** A node's last label or role. What it had before a crash does not count. */
function endOf({ eventLog }: Played, node: NodeId): string | undefined {
  if (!isUpAt(eventLog, node, eventLog.last)) return crashed;
  const last = eventLog
    .lane(node)
    .findLast(({ type, name }) => type === "local" && ["start", "label", "raft-role"].includes(name));
  const text = last && (fieldOf(last, "text") ?? fieldOf(last, "role"));
  return text ? `“${text}”` : undefined;
}

/** A run without clients and outputs, such as an election, shows its result in the last labels or roles of its nodes. */
const labelsOf = (played: Played, nodes: readonly NodeId[]): Results =>
  new Map(
    nodes.flatMap((node) => {
      const end = endOf(played, node);
      return end === undefined ? [] : [[`${node}\nends as`, [end]]];
    }),
  );

const hasOutput = ({ eventLog }: Played, node: NodeId) => eventLog.lane(node).some(isOutput);

/** "In the end, A is down, and B and C are “prepared”." Null when there is nothing to say of any node. */
function endingOf({ left, right, scenario }: WhatIfRuns): string | null {
  const stateOf = (node: NodeId) => {
    const end = endOf(right, node);
    if (end !== undefined) return end === crashed ? "down" : end;
    return hasOutput(left, node) && !hasOutput(right, node) ? "still without a result" : null;
  };
  const parts = [...Map.groupBy(scenario.cluster.nodes, stateOf)].flatMap(([state, nodes]) =>
    state === null ? [] : `${listed(nodes)} ${nodes.length === 1 ? "is" : "are"} ${state}`,
  );
  const last = parts.pop();
  if (last === undefined) return null;
  return `In the end, ${[...parts, parts.length > 0 ? `and ${last}` : last].join(", ")}.`;
}

function shown(values: readonly string[]): string {
  if (values.length === 0) return "nothing";
  const first = values.slice(0, valuesMax).map((value) => shortened(value, valueMax + 12));
  return `${first.join(", then ")}${values.length > valuesMax ? " and more" : ""}`;
}

/** A sentence for each difference. Those who have the same one share it. `skipsAbsent`: the changed run has ended before it came to some. */
function differences(left: Results, right: Results, skipsAbsent: boolean): string[] {
  const found = [...new Set([...left.keys(), ...right.keys()])].flatMap((who) => {
    const [before, now] = [left.get(who) ?? [], right.get(who) ?? []];
    const places = Array.from({ length: Math.max(before.length, now.length) }, (_, place) => place);
    const first = places.find((place) => before[place] !== now[place]);
    if (first === undefined || (skipsAbsent && first === now.length)) return [];
    const from = places.length > valuesMax ? first : 0;
    const later = from === 0 ? "" : `, after ${from} as before,`;
    const [, subject = "", verb = ""] = /^(.*)\n(.*)$/s.exec(who)!;
    return {
      subject,
      verb,
      rest: `${later} ${shown(now.slice(from))} instead of ${shown(before.slice(from))}.`,
    };
  });
  return [...Map.groupBy(found, ({ verb, rest }) => verb + rest).values()].map((same) => {
    const { verb, rest } = same[0]!;
    const subjects = listed(same.map(({ subject }) => subject));
    return `${subjects} ${same.length > 1 ? verb.replace(/s\b/, "") : verb}${rest}`;
  });
}

/** The properties of an algorithm that the lesson names, and that this run breaks, or else keeps. */
const propertiesIn = ({ verdict }: Played, isBroken: boolean): string[] =>
  verdict.results.flatMap(({ detail }) =>
    isRecord(detail) && detail["isBroken"] === isBroken && typeof detail["property"] === "string"
      ? `“${detail["property"]}”`
      : [],
  );

/** Null when both runs break the same properties. */
function changedProperties({ left, right }: WhatIfRuns): string | null {
  const before = propertiesIn(left, true);
  const breaks = propertiesIn(right, true).filter((name) => !before.includes(name));
  const keeps = propertiesIn(right, false).filter((name) => before.includes(name));
  const [names, state] = breaks.length > 0 ? [breaks, "broken"] : [keeps, "not broken in this run"];
  return names.length === 0 ? null : `${listed(names)} ${names.length === 1 ? "is" : "are"} ${state}`;
}

/** As many as have room, and the number of the others. */
function inRoom(sentences: readonly string[], letters = lettersMax): string {
  if (sentences.length === 0) return "";
  const fitting = sentences.filter(
    (_, index) => sentences.slice(0, index + 1).join(" ").length < letters - 25,
  );
  const told = fitting.length > 0 ? fitting : [shortened(sentences[0]!, letters - 25)];
  const more = sentences.length - told.length;
  return [...told, ...(more > 0 ? [`${plural(more, "more difference")}.`] : [])].join(" ");
}

/** Without the words of the step, which may be a note of the author, and without advice on mending the file. */
const whyStuck = (broken: string): string =>
  broken
    .replace(/^(Step \d+) \(.*?\) (?=waited|could not|did not)/, "$1 ")
    .replace(
      /^(Step \d+) waited \S+ \S+ for (.*?)(?:, and there was none)?\.$/,
      "$1 waits in vain for this: $2.",
    )
    .replace(": restart it first", "");

/** What the nodes have done comes first, and the step at which the lesson stops last. */
function stuckOutcome(runs: WhatIfRuns, found: readonly string[], broken: string): Outcome {
  const ending = endingOf(runs);
  const told = ending === null ? found : [ending, ...found];
  const isShort = told.length > 0 && told[0]!.length <= headlineMax;
  const rest = isShort ? told.slice(1) : told;
  const why = shortened(`The lesson stops here. ${whyStuck(broken)}`, rest.length > 0 ? 95 : lettersMax);
  return {
    kind: "stuck",
    headline: isShort
      ? told[0]!
      : told.length > 0
        ? "The run takes another course."
        : "No node is down, and no result differs so far.",
    text: `${inRoom(rest, lettersMax - why.length)} ${why}`.trim(),
  };
}

export function outcomeOf(runs: WhatIfRuns): Outcome {
  const { left, right, scenario } = runs;
  const { broken, reachedEnd } = right.verdict;
  const isStuck = broken !== null && reachedEnd !== true;
  const answers = differences(answersOf(left), answersOf(right), isStuck).map(capitalised);
  const hasOutputs = outputsOf(left).size + outputsOf(right).size > 0;
  const resultsIn = (played: Played) =>
    hasOutputs || hasClients(left) || isStuck ? outputsOf(played) : labelsOf(played, scenario.cluster.nodes);
  const outputs = differences(resultsIn(left), resultsIn(right), isStuck);
  if (isStuck) return stuckOutcome(runs, [...outputs, ...answers], broken);
  const properties = changedProperties(runs);
  if (properties !== null || answers.length + outputs.length > 0)
    return {
      kind: "other",
      headline: properties === null ? "Another outcome." : `Another outcome: ${properties}.`,
      text: answers.length + outputs.length === 0 ? null : inRoom([...outputs, ...answers]),
    };
  const same = [
    ...(hasClients(left) ? ["the clients' answers"] : []),
    ...(resultsIn(left).size > 0 ? [`the nodes' ${hasOutputs ? "outputs" : "last roles"}`] : []),
  ];
  const lateMs = right.eventLog.last - left.eventLog.last;
  return {
    kind: "same",
    headline:
      same.length > 0
        ? `The same outcome: ${listed(same)} do not change.`
        : "This lesson has no answers or outputs to compare.",
    text: lateMs >= 100 ? `The run takes ${formatDuration(Math.round(lateMs / 100) * 100)} longer.` : null,
  };
}
