/** The one place where what-ifs meet the kinds of node: when a run has settled, and what has come of it. */
import type { KindOutcome } from "../pictures/slides/what-if/topic.ts";
import type { NamedKind } from "../scenario/format.ts";
import { algorithmOutcome } from "./algorithm/slides/outcome.ts";
import { familyOf } from "./formats.ts";
import { registerOutcome } from "./register/slides/outcome.ts";
import { storeOutcome } from "./store/slides/outcome/outcome.ts";

/** Programs and real servers cannot be simulated, so they have no what-ifs. */
export function kindOutcomeOf(cluster: NamedKind): KindOutcome {
  const family = familyOf(cluster);
  if (family === "algorithm") return algorithmOutcome;
  return family === "store" ? storeOutcome : registerOutcome;
}
