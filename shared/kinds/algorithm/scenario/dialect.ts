/** What algorithms add to the checking, playing and judging of scenarios. */
import type { Dialect } from "../../../scenario/dialect.ts";
import type { StormMaker } from "../../../scenario/plan/fault.ts";
import { stormOf } from "../../../scenario/plan/storm.ts";
import { type Caller, idleWatch, type KindActs, type Performer } from "../../../scenario/run/kind-watch.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { expectationSchema } from "../../../scenario/schema/expectations.ts";
import { infoOf } from "../info.ts";
import type { AlgorithmRequest } from "../settings.ts";
import { shippedAlgorithm } from "../shipped.ts";
import { crashesByRestart, fairnessOf, keepsRestarts, wayOfFailing } from "../simulation/minimise.ts";
import { narrowed } from "../simulation/narrow.ts";
import type { AlgorithmInfo } from "../../../node/algorithm-info.ts";
import { isByHand } from "./by-hand.ts";
import { onlySimulated } from "../../../scenario/schema/by-hand.ts";
import { expectationsOf } from "./default.ts";
import type { AlgorithmAction } from "../../../scenario/schema/algorithms.ts";
import { algorithmJudges, handlerMistake } from "./judges.ts";
import { actionsLoad, betrayals, crashFault } from "./plan.ts";
import { codeProblems } from "./problems.ts";

/** The time after each step by hand. It keeps the steps apart on the timeline. */
const handGapMs = 10;

/** `loaded` describes a user's file. Undefined while that is not loaded. */
function infoFor({ cluster }: Scenario, loaded: AlgorithmInfo | undefined): AlgorithmInfo | undefined {
  const shipped = shippedAlgorithm(cluster.kind);
  return shipped === undefined ? loaded : infoOf(shipped);
}

/** Each action of an algorithm is a request to one node. */
const actsOf = (acts: Performer): KindActs => ({
  perform({ name, value }: AlgorithmAction, done, client) {
    const order = (caller: Caller, request: AlgorithmRequest) =>
      acts.ask(caller, done, () => ({ request: { kind: "call", request } }));
    if (name === "crash") return order({ node: value.node }, { kind: "crash", sends: value.sends });
    if (name === "betray") return order({ node: value }, { kind: "betray" });
    const { action, value: argument, ...who } = value;
    order({ client, ...who }, { kind: "act", action, ...(argument !== undefined && { value: argument }) });
  },
});

const storm: StormMaker = (_, draw) => ({ faultOf: (_crash, nodes) => crashFault(nodes, draw) });

export const algorithmDialect: Dialect = {
  codeProblems: (scenario, names, loaded) => codeProblems(scenario, names, infoFor(scenario, loaded)),
  promises(scenario, loaded) {
    if (scenario.expect.some((each) => "always" in each || "at-end" in each)) return [];
    const info = infoFor(scenario, loaded);
    return info && expectationsOf(info).map((written) => expectationSchema.parse(written));
  },
  operations: (scenario, draw) => scenario.load!.actions && actionsLoad(scenario, draw),
  faults: (scenario, draw) => [...betrayals(scenario, draw), ...stormOf(scenario, draw, storm)],
  watch: () => ({ ...idleWatch, acts: actsOf }),
  stepGapMs: (scenario) => (isByHand(scenario) ? handGapMs : 0),
  judges: algorithmJudges,
  mistakeIn: handlerMistake,
  real: { refusal: (scenario) => (isByHand(scenario) ? onlySimulated : null) },
  // An algorithm may need its nodes, for example four for one traitor.
  minimising: { keepsNodes: true, crashesByRestart, keepsRestarts, fairnessOf, narrowed, wayOfFailing },
};
