/** Says what a what-if has changed for the clients, and in what the nodes give out. */
import { formatDuration } from "../../../scenario/phrases.ts";
import type { CallRecord } from "../../../scenario/run.types.ts";
import { listed } from "../../../text/listed.ts";
import { capitalised, plural } from "../../../text/phrases.ts";
import type { Both } from "../../../trace/compare/comparison.ts";
import { isRecord } from "../../../trace/detail.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { fieldOf } from "../../../trace/typed.ts";
import { shortened } from "../../story/labels.ts";
import type { Played } from "./runs.ts";

export interface Outcome {
  readonly kind: "same" | "other" | "stuck";
  readonly headline: string;
  /** The first differences, or why the script cannot go on. */
  readonly text: string | null;
}

/** Results by who got them, in their order. A key has two lines: "the read of k at A" and "gets". */
type Results = ReadonlyMap<string, readonly string[]>;

const valueMax = 24;
const valuesMax = 3;
/** Two lines below the headline. */
const lettersMax = 195;

function answerOf({ call: { request }, answer }: CallRecord): string {
  if (answer === null) return "no answer";
  if (!answer.ok) return `the error “${answer.code.replaceAll("_", " ")}”`;
  if (answer.result !== undefined) return shortened(JSON.stringify(answer.result), valueMax);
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

const outputsOf = ({ history }: Played): Results =>
  resultsOf(
    history.all.filter(isOutput),
    ({ node, name }) => `${node}\n${verbs[name]}`,
    (event) =>
      String(fieldOf(event, "text") ?? fieldOf(event, "id") ?? JSON.stringify(fieldOf(event, "value"))),
  );

const hasClients = ({ record }: Played): boolean =>
  record.calls.some(({ call }) => call.request.kind === "data");

/** A run without clients and outputs, such as an election, shows its result in the last labels or roles of its nodes. */
function labelsOf({ history }: Played): Results {
  const last = history.lanes.flatMap(
    (node) =>
      history
        .lane(node)
        .findLast(({ type, name }) => type === "local" && ["label", "raft-role"].includes(name)) ?? [],
  );
  return resultsOf(
    last,
    ({ node }) => `${node}\nends as`,
    (event) => `“${fieldOf(event, "text") ?? fieldOf(event, "role")}”`,
  );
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

/** The properties of an algorithm that the lesson names, and that this run breaks. */
const brokenIn = ({ verdict }: Played): string[] =>
  verdict.results.flatMap(({ detail }) =>
    isRecord(detail) && detail["isBroken"] === true && typeof detail["property"] === "string"
      ? `“${detail["property"]}”`
      : [],
  );

/** As many as have room, and the number of the others. */
function inRoom(sentences: readonly string[]): string {
  const fitting = sentences.filter(
    (_, index) => sentences.slice(0, index + 1).join(" ").length < lettersMax - 25,
  );
  const told = fitting.length > 0 ? fitting : [shortened(sentences[0]!, lettersMax - 25)];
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

export function outcomeOf({ left, right }: Both<Played>): Outcome {
  const { broken, reachedEnd } = right.verdict;
  const isStuck = broken !== null && reachedEnd !== true;
  const answers = differences(answersOf(left), answersOf(right), isStuck).map(capitalised);
  const hasOutputs = outputsOf(left).size + outputsOf(right).size > 0;
  const resultsIn = hasOutputs || hasClients(left) || isStuck ? outputsOf : labelsOf;
  const outputs = differences(resultsIn(left), resultsIn(right), isStuck);
  if (isStuck) {
    return {
      kind: "stuck",
      headline: "The script cannot go on.",
      text: inRoom([whyStuck(broken), ...outputs, ...answers]),
    };
  }
  const breaks = brokenIn(right).filter((name) => !brokenIn(left).includes(name));
  if (breaks.length + answers.length + outputs.length > 0)
    return {
      kind: "other",
      headline:
        breaks.length > 0
          ? `Another outcome: ${listed(breaks)} ${breaks.length === 1 ? "is" : "are"} broken.`
          : "Another outcome.",
      text: answers.length + outputs.length === 0 ? null : inRoom([...outputs, ...answers]),
    };
  const same = [
    ...(hasClients(left) ? ["the clients' answers"] : []),
    ...(resultsIn(left).size > 0 ? [`the nodes' ${hasOutputs ? "outputs" : "last roles"}`] : []),
  ];
  const lateMs = right.history.last - left.history.last;
  const remarks = [
    ...(lateMs >= 100 ? [`The run takes ${formatDuration(Math.round(lateMs / 100) * 100)} longer.`] : []),
    ...(left.verdict.verdict === "holds" && right.verdict.verdict !== "holds"
      ? ["Not all that the lesson expects of its run still holds."]
      : []),
  ];
  return {
    kind: "same",
    headline:
      same.length > 0
        ? `The same outcome: ${listed(same)} do not change.`
        : "This lesson has no answers or outputs to compare.",
    text: remarks.join(" ") || null,
  };
}
