/** Words for nodes, messages and the operations of all workloads. */
import { withCommas } from "../../text/phrases.ts";
import { nameOf } from "../../checks/edn.ts";
import { type MicroOperation, stepsOf } from "../../checks/transactions/steps.ts";
import type { Operation } from "../../checks/types.ts";
import { inShort, isList, isMap, type Value } from "../../checks/value.ts";
import { listed } from "../../text/listed.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import { naturalOrder } from "../../trace/event-log.ts";

const namedMax = 5;
const barLengthMax = 56;

/** The items of a list. Any other value has none. */
export const listIn = (value: Value | undefined): readonly Value[] =>
  value !== undefined && isList(value) ? value : [];

/** "n3 and n4", or "n1, n2, n3, n4 and 9 more nodes". */
export function nodeList(nodes: readonly string[]): string {
  const all = [...new Set(nodes)].sort(naturalOrder);
  const named = all.slice(0, namedMax - 1);
  return listed(all.length <= namedMax ? all : [...named, `${all.length - named.length} more nodes`]);
}

export const withArticle = (word: string): string => `${/^[aeio]|^u(?!ni)/i.test(word) ? "an" : "a"} ${word}`;

/** The operation in one word: "write", "transaction". */
export const nounOf = ({ f }: Operation): string =>
  f === "txn" ? "transaction" : f === "generate" ? "request" : f;

/** "a BROADCAST". The bytes of a server are named "DATA" without a decoder, and an HTTP response by its status. */
export const aMessage = ({ name }: RecordedEvent): string =>
  name === "DATA" ? "a message" : /^\d{3}$/.test(name) ? `a response ${name}` : withArticle(name);

export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${withCommas(count)} ${count === 1 ? one : many}`;

/** The sentence that counts the other failures: "3 more values are missing." None when there are no others. */
export const andMore = (others: number, one: string, many: string): string[] =>
  others > 0 ? [`${counted(others, `more ${one}`, `more ${many}`)}.`] : [];

export const shown = (value: Value | undefined): string =>
  value === null || value === undefined ? "nothing" : inShort(value, 40);

/** The key and the message of Kafka's send, and its offset if it was acknowledged. */
export function sentBy({ input, output }: Operation): {
  key: string;
  message: Value;
  offset: Value | undefined;
} {
  const [, key = null, message = null] = listIn(listIn(input)[0]);
  return { key: nameOf(key), message, offset: listIn(listIn(listIn(output)[0])[2])[0] };
}

/** The offsets that a poll returned for a key. */
function polledBy({ output }: Operation, key: string | null): Value[] {
  const messages = listIn(listIn(output)[0])[1];
  const pairs = isMap(messages) && key !== null && Object.hasOwn(messages, key) ? messages[key] : [];
  return listIn(pairs).map((pair) => listIn(pair)[0] ?? null);
}

/** The steps on these keys; all of them when none is on these. */
function stepsOn(operation: Operation, keys: readonly (string | null)[]): readonly MicroOperation[] {
  const steps = stepsOf(operation);
  const some = steps.filter(({ key }) => keys.includes(key));
  return some.length > 0 ? some : steps;
}

/** "wrote 2 to key 1 and read 3 from key 2". */
export function stepWords(operation: Operation, keys: readonly (string | null)[]): string {
  const words = stepsOn(operation, keys).map(({ kind, key, value }) => {
    if (kind !== "r") return `${kind === "w" ? "wrote" : "appended"} ${shown(value)} to key ${key}`;
    return operation.outcome === "ok" ? `read ${shown(value)} from key ${key}` : `read key ${key}`;
  });
  return listed(words);
}

/** The request: "a write of 4 to key 3". */
export function requestOf(operation: Operation, about: string | null = null): string {
  const { f, key, input } = operation;
  const [from, to] = listIn(input);
  if (f === "txn" && stepsOf(operation).length === 0) return "a transaction without steps";
  if (f === "txn") return `a transaction that ${stepWords(operation, [about])}`;
  if (f === "cas") return `a cas of key ${key} from ${shown(from)} to ${shown(to)}`;
  if (f === "write") return `a write of ${shown(input)} to key ${key}`;
  if (f === "send") return `a send of ${shown(sentBy(operation).message)} to key ${sentBy(operation).key}`;
  if (f === "generate") return "a request for an id";
  if (f === "assign") return "a list_committed_offsets";
  const name = withArticle(operation.isFinal ? `final ${f}` : f);
  if (key !== null) return `${name} of key ${key}`;
  return input === null || f === "poll" ? name : `${name} of ${shown(input)}`;
}

/** The answer of an operation that succeeded, as far as it concerns the key. Null when it only says "ok". */
function answerOf(operation: Operation, key: string | null): string | null {
  const { f, output } = operation;
  if (f === "send") return `offset ${shown(sentBy(operation).offset)}`;
  if (f === "read" && listIn(output).length > namedMax) return counted(listIn(output).length, "value");
  if (f !== "poll") return ["read", "echo", "generate"].includes(f) ? shown(output) : null;
  if (key === null) return null;
  const offsets = polledBy(operation, key);
  if (offsets.length === 0) return `no message of key ${key}`;
  return `${offsets.length === 1 ? "offset" : "offsets"} ${inShort(offsets).slice(1).replace(/]$/, "").replaceAll(",", ", ")} of key ${key}`;
}

/** A server says with "false" that a cas has found another value. */
const isRefusal = ({ f, output }: Operation): boolean => f === "cas" && output === false;

/** These two errors are judged as answers, so a proof must say which one it was. */
const errorWords: Readonly<Record<string, string>> = {
  "key-does-not-exist": "error 20 (no such key)",
  "precondition-failed": "error 22 (another value)",
};

/** "n1 answered a read of key 3 with 2 at 4.213 s". */
export function deedOf(operation: Operation, node: string, time: string, key: string | null): string {
  const request = requestOf(operation, key);
  if (operation.outcome === "unknown")
    return `at ${time}, ${node} got ${request}, and gave no definite answer`;
  if (operation.outcome === "fail")
    return `at ${time}, ${node} answered ${request} with ${errorWords[operation.error ?? ""] ?? "an error"}`;
  const answer = answerOf(operation, key);
  if (isRefusal(operation)) return `at ${time}, ${node} refused ${request}`;
  if (answer !== null) return `at ${time}, ${node} answered ${request} with ${answer}`;
  return `at ${time}, ${node} ${operation.f === "txn" ? "committed" : "acknowledged"} ${request}`;
}

export const shortened = (text: string): string =>
  text.length <= barLengthMax ? text : `${text.slice(0, barLengthMax - 1)}…`;

/** A long list is shown by both of its ends. */
function endsOf(value: Value): string {
  const items = listIn(value).map((item) => inShort(item, 6));
  return items.length > 5
    ? `[${[...items.slice(0, 2), "…", ...items.slice(-2)].join()}]`
    : inShort(value, 20);
}

/** The text of an operation's bar: "cas 1→2: ok". */
export function barOf(operation: Operation, ...keys: readonly (string | null)[]): string {
  const { f, input, outcome } = operation;
  const result = { ok: isRefusal(operation) ? "refused" : null, fail: "failed", unknown: "no answer" }[
    outcome
  ];
  if (f === "txn") {
    const steps = stepsOn(operation, keys).map(({ kind, key, value }) => {
      const what = value === null ? "nothing" : endsOf(value);
      return kind === "r"
        ? `read key ${key}: ${what}`
        : `${kind === "w" ? "write" : kind} ${what} to key ${key}`;
    });
    return shortened(`${result === null ? "" : `${result}: `}${[...new Set(steps)].join(", ")}`);
  }
  const asked =
    f === "cas" ? listIn(input).map(shown).join("→") : f === "send" ? shown(sentBy(operation).message) : null;
  const argument = asked ?? (input === null || f === "poll" || f === "echo" ? "" : shown(input));
  const answer = result ?? answerOf(operation, keys[0] ?? null)?.replace(/ of key .*$/, "") ?? "ok";
  return shortened(`${`${f} ${argument}`.trim()}: ${answer}`);
}
