/** Tests what a verdict on a linearizable object says, with the naive twins of the models and no code of the checker. */
import { expect } from "vitest";
import type { CounterExample, History, Operation, Order } from "../../../../shared/checks/types.ts";
import type { Value } from "../../../../shared/checks/value.ts";
import { forgotten, isExplainable, type Spec } from "../../checks/linearizability/histories.ts";

export const isBefore = (a: Operation, b: Operation) => a.outcome === "ok" && a.returned < b.invoked;
const isLooking = ({ f }: Operation) => ["read", "get", "contains"].includes(f);
const changedNothing = (operation: Operation) =>
  isLooking(operation) ||
  (operation.outcome === "ok" && operation.output === (operation.f === "dequeue" ? null : false));
const json = (value: unknown) => JSON.stringify(value);

/** The state that words such as "holds [1, 2]" or "is free" stand for. */
function stateIn(words: string, model: string): Value {
  const [, verb, rest] = /^(holds|is|has|lacks) (.*)$/.exec(words)!;
  if (verb === "has" || verb === "lacks") return verb === "has" ? [JSON.parse(rest!)] : [];
  if (rest === "empty") return model === "kv-append" ? "" : [];
  if (model === "set") return (JSON.parse(`[${rest!.slice(1, -1)}]`) as number[]).sort((a, b) => a - b);
  return JSON.parse({ nothing: "null", free: "false", held: "true" }[rest!] ?? rest!) as Value;
}

/** An object of the model, or one element of a set where the words speak only of that. */
class Twin {
  readonly #spec: Spec;
  readonly #model: string;
  readonly #element: Value | undefined;

  constructor(model: string, spec: Spec, words: string) {
    this.#spec = spec;
    this.#model = model;
    const element = model === "set" ? /(?:has|lacks) (\d+)/.exec(words)?.[1] : undefined;
    this.#element = element === undefined ? undefined : Number(element);
  }

  #narrowed(state: Value): Value {
    if (this.#model !== "set") return state;
    const elements = (state as number[]).toSorted((a, b) => a - b);
    return this.#element === undefined ? elements : elements.filter((each) => each === this.#element);
  }

  get initial(): Value {
    return this.#narrowed(this.#spec.initial);
  }

  stateIn(words: string): Value {
    return stateIn(words, this.#model);
  }

  /** The state after the operation. Undefined when it cannot give its answer. */
  after(state: Value, { f, input, output, outcome }: Operation): Value | undefined {
    const result = this.#spec.act(state, f, input);
    if (result === undefined) return undefined;
    const [next, answer] = result;
    // Without an answer, a cas or dequeue that has no effect is as if it had never happened.
    if (outcome !== "ok")
      return (f === "cas" && answer === false) || (f === "dequeue" && answer === null)
        ? undefined
        : this.#narrowed(next);
    const form = this.#spec.answers(f);
    const given =
      this.#element !== undefined && f === "read" ? this.#narrowed([...new Set(output as number[])]) : output;
    return form === null || form(answer) === form(given) ? this.#narrowed(next) : undefined;
  }

  /** The states in which an order may begin whose first step shows the state. */
  startsOf({ input, output }: Operation): Value[] {
    const expected = Array.isArray(input) ? [input[0] as Value] : [];
    const counts =
      typeof output === "number" && this.#model === "counter" ? [output - Number(input ?? 1)] : [];
    return this.#model === "mutex"
      ? [true, false]
      : [...expected, ...counts, output ?? this.#spec.initial, output];
  }
}

const nextAmong = (left: History) =>
  left.filter((b) => !left.some((a) => isBefore(a, b)) && !(isLooking(b) && b.outcome !== "ok"));

function longest(twin: Twin, left: History, state: Value): number {
  const lengths = nextAmong(left).map((operation) => {
    const after = twin.after(state, operation);
    return after === undefined
      ? 0
      : 1 +
          longest(
            twin,
            left.filter((other) => other !== operation),
            after,
          );
  });
  return Math.max(0, ...lengths);
}

/** Follows the steps, which the times and the model must allow. Returns what is left. */
function follow(twin: Twin, all: History, start: Value, steps: History, states?: readonly string[]) {
  let [state, left] = [start, all];
  for (const [at, step] of steps.entries()) {
    expect(nextAmong(left), `the times allow step ${at + 1}`).toContain(step);
    state = twin.after(state, step)!;
    expect(state, `the model allows step ${at + 1}`).not.toBeUndefined();
    if (states) expect(twin.stateIn(states[at]!), `the state after step ${at + 1}`).toEqual(state);
    left = left.filter((other) => other !== step);
  }
  return { state, left };
}

/** What a reason says of the operation's own request and answer. */
function checkOwnWords({ f, input, output, outcome }: Operation, words: string): void {
  const expected =
    f === "cas" ? `expected ${json((input as Value[])[0]).replace("null", "nothing")} and ` : "";
  const asked = f === "read" ? /find (\d+)|found (\d+)/.exec(words)?.slice(1).join("") : json(input);
  const has = f === "read" ? Array.isArray(output) && output.includes(Number(asked)) : output === true;
  const allowed =
    outcome !== "ok"
      ? ["can have no effect"]
      : f === "cas"
        ? output === false
          ? [`${expected}was refused`, "found another value"]
          : [`${expected}succeeded`, "could not have succeeded"]
        : f === "acquire" || f === "release"
          ? ["succeeded", "could not have succeeded"]
          : [
              output === null ? "found nothing" : `answered ${sorted(output)}`,
              `can answer ${json(output)}`,
              `${has ? "found" : "did not find"} ${asked}`,
            ];
  expect(allowed).toContain(words);
}

const sorted = (value: Value) =>
  typeof value === "object" && !Array.isArray(value) ? JSON.stringify(value, ["a", "b"]) : json(value);

function checkOrder(model: string, spec: Spec, all: History, order: Order): void {
  const { object, start, steps, blocked } = order;
  const twin = new Twin(model, spec, [start, ...steps.map(({ state }) => state)].join());
  const withId = (id: number) => all.find((operation) => operation.id === id)!;
  const taken = steps.map(({ operation }) => withId(operation));
  const first =
    start === undefined
      ? twin.startsOf(taken[0]!).find((state) => twin.after(state, taken[0]!) !== undefined)!
      : twin.initial;
  if (start !== undefined) expect(twin.stateIn(start)).toEqual(first);
  const { state, left } = follow(
    twin,
    all,
    first,
    taken,
    steps.map((step) => step.state),
  );
  expect(longest(twin, all, first), "the longest order").toBe(steps.length);
  expect(new Set(blocked.map(({ operation }) => withId(operation))), "all that may be next").toEqual(
    new Set(nextAmong(left)),
  );
  for (const { operation, reason } of blocked) {
    expect(twin.after(state, withId(operation)), reason).toBeUndefined();
    const [, own, needed, now] = new RegExp(
      `^(.*?)(?: only if ${object} (.*), but it|(?:, but|, although| while) ${object}) (.*)$`,
    ).exec(reason)!;
    checkOwnWords(withId(operation), own!);
    expect(twin.stateIn(now!), reason).toEqual(state);
    if (needed !== undefined)
      expect(twin.after(twin.stateIn(needed), withId(operation)), reason).not.toBeUndefined();
  }
}

/** The operation that a sentence calls "the write of 1 by process 2". Only one may fit. */
function namedIn(all: History, name: string): Operation {
  const [, f, input, process, id] =
    /^[Tt]he (\w+)(?: of (?!x )(\S+))?(?: \w+ x)? by process (\w+)(?: \(operation (\d+)\))?$/.exec(name)!;
  const fitting = all.filter(
    (each) =>
      each.f === f &&
      each.process === process &&
      sorted(each.input) === (input ?? "null") &&
      (id === undefined || each.id === Number(id)),
  );
  expect(fitting, name).toHaveLength(1);
  return fitting[0]!;
}

const name = String.raw`[Tt]he \w+ (?:\S+ ){0,4}by process \w+(?: \(operation \d+\))?`;

/** Tests the sentences about times and orders. Returns how many there were. */
function checkSentences(model: string, spec: Spec, all: History, why: readonly string[]): number {
  const twin = new Twin(
    model,
    spec,
    why.filter((sentence) => /the set (has|lacks)|x (has|lacks) \d+,/.test(sentence)).join(),
  );
  const supposed = why
    .map((sentence) => /^Suppose that (?:x|the \w+) (.*) before these/.exec(sentence)?.[1])
    .find(Boolean);
  const start = supposed === undefined ? twin.initial : twin.stateIn(supposed);
  return why.filter((sentence) => {
    const times = new RegExp(`^(${name}) had returned before (${name}) began`).exec(sentence);
    if (times) expect(isBefore(namedIn(all, times[1]!), namedIn(all, times[2]!)), sentence).toBe(true);
    const open = new RegExp(`^(${name}) got no answer`).exec(sentence);
    if (open) expect(namedIn(all, open[1]!).outcome, sentence).toBe("unknown");
    const end = new RegExp(
      `(?:[Aa]t the start|[Aa]fter ((?:${name}, (?:then )?)+)) ?(?:x|the \\w+) ((?:holds|is|has|lacks) .*?), but (.*)\\.$`,
    ).exec(sentence);
    if (end === null) return times !== null || open !== null;
    const [steps, stuck] = [end[1] ?? "", end[3]!].map((text) =>
      [...text.matchAll(new RegExp(name, "g"))].map(([each]) => namedIn(all, each)),
    );
    const { state } = follow(twin, all, start, steps!);
    expect(twin.stateIn(end[2]!), sentence).toEqual(state);
    for (const operation of stuck!) expect(twin.after(state, operation), sentence).toBeUndefined();
    return true;
  }).length;
}

/** `history` has one key. Returns the number of sentences that were tested. */
export function checkLinearProof(
  model: string,
  spec: Spec,
  history: History,
  example: CounterExample,
): number {
  const { operations, order, blame, leftOut, why } = example;
  const all = [...operations, ...(order?.others ?? [])];
  expect(history).toEqual(expect.arrayContaining(all));
  const happened = history.filter(({ outcome }) => outcome !== "fail");
  if (leftOut !== undefined) expect(leftOut).toBe(happened.length - all.length);
  const guilty = history[blame!.operation]!;
  const upTo = (isKept: (operation: Operation) => boolean) =>
    happened
      .filter((each) => isKept(each) || !changedNothing(each))
      .map((each) => (isKept(each) ? each : forgotten(each)));
  const isEarlier = (each: Operation) =>
    (example.isAbridged === true || operations.includes(each)) && each.returned < guilty.returned;
  expect(
    isExplainable(
      upTo((each) => each === guilty || isEarlier(each)),
      spec,
    ),
    "no order gets past the guilty one",
  ).toBe(false);
  // These are wrong whether or not the answers before them are.
  if (
    !/had (been written|been deleted|a value)|(nobody|no successful operation) had|additions? so far/.test(
      blame!.reason,
    )
  )
    expect(isExplainable(upTo(isEarlier), spec), "the answers before it are possible").toBe(true);
  for (const failure of example.failures ?? []) {
    expect(history).toContainEqual(failure);
    expect(failure.outcome === "fail" || changedNothing(failure)).toBe(true);
    const withEffect = [...upTo((each) => each === guilty), { ...forgotten(failure), returned: Infinity }];
    expect(isExplainable(withEffect, spec), "the failure would explain the answer").toBe(true);
  }
  if (order !== undefined) {
    expect(order.blocked[0]!.operation).toBe(guilty.id);
    checkOrder(model, spec, all, order);
    const first = history[order.steps[0]?.operation ?? guilty.id]!;
    const isSum =
      /append|counter|queue/.test(model) ||
      order.steps.some(({ state }) => state.includes("{") && model === "set");
    const isReplaced = (each: Operation) =>
      (order.start === undefined && each.invoked < first.returned) ||
      all.some((put) => put.f === "put" && isBefore(each, put));
    const lacking = happened.filter(
      (each) => isBefore(each, guilty) && !changedNothing(each) && !all.includes(each) && !isReplaced(each),
    );
    if (isSum) expect(lacking, "a state that sums up changes has all that were acknowledged").toEqual([]);
  }
  return checkSentences(model, spec, all, why);
}
