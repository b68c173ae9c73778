/** A session of the register is saved as a scenario that asks for nothing that the register lacks. */
import { expect, it } from "vitest";
import { HandEvents } from "../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../shared/formats/saved-scenario/saved-scenario.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";

const byHand = `name: by hand
cluster: { kind: register, nodes: [A, B, C], settings: { writeBack: false } }
steps:
  - do: { put: { node: A, key: k, value: milk } }
  - { after: 2s, do: { kill: C } }
  - { after: 2s, do: { get: { node: B, key: k } } }
  - { after: 2s, do: { restart: C } }
  - { after: 2s, do: { delete: { node: C, key: k } } }
end: 1s`;

it("keeps the kind and its settings, and expects only the answers", () => {
  const scenario = parseScenario(byHand, "by hand");
  const { events } = simulate({ scenario, seed: 1, version: "test", buggify: false, hasher: null }).record;
  // A simulated lab records the same events, marks its cluster, and has no steps.
  const session = events
    .filter(({ name }) => name !== "step")
    .map((event) =>
      event.name === "cluster" ? { ...event, detail: { ...event.detail, simulated: true } } : event,
    );
  const { text, notes } = savedScenario(new HandEvents().add(session), { name: "mine" });
  const saved = parseScenario(text, "mine.yaml");
  expect(notes).toEqual([]);
  expect(saved.cluster).toMatchObject({ kind: "register", settings: { writeBack: false } });
  expect(saved.steps.map((step) => step.do[0]!.name)).toEqual(["put", "kill", "get", "restart", "delete"]);
  expect(saved.expect).toEqual([
    { operations: { as: "write milk", outcome: "ok", count: 1 } },
    { operations: { as: "read k", values: ["milk"], count: 1 } },
    { operations: { as: "delete k", outcome: "ok", count: 1 } },
  ]);
});
