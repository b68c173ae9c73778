/** Simulates small algorithms that a test defines. */
import type { Algorithm } from "../../../../shared/kinds/algorithm/define.ts";
import { infoOf } from "../../../../shared/kinds/algorithm/info.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";

export const loaded = (definition: object) => ({
  kind: "mine.ts",
  definition: definition as Algorithm,
  placeOf: () => ({ file: "mine.ts", line: 7 }),
});

/** `rest`: the scenario after its cluster. */
export function play(definition: object, rest: string, settings = "{}", seed = 1) {
  const algorithm = loaded(definition);
  const nodes = algorithm.definition.nodes.join(", ");
  const text = `name: x\ncluster: { kind: mine.ts, nodes: [${nodes}], settings: ${settings} }\nend: 1s\n${rest}`;
  const scenario = parseScenario(text, "x.yaml", infoOf(algorithm));
  const { record, verdict } = simulate({
    scenario,
    algorithm,
    seed,
    version: "test",
    buggify: false,
    hasher: null,
  });
  const named = (name: string) => record.events.filter((event) => event.name === name);
  return {
    verdict,
    events: record.events,
    named,
    /** As "B 1". */
    outputs: named("output").map(({ node, detail }) => `${node} ${detail!["text"] as string}`),
  };
}

export const steps = (...actions: string[]) =>
  `steps:\n${actions.map((action) => `  - { after: 100ms, do: { ${action} } }\n`).join("")}`;
export const act = (node: string, action = "go") => `act: { node: ${node}, action: ${action} }`;
