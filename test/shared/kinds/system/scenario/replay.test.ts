/** A kept replay of real servers, in a world that answers by a script: how long its loss waits, and its warnings. */
import { expect, it } from "vitest";
import { withAwaitedLoss } from "../../../../../shared/kinds/system/scenario/awaited-loss.ts";
import { weakReplayWarnings } from "../../../../../shared/kinds/system/scenario/weak-replay.ts";
import { failed, ok, ScriptedWorld } from "../../../scenario/scripted-world.ts";
import { scenarioOf } from "./scenarios.ts";

const load = (more = "") =>
  `load: { workload: lin-kv, for: 200ms, replay: [{ id: 1, at: 100ms, client: 1, f: write, key: 1, value: 1 }${more}] }`;
const usual = {
  hits: [] as [at: number, effect: string][],
  end: ", { at: 1s, do: { lose-answers: { share: 0 } } }",
  wait: ", awaitLoss: 5s",
  as: "reset",
  later: "",
  isPending: false,
};

it.each<[string, number, Partial<typeof usual>]>([
  ["without awaitLoss", 1_000, { wait: "" }],
  ["whose request comes at once", 1_000, { hits: [[100, "write"]] }],
  ["whose request comes just in time", 1_890, { hits: [[990, "write"]] }],
  ["whose request is late", 2_900, { hits: [[2_000, "write"]] }],
  ["that only `until` ends", 2_900, { hits: [[2_000, "write"]], end: "" }],
  ["whose request never comes", 6_000, { hits: [[100, "refused"]] }],
  ["of a possible write", 1_000, { hits: [[100, "unknown"]] }],
  [
    "of a possible write before a late one",
    2_900,
    {
      hits: [
        [100, "unknown"],
        [2_000, "write"],
      ],
      isPending: true,
    },
  ],
  ["that has silenced a possible write", 1_000, { hits: [[100, "unknown"]], isPending: true, as: "timeout" }],
  [
    "that an operation follows",
    1_000,
    { hits: [[500, "write"]], later: ", { id: 2, at: 1020ms, client: 1, f: read, key: 1 }" },
  ],
])("a loss %s ends at %i ms", (_, endsAt, changes) => {
  const { hits, end, wait, as, later, isPending } = { ...usual, ...changes };
  const begin = `{ at: 0ms, do: { lose-answers: { times: 1, as: ${as} } } }`;
  const world = new ScriptedWorld(
    scenarioOf(`${load(later)}\nplanned: { faults: [${begin}${end}], until: 1s${wait} }`),
  );
  if (isPending) world.silent.add(1);
  world.give({ kind: "tick" });
  world.play(50);
  for (const [at, effect] of hits) {
    world.play(at);
    world.event("A", "answer-lost", {}, { detail: { loss: 1, effect } });
  }
  world.play(10_000);
  expect(world.lines.find((line) => line.includes(" act 2:"))).toMatch(new RegExp(`^${endsAt} `));
});

/** Two losses, each with a write. Returns when the first ends, the second begins, its write is sent, and it ends. */
function playTwoLosses(firstHitAt: number | null, more = "", firstWriteAt = 100) {
  const loss = "do: { lose-answers: { times: 1 } }";
  const end = "do: { lose-answers: { share: 0 } }";
  const scenario = scenarioOf(
    `load: { workload: lin-kv, for: 700ms, replay: [{ id: 1, at: ${firstWriteAt}ms, client: 1, f: write, key: 1, value: 1 }, { id: 2, at: 600ms, client: 2, f: write, key: 2, value: 2 }] }
planned: { faults: [{ at: 0ms, ${loss}${more} }, { at: 400ms, ${end} }, { at: 500ms, ${loss} }, { at: 900ms, ${end} }], until: 1s, awaitLoss: 5s }`,
  );
  const world = new ScriptedWorld(scenario);
  const timeOf = (act: number) => Number.parseInt(world.lines.find((line) => line.includes(` act ${act}:`))!);
  world.give({ kind: "tick" });
  world.play(50);
  if (firstHitAt !== null) {
    world.play(firstHitAt);
    world.event("A", "answer-lost", {}, { detail: { loss: 1, effect: "write" } });
  }
  world.play(20_000);
  return [timeOf(2), timeOf(3), world.run.calls[1]!.invokedAt, timeOf(4) - 5_000];
}

it.each<[string, Parameters<typeof playTwoLosses>, number]>([
  ["whose request is on time", [150], 0],
  ["whose request is late", [2_100], 2_000],
  ["whose request never comes", [null], 5_000],
  ["that lost nothing in the failed run", [null, ", awaitLoss: 0ms"], 0],
  ["that ends before the first operation", [null, "", 450], 0],
])("an earlier loss %s postpones the rest of the plan: %j by %i ms", (_, given, delay) => {
  expect(playTwoLosses(...given)).toEqual([400, 500, 600, 900].map((at) => at + delay));
});

it("keeps a wait for each loss that lost an answer in the failed run", () => {
  const faults = [1, 0, 1, 0].map((share, at) => `{ at: ${at}s, do: { lose-answers: { share: ${share} } } }`);
  const scenario = scenarioOf(`${load()}\nplanned: { faults: [${faults.join()}] }`);
  const world = new ScriptedWorld(scenario);
  world.give({ kind: "tick" });
  world.play(4_000);
  world.event("A", "answer-lost", {}, { detail: { loss: 1, effect: "write" } });
  const kept = withAwaitedLoss(scenario.planned!, world.events);
  expect(kept.faults.map(({ awaitLoss = kept.awaitLoss }) => awaitLoss)).toEqual([10_000, 10_000, 0, 10_000]);
});

const pause = "planned: { faults: [{ at: 0ms, do: { pause: C } }, { at: 1s, do: { resume: C } }] }";

it.each([
  [failed(true), [expect.stringContaining("Each replayed write failed during a fault")]],
  [ok(), []],
])("a pass warns if only the lab's retries have written: %#", (answer, warnings) => {
  const scenario = scenarioOf(`${load()}\n${pause}`);
  const world = new ScriptedWorld(scenario);
  world.answers.set(1, answer);
  world.event("A", "role", { role: "master" });
  world.play(60_000);
  expect(world.run.calls.some(({ call }) => call.client.startsWith("retry"))).toBe(!answer.ok);
  expect(weakReplayWarnings(world.run.record([]), { verdict: "holds" })).toEqual(warnings);
});
