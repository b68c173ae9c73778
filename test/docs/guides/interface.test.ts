/** The kind of node in docs/design/kinds.md needs nothing but its line in the list of kinds. */
import { expect, it, onTestFinished } from "vitest";
import { loadSystem } from "../../../main/kinds/system/lab/load.ts";
import { kinds } from "../../../shared/kinds/cores.ts";
import { featureNames } from "../../../shared/node/features.ts";
import type { NodeKind } from "../../../shared/node/types.ts";
import { programTraits } from "../../../shared/kinds/program/settings.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { infoOf } from "../../../shared/kinds/system/settings.ts";
import { systemFeatures } from "../../../shared/kinds/system/lab/settings.ts";
import { codeBlocks, guideText } from "./guide.ts";
import { naive } from "./naive-kind.ts";

const page = guideText("design/kinds.md");
const scenario = codeBlocks(page).find(({ language }) => language === "yaml")!.text;

const verdictOf = (text: string): string =>
  simulate({ scenario: parseScenario(text, "naive"), seed: 1, version: "test", buggify: false, hasher: null })
    .verdict.verdict;

it("the example is not linearizable, holds without the cut, and is refused a judge of dots", () => {
  (kinds as NodeKind[]).push(naive);
  onTestFinished(() => void (kinds as NodeKind[]).pop());
  expect(verdictOf(scenario)).toBe("violated");
  expect(verdictOf(scenario.replace("  - do: { isolate: C }\n", ""))).toBe("holds");
  expect(() => verdictOf(`${scenario}  - fresh-reads: true\n`)).toThrow(/dots/);
});

const systems = { name: "systems", features: systemFeatures(infoOf(loadSystem("etcd").system)) };

const having = (feature: string): string =>
  [...kinds, { name: "programs", features: programTraits.features }, systems]
    .filter(({ features }) => features.some((each) => each === feature))
    .map(({ name, features }) => (features.some((each) => each === "algorithm") ? "algorithms" : name))
    .filter((name, index, names) => names.indexOf(name) === index)
    .join(", ");

it("the table of features says which kinds have each", () => {
  const rows = [
    ...page.matchAll(/^\| `(\w+)` \| .+ \| ((?:store|register|algorithms|programs|systems)[\w, ]*) \|$/gm),
  ];
  expect(rows.map(([, feature, names]) => [feature, names])).toEqual(
    Object.keys(featureNames).map((feature) => [feature, having(feature)]),
  );
});
