/** The parts of the scenario language for strong keys and Raft, played in the simulator. */
import { expect, it } from "vitest";
import { judge } from "../../../../../shared/scenario/expectations/judge.ts";
import { storeHistoryOf } from "../../../../../shared/kinds/store/scenario/client.ts";
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import { expand } from "../../../../../shared/scenario/plan.ts";
import { scenarioToYaml } from "../../../../../shared/scenario/write.ts";
import { simulate } from "../../../../../shared/simulation/simulate.ts";
import { textOf } from "../../../../assets/scenarios.ts";

const cluster =
  "{ nodes: [A, B, C, D], replication: { consistency: strong, raft: { voters: 3, splits: [m] } } }";
const parsed = (actions: string, expectations = "") =>
  parseScenario(
    `{ name: x, cluster: ${cluster}, steps: [{ do: [${actions}] }], expect: [${expectations}] }`,
    "x.yaml",
  );

function played(actions: string, expectations?: string) {
  const scenario = parsed(actions, expectations);
  return { scenario, ...simulate({ scenario, seed: 1, version: "test", buggify: false, hasher: null }) };
}

it("begins a run when every group has a leader and its learners", () => {
  expect(played("note: now", "caught-up: true").verdict.verdict).toBe("holds");
  expect(played("kill-leader: {}", "caught-up: true").verdict.results).toMatchObject([
    { verdict: "violated", found: "Raft group 0 has no leader." },
  ]);
});

it("aims at the leader of the named group, and undoes the fault", () => {
  const { events } = played(
    "voters: { node: A, nodes: [B, C, D], group: 1 }, transfer: { to: D, group: 1 }, pause-leader: { group: 1, for: 1s }",
  ).record;
  const [pause, resume] = events.filter(({ name }) => name === "pause" || name === "resume");
  expect([pause, resume]).toMatchObject([{ detail: { node: "D" } }, { detail: { node: "D" } }]);
  expect(resume!.at - pause!.at).toBeCloseTo(1_000, 1);
});

it("writes a failed comparison and the steps of a transaction into the history", () => {
  const { record } = played(
    "put: { node: A, key: a, value: x, if: { value: y } }, append: { node: A, keys: [b], value: z }",
  );
  expect(storeHistoryOf(record)).toMatchObject([
    { f: "cas", input: ["y", "x"], outcome: "ok", output: false },
    { f: "txn", output: [["r", "b", []]] },
    { f: "txn", output: [["append", "b", "z"]] },
  ]);
});

it("sends no quorum with a strong request, because a real node refuses that", () => {
  const [read] = played("get: { node: A, key: a, r: 3, sloppy: true }").record.calls;
  expect(read!.call.request).toEqual({ kind: "data", op: "get", key: "a", quorum: {} });
});

it("says at once that a node did not start when its first commit fails", () => {
  const { verdict } = played("kill: A, disk: { node: A, fail: { operation: write } }, restart: A");
  expect(verdict.broken).toContain("could not be written");
});

it("does not take a strong write for a lost eventual one", () => {
  const strong = "put: { node: A, key: a, value: x }";
  const eventual = "put: { node: A, key: b, value: x, consistency: eventual }";
  expect(played(strong, "no-lost-writes: true").verdict.verdict).toBe("unknown");
  expect(played(`${strong}, ${eventual}`, "no-lost-writes: true").verdict.verdict).toBe("holds");
});

it.each([
  ["raft-violation", "wipe: A", "violated"],
  ["raft-amnesia", "disk: { node: A, tear: true }", "violated"],
  ["raft-amnesia", "wipe: A", "holds"],
])("judges a %s after %s: %s", (name, action, verdict) => {
  const { scenario, record } = played(`kill: A, ${action}`, "raft-invariants: hold");
  const { id, at } = record.events.at(-1)!;
  const like = record.events.find((event) => event.node === "A" && event.name === "raft-role")!;
  const events = [...record.events, { ...like, id: id + 1, at, name, detail: { why: "Because." } }];
  expect(judge(scenario, { ...record, events }, { states: 1, isTimeUp: () => false }).verdict).toBe(verdict);
});

it.each([
  ["campaign: { node: A, group: 2 }", "there is no Raft group 2"],
  ["voters: { node: A, nodes: [A, Z] }", "there is no such node"],
  ["delete: { node: A, key: a, consistency: causal, if: { version: 1 } }", '"if" needs a strong key'],
  ["delete: { node: A, key: a, if: { read: never } }", "no operation before it has this name"],
])("refuses %s", (action, message) => {
  expect(() => parsed(action)).toThrow(message);
});

it.each(["storm-raft.yaml", "storm-raft-operators.yaml", "30-bridge.yaml"])(
  "writes the plan of %s as a file that reads the same",
  (file) => {
    for (const seed of [1, 2, 3, 4]) {
      const scenario = expand(parseScenario(textOf(file), file), seed);
      expect(parseScenario(scenarioToYaml(scenario), file)).toEqual(scenario);
    }
  },
);
