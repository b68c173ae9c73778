/** What a load is judged by when its scenario expects nothing. Otherwise such a run would hold without a check. */
import { workloads } from "../../workloads/all.ts";
import type { Expectation, Scenario } from "../schema.ts";
import type { Check } from "../schema/expectations.ts";
import { shippedWorkloadOf } from "./named.ts";
import { typesIn } from "./generator.ts";

type Load = NonNullable<Scenario["load"]>;
type CheckedModel = Check["model"];

const modelOfType = { keys: "kv", set: "set-full", ids: "unique-ids", lists: "list-append" } as const;

/** The models that judge the operations of a load. */
function modelsOf(load: Load): CheckedModel[] {
  if (load.actions !== undefined) return [];
  const name = shippedWorkloadOf({ load });
  if (load.workload !== undefined) return [name ? workloads[name].model : "workload"];
  return [...typesIn(load)].map((type) => modelOfType[type as keyof typeof modelOfType]);
}

export const checksOf = (load: Load): Expectation[] =>
  modelsOf(load).map((model) => ({ check: { model, is: "valid" } }));
