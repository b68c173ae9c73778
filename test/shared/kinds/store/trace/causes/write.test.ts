/** The versions that the read before a write has stored are not those of the write. */
import { expect, it } from "vitest";
import { storesOf } from "../../../../../../shared/kinds/store/trace/causes/write.ts";
import { parseScenario } from "../../../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../../../shared/simulation/simulate.ts";

const text = `
name: C has missed a write, and refuses a put without a context
cluster: { nodes: [A, B, C], replication: { conflicts: { "": counter } } }
rarePaths: false
steps:
  - do:
      - rule: { do: drop, message: REPLICATE, to: C }
      - put: { node: A, key: views, value: "7" }
      - put: { node: C, key: views, value: "8" }
`;

it("finds no replica of a write that was refused after its read", () => {
  const { record } = simulate({
    scenario: parseScenario(text, "x"),
    seed: 1,
    version: "test",
    buggify: false,
  });
  const { request } = record.events.findLast(({ name }) => name === "request")!;
  const events = record.events.filter((event) => event.request === request);
  expect(events.filter(({ name }) => name === "stored")).toMatchObject([{ node: "C" }]);
  expect(storesOf(events)).toEqual([]);
});
