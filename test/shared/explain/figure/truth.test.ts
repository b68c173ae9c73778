/** Whatever the proof of a random wrong history says and draws is true of that history, for every model. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { checkAnswers } from "../../../../shared/checks/check-answers.ts";
import { models } from "../../../../shared/checks/model-table.ts";
import type { LinearizableModelName } from "../../../../shared/checks/models/model.ts";
import { consistencyModels } from "../../../../shared/checks/transactions/consistency.ts";
import type { History, Verdict } from "../../../../shared/checks/types.ts";
import { createRandom } from "../../../../shared/random.ts";
import { noLimits } from "../../checks/histories.ts";
import { read } from "../../checks/history-files.ts";
import { histories } from "../../checks/linearizability/histories.ts";
import { answeringCounter, initials, specs } from "../../checks/linearizability/specs.ts";
import { told } from "../../checks/transactions/notation.ts";
import { blindHistory, smallHistory } from "../../checks/transactions/small.ts";
import { historyOf } from "../../checks/transactions/twin.ts";
import { sweep } from "../../../sweep.ts";
import { checkBlame } from "./blame-claims.ts";
import { checkCycles, edgesIn } from "./cycle-claims.ts";
import { checkLinearProof } from "./order-claims.ts";
import { readWholeProof } from "./reader.ts";
import { systems, wrongHistory } from "./wrong-histories.ts";

const numRuns = sweep(40, 8);
const seeds = fc.noShrink(fc.integer()).map((seed) => createRandom(seed));

const objects = [
  ...Object.entries(specs).flatMap(([name, spec]) => {
    const model = name as LinearizableModelName;
    return [undefined, initials[model]].map((initial) => ({
      model,
      twin: name,
      initial,
      spec: { ...spec, initial: initial ?? spec.initial },
    }));
  }),
  { model: "lin-kv" as const, twin: "register-cas", initial: undefined, spec: specs["register-cas"] },
  { model: "counter" as const, twin: "counter", initial: 0, spec: answeringCounter("new") },
];

const transactions = [
  ["txn-list-append", "append"],
  ["txn-rw-register", "w"],
] as const;

it("has histories for every model", () => {
  const tested = [
    ...objects.map(({ model }) => model),
    ...transactions.map(([model]) => model),
    ...Object.keys(systems),
  ];
  expect(new Set(tested)).toEqual(new Set(Object.keys(models)));
});

function proofIn({ counterExample }: Verdict) {
  fc.pre(counterExample !== undefined);
  expect(counterExample.operations.length).toBeLessThanOrEqual(20);
  return counterExample;
}

it.each(objects)("$model from $initial", async ({ model, twin, initial, spec }) => {
  const seen = { orders: 0, sentences: 0 };
  const key = model.includes("kv") ? "x" : null;
  await fc.assert(
    fc.property(histories(spec, [key], 9, { clients: 4 }), (history) => {
      const verdict = checkAnswers(model, history, noLimits, { initial });
      const proof = proofIn(verdict);
      // The twin answers the new count. An answer that repeats its request is only an acknowledgement.
      fc.pre(!proof.why.join().includes("taken as the old value"));
      seen.sentences += checkLinearProof(twin, spec, history, proof);
      if (proof.order !== undefined) seen.orders++;
      if (proof.blame!.reason !== proof.order?.blocked[0]!.reason) checkBlame(history, proof.blame!, initial);
      readWholeProof(verdict);
    }),
    // Few proofs of a register or of kv need an order.
    { numRuns: (model === "register" ? 25 : /kv|register/.test(model) ? 5 : 1) * numRuns },
  );
  expect(Math.min(seen.orders, seen.sentences)).toBeGreaterThanOrEqual(1);
});

it("quotes a value with its keys in the order in which it was read", () => {
  const history = read(
    [
      { process: 0, type: "invoke", f: "write", value: { a: 1, b: [2] } },
      { process: 0, type: "fail", f: "write", value: { a: 1, b: [2] } },
      { process: 1, type: "invoke", f: "read", value: null },
      { process: 1, type: "ok", f: "read", value: { b: [2], a: 1 } },
    ]
      .map((line) => JSON.stringify(line))
      .join("\n"),
  );
  const { blame } = checkAnswers("register", history, noLimits).counterExample!;
  expect(blame!.reason).toContain('{"b":[2],"a":1}');
  checkBlame(history, blame!);
});

/** The words beside the rings name exactly the dependencies of the verdict. */
function checkRings(verdict: Verdict, words: string): void {
  const { operations, anomaly, cases } = verdict.counterExample!;
  const numberOf = (id: number) => 1 + operations.findIndex((operation) => operation.id === id);
  const edges = (cases?.first.flatMap(({ cycle }) => cycle) ?? anomaly!.cycle!).map(
    ({ from, to, why, key, value }) => ({ why, key, value, from: numberOf(from), to: numberOf(to) }),
  );
  expect(edgesIn(words)).toHaveLength(edges.length);
  expect(edgesIn(words)).toEqual(expect.arrayContaining(edges));
}

it("joins no two edges of a list whose transaction between them appended at both ends", () => {
  const history = historyOf(told("ay2 | ry[4,3,2] | ay4 ay5 | ay3"));
  checkCycles(
    history,
    "strict-serializable",
    checkAnswers("txn-list-append", history, noLimits).counterExample!,
  );
});

it.each(transactions)("%s", async (model, writing) => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(seeds, fc.constantFrom(...consistencyModels), (random, level) => {
      const history: History = historyOf((random() < 0.5 ? smallHistory : blindHistory)(writing, random, 6));
      const verdict = checkAnswers(model, history, noLimits, { consistency: [level] });
      const proof = proofIn(verdict);
      const { words } = readWholeProof(verdict);
      if (proof.cases === undefined) checkBlame(history, proof.blame!);
      if (proof.anomaly?.cycle === undefined && proof.cases === undefined) return;
      checkCycles(history, level, proof);
      checkRings(verdict, words);
      for (const { why } of proof.anomaly?.cycle ?? []) seen.add(why);
    }),
    { numRuns: 4 * numRuns },
  );
  expect([...seen]).toEqual(expect.arrayContaining(["read", "missed", "overwrote", "time"]));
});

it.each(Object.keys(systems) as (keyof typeof systems)[])("%s", async (model) => {
  await fc.assert(
    fc.property(
      seeds.map((random) => wrongHistory(model, random)),
      (history) => {
        const verdict = checkAnswers(model, history, noLimits);
        const { blame, operations } = proofIn(verdict);
        const named = [blame!.operation, blame!.against ?? [], blame!.causes ?? []].flat();
        expect(operations.map(({ id }) => id)).toEqual(expect.arrayContaining(named));
        checkBlame(history, blame!);
        readWholeProof(verdict);
      },
    ),
    { numRuns: 10 * numRuns },
  );
});
