/**
 * The language of searches: `node:n2 kind:put key:user:* after:12s`, and plain words. An event must fit every term.
 *
 * A word with a colon is a plain word unless it begins with the name of a field, because keys have colons too. Patterns
 * are not regular expressions, so no search can take for ever.
 */
import { parseDuration } from "../../text/parse-duration.ts";
import type { Causality, Relation } from "../order/causality.ts";
import { text, texts } from "../../events/detail.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { EventLog } from "../event-log.ts";
import { failureOf, guessesOf, hostOf, traceOf } from "../imported/imported.ts";
import { laneName } from "../imported/sketched.ts";
import { detailOf, fieldOf, isLocal } from "../../events/typed.ts";
import { withoutExplanation } from "../proof.ts";

/** The session that is searched. Without `order`, causal relations cannot be asked for. */
export interface QueryScope {
  readonly eventLog: Pick<EventLog, "first" | "event">;
  readonly order?: Causality;
}

type Test = (event: RecordedEvent) => boolean;

interface Field {
  readonly example: string;
  readonly about: string;
  /** Returns the test, or what is wrong with the value. */
  readonly read: (value: string, scope: QueryScope | undefined) => Test | string;
}

/** Whether a text fits a pattern, given as the pieces between its stars. */
function fits(pieces: readonly string[], whole: string): boolean {
  if (pieces.length === 1) return whole === pieces[0];
  if (!whole.startsWith(pieces[0]!)) return false;
  let from = pieces[0]!.length;
  for (const piece of pieces.slice(1, -1)) {
    const at = whole.indexOf(piece, from);
    if (at === -1) return false;
    from = at + piece.length;
  }
  return whole.slice(from).endsWith(pieces.at(-1)!);
}

const pattern =
  (
    textsOf: (event: RecordedEvent, scope: QueryScope | undefined) => readonly (string | null | undefined)[],
  ): Field["read"] =>
  (value, scope) => {
    const pieces = value.split("*");
    return (event) =>
      textsOf(event, scope).some((each) => typeof each === "string" && fits(pieces, each.toLowerCase()));
  };

const writtenNameOf = (node: string | undefined, scope: QueryScope | undefined) =>
  node !== undefined && scope?.eventLog instanceof EventLog ? laneName(scope.eventLog, node) : node;

/** node-2 is also called n2, and a lane of a sketch or an import has the name in its file. */
const namesOf = (node: string | undefined, scope: QueryScope | undefined) => [
  node,
  node?.replace(/^node-/, "n"),
  writtenNameOf(node, scope),
];

const hasFailed = (event: RecordedEvent): boolean =>
  failureOf(event) !== null || isLocal(event, "error") || detailOf(event, "reply").ok === false;

const time =
  (isWanted: (since: number, limit: number) => boolean): Field["read"] =>
  (value, scope) => {
    const [, hours = 0, minutes, seconds] = /^(?:(\d+):)?(\d+):(\d\d(?:\.\d+)?)$/.exec(value) ?? [];
    const limit = parseDuration(minutes === undefined ? value : `${hours}h${minutes}m${seconds}s`);
    if (limit === null) return "takes a time since the first event, like 250ms, 12s or 1:30";
    return ({ at }) => isWanted(at - (scope?.eventLog.first ?? 0), limit);
  };

const related =
  (relation: Relation): Field["read"] =>
  (value, scope) => {
    const id = Number(value);
    if (scope?.order === undefined) return "cannot be used in this search";
    if (value === "selected") return "needs a selected event, or the number of an event";
    if (scope.eventLog.event(id) === undefined)
      return `takes the number of an event, and ${value} is not among these events`;
    const { order } = scope;
    // As in the counts of a light cone, only what nodes did is related.
    return (event) =>
      event.node !== labLane && event.type !== "lost" && order.relation(event.id, id) === relation;
  };

const fields = {
  node: {
    example: "n2",
    about: "in this lane; n2 is short for node-2",
    read: pattern((event, scope) => [...namesOf(event.node, scope), hostOf(event)]),
  },
  peer: {
    example: "n3",
    about: "messages to or from this node",
    read: pattern(({ peer }, scope) => namesOf(peer, scope)),
  },
  kind: {
    example: "put,lost",
    about: "an operation, a name, or send, receive, lost, local, failed, guessed",
    read: pattern((event) => [
      event.op,
      event.name,
      event.type,
      hasFailed(event) ? "failed" : null,
      guessesOf(event).length > 0 ? "guessed" : null,
    ]),
  },
  key: {
    example: "user:*",
    about: "about this key",
    read: pattern((each) => [each.key, ...texts(fieldOf(each, "keys"))]),
  },
  value: {
    example: '"John Doe"',
    about: "a client wrote or read this value",
    read: pattern((each) => [text(fieldOf(each, "value")), ...(fieldOf(each, "values") ?? [])]),
  },
  request: {
    example: "ID",
    about: "done for this request, or part of this trace",
    read: pattern((event) => [event.request, traceOf(event)]),
  },
  event: { example: "212", about: "the event with this number", read: pattern(({ id }) => [String(id)]) },
  after: { example: "12s", about: "at this time or later", read: time((since, limit) => since >= limit) },
  before: { example: "1:30", about: "earlier than this time", read: time((since, limit) => since < limit) },
  past: { example: "212", about: "happened before this event", read: related("before") },
  future: { example: "212", about: "happened after this event", read: related("after") },
  concurrent: { example: "212", about: "neither before nor after this event", read: related("concurrent") },
} satisfies Record<string, Field>;

/** An example of each field, with its meaning. */
export const queryHelp: readonly (readonly [example: string, about: string])[] = Object.entries(fields).map(
  ([name, { example, about }]) => [`${name}:${example}`, about],
);

interface Term {
  /** Null for a plain word. */
  readonly field: keyof typeof fields | null;
  /** One of them must fit. */
  readonly values: readonly string[];
  readonly isNegated: boolean;
}

const termPattern = new RegExp(
  `(-(?=\\S))?(?:(${Object.keys(fields).join("|")}):)?(?:"([^"]*)(?:"(?!\\S)|$)|(\\S*))`,
  "g",
);

/** A field whose value has not been typed yet is left out. */
export function termsOf(query: string): Term[] {
  return [...query.toLowerCase().matchAll(termPattern)]
    .map(([, minus, field, quoted, bare = ""]) => ({
      field: (field ?? null) as Term["field"],
      values: (quoted === undefined && field !== undefined ? bare.split(",") : [quoted ?? bare]).filter(
        Boolean,
      ),
      isNegated: minus !== undefined,
    }))
    .filter(({ values }) => values.length > 0);
}

/** Takes every word as it is written. */
export const plainTermsOf = (phrase: string): Term[] =>
  (phrase.toLowerCase().match(/\S+/g) ?? []).map((word) => ({
    field: null,
    values: [word],
    isNegated: false,
  }));

export interface Query {
  readonly isMatch: Test;
  /** One sentence about a mistake in the query. Nothing matches then. */
  readonly problem: string | null;
}

export function queryOf(terms: readonly Term[], scope?: QueryScope): Query {
  const tests: Test[] = [];
  for (const { field, values, isNegated } of terms) {
    const choices: Test[] = [];
    for (const value of values) {
      const test = field === null ? containing(value, scope) : fields[field].read(value, scope);
      if (typeof test === "string") return { isMatch: () => false, problem: `“${field}:” ${test}.` };
      choices.push(test);
    }
    tests.push((event) => choices.some((test) => test(event)) !== isNegated);
  }
  return { isMatch: (event) => tests.every((test) => test(event)), problem: null };
}

const containing =
  (word: string, scope: QueryScope | undefined): Test =>
  (event) => {
    const { node, name, key = "", peer = "", request = "", detail } = withoutExplanation(event);
    return `${node} ${writtenNameOf(node, scope)} ${name} ${key} ${peer} ${request} ${JSON.stringify(detail) ?? ""}`
      .toLowerCase()
      .includes(word);
  };

/** Words that every match contains, so that a database can skip most other events. */
export const requiredWords = (terms: readonly Term[]): string[] =>
  terms.flatMap(({ field, values, isNegated }) => {
    if (isNegated || values.length > 1) return [];
    if (field === null) return values[0]!.split(/\s+/);
    return ["key", "value", "request"].includes(field) ? (values[0]!.match(/[\w:.-]+/g) ?? []) : [];
  });

export const isCausal = (query: string): boolean =>
  termsOf(query).some(({ field }) => field === "past" || field === "future" || field === "concurrent");

/** Replaces "selected" by the number of the event, so that the matches stay the same while one goes through them. */
export const withSelected = (query: string, id: number | null): string =>
  id === null
    ? query
    : query.replaceAll(/(?<=(?:^|\s)-?(?:past|future|concurrent):)selected\b/gi, String(id));
