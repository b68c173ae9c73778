/** The evidence that a check needs in a scenario of steps. */
import { expect, it } from "vitest";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";

const put = (key: string) => ({ put: { node: "A", key, value: "v" } });
const get = { get: { node: "A", key: "k" } };
const atAll = (action: string) => ["A", "B", "C"].map((node) => ({ [action]: node }));
const wiped = [put("k"), get, ...atAll("kill"), ...atAll("wipe")];

it.each<[string, string, object[]]>([
  ["unknown", "nothing is read after all disks are wiped", wiped],
  ["unknown", "the only read after that fails", [...wiped, get]],
  ["violated", "a read after the restart shows the loss", [...wiped, ...atAll("restart"), get]],
  ["unknown", "only an earlier fault is followed by a read", [put("k"), { kill: "C" }, get, { kill: "B" }]],
  ["unknown", "the only read comes before the write", [get, put("k")]],
  ["unknown", "the only fault met no request", [put("k"), { isolate: "C" }, { heal: "all" }, get]],
  ["holds", "a read follows the crash", [put("k"), { kill: "C" }, get]],
  ["holds", "the read is made during the partition", [put("k"), { isolate: "C" }, get, { heal: "all" }]],
  ["holds", "the steps merely end with a write", [put("k"), get, put("j")]],
])("a run is judged %s if %s", (verdict, _, actions) => {
  const text = JSON.stringify({
    name: "Steps",
    cluster: { nodes: ["A", "B", "C"] },
    rarePaths: false,
    steps: actions.map((action) => ({ do: action })),
    expect: [{ check: { model: "kv" } }],
  });
  const scenario = parseScenario(text, "x.yaml");
  const run = simulate({ scenario, seed: 1, version: "test", buggify: false, hasher: null });
  expect(run.verdict).toMatchObject({ verdict, broken: null });
});
