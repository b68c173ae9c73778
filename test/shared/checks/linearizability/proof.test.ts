/** Proofs stay short and say the right thing, however long the history is and whenever the time is up. */
import { describe, expect, it } from "vitest";
import { checkAnswers } from "../../../../shared/checks/check-answers.ts";
import { likelyInitial } from "../../../../shared/checks/answers/initial.ts";
import type { ModelName } from "../../../../shared/checks/model-table.ts";
import type { ModelOptions } from "../../../../shared/checks/types.ts";
import { noLimits } from "../histories.ts";
import { historyOf } from "./histories.ts";

const times = (count: number, text: (at: number) => string) =>
  Array.from({ length: count }, (_, at) => text(at)).join(";");
const upTo = (count: number) => Array.from({ length: count }, (_, at) => at);
const check = (model: ModelName, text: string, options: ModelOptions = {}) =>
  checkAnswers(model, historyOf(text), noLimits, options);

const alternating = times(100, (at) => `A write@x ${1 + (at % 2)}; A ok`);

/** Each ends with one wrong answer, and has the length of its proof. */
const long: readonly (readonly [ModelName, string, string, number])[] = [
  ["counter", "a lost add", `${times(4000, () => "A add 1; A ok 1")}; B read; B ok 3999`, 4],
  ["counter", "an impossible sum", `${times(60, () => "A add 2; A ok")}; A add 2; B read; B ok 121`, 1],
  ["counter", "a doubled inc", `${times(60, (at) => `A inc; A ok ${at + 1}`)}; B inc; B ok 60`, 2],
  [
    "counter",
    "adds that cancel",
    `${times(60, () => "A add 2; A ok")}; C add 3; C info; D add -7; B read; B ok 118`,
    4,
  ],
  ["register", "a stale read", `${alternating}; B read@x; B ok 1`, 3],
  ["register", "a read that goes back", `${alternating}; A write@x 1; B read@x; B ok 1; B read@x; B ok 2`, 4],
  ["lin-kv", "a wrong mismatch", `${alternating}; B cas@x [2,3]; B ok false`, 2],
  [
    "mutex",
    "a second holder",
    `${times(200, () => "A acquire; A ok; A release; A ok")}; A acquire; A ok; B acquire; B ok`,
    2,
  ],
  [
    "set",
    "a lost add",
    `${times(300, (at) => `A add ${at}; A ok`)}; B read; B ok [${upTo(300).toSpliced(7, 1).join()}]`,
    2,
  ],
  [
    "list-append",
    "a lost append",
    `${times(300, (at) => `A append ${at}; A ok`)}; B read; B ok [${upTo(299).join()}]`,
    2,
  ],
  [
    "kv-append",
    "a lost append",
    `${times(100, () => 'A put@x "a"; A ok; A append@x "a"; A ok')}; B get@x; B ok "a"`,
    3,
  ],
  [
    "queue",
    "a skipped value",
    `${times(300, (at) => `A enqueue ${at}; A ok; A dequeue; A ok ${at}`)}; A enqueue -1; A ok; A enqueue -2; A ok; B dequeue; B ok -2`,
    3,
  ],
];

describe.each(long)("%s with %s", (model, _, text, length) => {
  const history = historyOf(text);

  it("has a short proof, which comes after the verdict", () => {
    const told: string[] = [];
    const { summary, counterExample } = checkAnswers(model, history, noLimits, {
      onInvalid: (it) => told.push(it),
    });
    expect(told).toEqual([summary]);
    expect(counterExample!.operations.length).toBe(length);
    expect(counterExample!.operations).toContain(history.at(-1));
    expect(counterExample!.why.length).toBeLessThan(10);
  });

  it("stays invalid, with a short proof, when the time is up after the verdict", () => {
    let isLate = false;
    const limits = { ...noLimits, isTimeUp: () => isLate };
    const { verdict, counterExample } = checkAnswers(model, history, limits, {
      onInvalid: () => (isLate = true),
    });
    expect(verdict).toBe("invalid");
    expect(counterExample!.operations.length).toBeLessThanOrEqual(6);
    expect(counterExample!.operations).toContain(history.at(-1));
  });

  it("is unknown when the time is up at the start", () => {
    expect(checkAnswers(model, history, { ...noLimits, isTimeUp: () => true }).verdict).toBe("unknown");
  });
});

it("tells where the search got stuck when there is no time for more", () => {
  let isLate = false;
  const history = historyOf(
    "A acquire; A ok; B release; B ok; C acquire; C ok; D acquire; D ok; C release; C ok",
  );
  const limits = { ...noLimits, isTimeUp: () => isLate };
  expect(
    checkAnswers("mutex", history, limits, { onInvalid: () => (isLate = true) }).counterExample!.why,
  ).toEqual([
    "No order of the operations on the mutex gets past the return of the acquire by process D.",
    "One of the orders that get furthest ends with the acquire by process A, then the release by process B, then the acquire by process C.",
    "After that, the mutex is held, but the acquire by process D could not have succeeded.",
    "The whole proof has more operations; only those at the contradiction are shown.",
    "A smaller example may exist: the time was up during the search for one.",
    expect.stringContaining("do not show which answer is wrong"),
  ]);
});

it("sums up the additions before a wrong read", () => {
  const adds = times(50, () => "A add 2; A ok");
  expect(
    check("counter", `${adds}; C add 5; B read; B ok 106`, { initial: 0.5 }).counterExample!.why,
  ).toEqual([
    "Process B read 106.",
    "50 additions had returned before it began, and 1 more may have taken effect before it returned.",
    "So in every order the counter is 105.5 or less at that read.",
    "Only the last 3 additions are shown.",
  ]);
});

it.each<[ModelName, string, ModelOptions, string]>([
  [
    "lin-kv",
    "A read@x; A ok null",
    { initial: 0 },
    "a read found nothing in x, which had a value from the start",
  ],
  [
    "lin-kv",
    "A write@x 1; A ok; A read@x; A ok 0",
    { initial: 0 },
    "a read found 0 in x, after 1 had been written",
  ],
  [
    "lin-kv",
    "A write@x 1; A ok; A cas@x [1,2]; A ok false",
    {},
    "a cas did not find 1 in x, after 1 had been written",
  ],
  [
    "kv",
    "A put@x 1; A ok; A delete@x; A ok; A get@x; A ok 1",
    {},
    "a get found 1 in x, after it had been deleted",
  ],
])("%s names the plain mistake in %s", (model, text, options, mistake) => {
  expect(check(model, text, options).summary).toBe(`Not linearizable: ${mistake}.`);
});

it("calls a cas that found no key a cas", () => {
  const history = historyOf("A write@x 1; A ok; B cas@x [1,2]; B fail").map((operation) =>
    operation.outcome === "fail" ? { ...operation, error: "key-does-not-exist" } : operation,
  );
  expect(checkAnswers("lin-kv", history, noLimits).summary).toBe(
    "Not linearizable: a cas found nothing in x, after 1 had been written.",
  );
});

it("does not name a read by the value in its request", () => {
  const { why } = check("queue", "A enqueue 1; A ok; B dequeue 1; B ok null").counterExample!;
  expect(why[0]).toBe("The enqueue of 1 by process A had returned before the dequeue by process B began.");
});

const blame = (text: string) =>
  check("register", text).counterExample!.why.filter((it) => it.includes("as failed"));

describe("a failed write", () => {
  const failure = "F write 1; F fail";

  it("is named when only it wrote the value, however long ago", () => {
    expect(blame(`${failure}; ${times(50, () => "A write 2; A ok")}; B read; B ok 1`)).toEqual([
      expect.stringMatching(/^The write of 1 by process F .* and yet its effect is seen/),
    ]);
  });

  it("is named when it would explain a stale read, and not when other answers lie between", () => {
    const written = "A write 1; A ok; A write 2; A ok";
    expect(blame(`${written}; ${failure}; B read; B ok 1`)).toHaveLength(1);
    expect(blame(`${failure}; ${written}; B read; B ok 1`)).toEqual([]);
    expect(blame(`${written}; ${failure}; B read; B ok 2; B read; B ok 1`)).toEqual([]);
  });
});

const likely = (model: ModelName, text: string, limits = noLimits) =>
  likelyInitial(model, historyOf(text), check(model, text), limits);

describe("the likely initial value", () => {
  it("is found for a key, and for a lock", () => {
    expect(likely("lin-kv", "A cas@x [0,1]; A ok")).toEqual({ value: 0, explains: true });
    expect(likely("mutex", "A release; A ok")).toEqual({ value: true, explains: true });
  });

  it("may be a value that is written only after it was read", () => {
    const early = "A read; A ok 0; A write 1; A ok; A write 0; A ok";
    expect(likely("register", early)).toEqual({ value: 0, explains: true });
    expect(likely("register", `${early}; A read; A ok 1`)).toEqual({ value: 0, explains: false });
    expect(likely("register", "A write 1; A ok; A read; A ok 0; A write 0; A ok")).toBeNull();
  });

  it("is not a value that a cas wrote", () => {
    expect(likely("register-cas", "A cas [null,1]; A ok; A write 2; A ok; A read; A ok 1")).toBeNull();
  });

  it("is not looked for when the time is up", () => {
    expect(likely("register", "A read; A ok 0", { ...noLimits, isTimeUp: () => true })).toBeNull();
  });
});
