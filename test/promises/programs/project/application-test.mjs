/** The tests of an application whose database loses answers. They need Redis. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { startSystem, VerdictError } from "lightcone/test";
import { promise } from "./promise.mjs";

/** Makes a write, loses answers, and sends the operations. Gives the length that each has answered, or its outcome. */
async function play(context, { loss, operations, retry = false }) {
  const system = await startSystem({
    system: "application/system.yaml",
    settings: { retry },
    load: { workload: "application/workload.mjs", for: 0 },
    calm: 0,
    signal: context.signal,
  });
  context.after(() => system.close());
  assert.equal((await system.call("app", "plain")).value, 1);
  await system.loseAnswers({ from: "app", to: "db", ...loss });
  const answers = [];
  for (const name of operations) {
    const { outcome, value } = await system.call("app", name);
    answers.push(outcome === "ok" ? value : outcome);
  }
  return { system, answers };
}

const scriptsAndWrites = ["script", "script", "plain", "plain", "length"];

promise(
  { page: "systems.md", says: "It lasts until `heal: all`, or for so many `times`" },
  async (context) => {
    const { system, answers } = await play(context, {
      loss: { after: "EVAL", times: 1 },
      operations: scriptsAndWrites,
    });
    assert.deepEqual(answers, ["unknown", 3, 4, 5, 5]);
    assert.equal((await system.verify()).verdict, "holds");
  },
);

promise(
  {
    page: "own-workloads.md",
    says: 'Unless the verdict is "holds", it throws a `VerdictError` with the report',
  },
  async (context) => {
    const { system, answers } = await play(context, {
      loss: { times: 1 },
      operations: ["length", "plain", "length"],
      retry: true,
    });
    assert.deepEqual(answers, [1, 3, 3]);
    await assert.rejects(system.verify(), (error) => {
      assert.ok(error instanceof VerdictError);
      assert.equal(error.outcome.verdict, "violated");
      return existsSync(error.outcome.page);
    });
  },
);

promise({ page: "systems.md", says: "| a possible write | yes | no |" }, async (context) => {
  const { system, answers } = await play(context, { loss: { times: 1 }, operations: scriptsAndWrites });
  assert.deepEqual(answers, ["unknown", 3, "unknown", 5, 5]);
  assert.equal((await system.verify()).verdict, "holds");
});
