/** The words of a list of steps: values without the quotes of JSON, the topic, and what a fold holds. */
import { keyName } from "../../checks/describe.ts";
import { canonical, isList, isMap, type Value } from "../../checks/value.ts";
import { escapeLine } from "../../text/escape.ts";
import { listed } from "../../text/listed.ts";
import { messageOfLine } from "../../text/log-line.ts";
import { withCommas, counted } from "../../text/phrases.ts";
import { elapsed } from "../../text/time.ts";
import { isEverything, type Topic } from "./source.ts";
import type { Fold, Step, StepList } from "./types.ts";

/** A text keeps its quotes unless it is one word that cannot be taken for another type. */
export function describeValue(value: Value): string {
  if (isList(value)) return `[${value.map(describeValue).join(", ")}]`;
  if (isMap(value)) return `{${describeFields(value, ": ")}}`;
  const isWord = typeof value === "string" && /^(?!(?:null|true|false)$)\p{L}[\p{L}\d_:./-]*$/u.test(value);
  return isWord ? value : canonical(value);
}

/** "term 4, entries [1, 2]". */
export const describeFields = (fields: Readonly<Record<string, Value>>, separator = " "): string =>
  Object.entries(fields)
    .map(([name, value]) => name + separator + describeValue(value))
    .join(", ");

export const describeTopic = ({ keys, elements }: Topic): string =>
  listed([...keys.map(keyName), ...elements.map(describeValue)]);

/** Makes a test of whether a text has a key or element as a whole word: "lock:acct-4" names acct-4, "acct-41" does not. */
export function topicMatcher(topic: Topic): (text: string) => boolean {
  if (isEverything(topic)) return () => true;
  const names = [...topic.keys, ...topic.elements]
    .map((name) => (typeof name === "string" ? name : canonical(name)))
    .map((name) => name.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`));
  const pattern = new RegExp(String.raw`(?<![\p{L}\d$]|\d\.)(?:${names.join("|")})(?![\p{L}\d]|\.\d)`, "u");
  return (text) => pattern.test(text);
}

const nouns: Readonly<Record<Step["kind"], string>> = {
  operation: "client step",
  message: "message",
  statement: "statement",
  local: "local step",
  log: "log line",
  fault: "fault",
};

const quotedLettersMax = 70;

/** What a folded stretch holds: "12 messages, 3 lost messages and 1 log line". Of one node's log, it quotes the first line. */
export function describeStretch(steps: readonly Step[]): string {
  const [first] = steps;
  if (first !== undefined && steps.every(({ kind, lane }) => kind === "log" && lane === first.lane)) {
    const line = messageOfLine(first.text);
    const quoted =
      line.length > quotedLettersMax ? `${line.slice(0, quotedLettersMax).toWellFormed()}…` : line;
    return escapeLine(`${counted(steps.length, "log line")} of ${first.lane}, starting with “${quoted}”`);
  }
  const byNoun = Map.groupBy(steps, ({ kind, arrow }) => (arrow?.lost ? `lost ${arrow.lost}` : nouns[kind]));
  return listed([...byNoun].map(([noun, { length }]) => counted(length, noun)));
}

const foldedNouns: Readonly<Record<Fold, string>> = {
  stretch: "step",
  unrelated: "other step",
  undelivered: "undelivered message",
};

/** A sentence for the foot of a list: "212 other steps are folded." Null when nothing is folded for that reason. */
export function describeFold({ steps, omitted }: StepList, fold: Fold): string | null {
  const absent = omitted?.[fold] ?? 0;
  const count = steps.filter((step) => step.fold === fold).length + absent;
  if (count === 0) return null;
  const rest = absent === 0 ? "" : `; only the timeline has ${withCommas(absent)} of them`;
  return `${counted(count, foldedNouns[fold])} ${count === 1 ? "is" : "are"} folded${rest}.`;
}

/** The number, line or time of a step. A history that is over in a few milliseconds gets more digits. */
export function describePosition({ unit, steps }: StepList, { at }: Step): string {
  return unit === "ms" ? elapsed(at, steps.at(-1)!.at < 10 ? 0.001 : 1) : String(at);
}

export function laneText({ lane, arrow }: Step): string {
  if (arrow === undefined) return escapeLine(lane ?? "");
  return escapeLine(lane === arrow.to ? `${arrow.to} ← ${arrow.from}` : `${arrow.from} → ${arrow.to}`);
}

/** Null for a client that has only its place as a name, such as "at A": the row says that already. */
export const clientOfRow = ({ client }: Step): string | null =>
  client === undefined || client.startsWith("at ") ? null : client;

export function stepText(step: Step): string {
  const { kind, text, fields, answer, arrow, verdict } = step;
  const client = clientOfRow(step);
  return [
    kind === "log" ? `log: ${text}` : text,
    fields && `(${fields})`,
    answer && `⇒ ${answer}`,
    arrow?.lost && `[${arrow.lost} lost]`,
    verdict === "last right" && "[the last correct result]",
    client && `[by ${client}]`,
  ]
    .filter(Boolean)
    .join(" ");
}
