/** The register's disks break in the same way on real processes and in the simulator. */
import { expect, it } from "vitest";
import { runScenario } from "../../../main/scenario/real-run.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { workerEntry } from "../../entries.ts";

const scenario = parseScenario(
  `
  name: Disks of a register
  cluster: { kind: register, nodes: [A, B, C], storage: { recovery: salvage } }
  steps:
    - do:
        - kill: C
        - put: { node: A, key: x, value: one }
        - snapshot: before
        - put: { node: A, key: y, value: two }
        - put: { node: A, key: z, value: two }
        - disk: { node: B, tear: true }
        - kill: B
        - restart: B
        - kill: A
        - old-disk: { node: A, of: before }
        - restart: A
        - get: { node: A, key: y, as: after the power cut }
        - kill: B
        - disk: { node: B, rot: 1 }
        - restart: B
        - call: { node: B, request: { kind: state, key: x } }
        - kill: B
        - wipe: B
        - restart: B
        - get: { node: B, key: z, as: after two lost copies }
        - disk: { node: A, full: true }
        - put: { node: A, key: x, value: three, as: on a full disk }
    - when: { event: { name: exited, detail: { node: A, expected: false } } }
      within: 60s
      do: { note: The end. }
  expect:
    - operations: { as: after the power cut, outcome: ok, value: two, count: 1 }
    - operations: { as: after two lost copies, outcome: ok, count: 1 }
    - operations: { as: after two lost copies, value: two, count: 0 }
    - operations: { as: on a full disk, outcome: ok, count: 0 }
    - event: { node: B, name: start, detail: { keys: 2 }, count: 1 }
    - event: { node: B, name: recovered, at-least: 1 }
  `,
  "test.yaml",
);

it("a power cut loses nothing, rot loses one value, and a write is lost with both of its disks", async () => {
  const simulated = simulate({ scenario, seed: 1, version: "0.0.0", buggify: false });
  const real = await runScenario({ scenario, seed: 1, workerEntry, version: "0.0.0" });
  for (const { verdict, record } of [simulated, real]) {
    const report = record.events.findLast(({ node, name }) => node === "A" && name === "recovered");
    expect(report?.detail?.["held"]).toEqual([["x", "1:A"]]);
    expect(verdict.results.filter((result) => result.verdict !== "holds")).toEqual([]);
    expect(verdict).toMatchObject({ verdict: "holds", broken: null });
  }
});
