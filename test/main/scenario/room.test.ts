import { expect, it } from "vitest";
import { assertPlayable } from "../../../main/scenario/real-run.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";

it("refuses more nodes than the machine has memory for", () => {
  const scenario = parseScenario("name: x\ncluster: { nodes: 60 }\n", "x.yaml");
  expect(() => assertPlayable(scenario, 4 * 2 ** 30)).toThrow(
    /^The 60 nodes each run as a process and together need about 5\.0 GiB, and this machine has 4\.0: use fewer nodes, or/,
  );
  assertPlayable(scenario, 8 * 2 ** 30);
});
