/** Which workloads read at the end of a run, and how long the ending waits. The judges go by this too. */
import { workloadOfModel, workloads } from "../../workloads/all.ts";
import type { AnyWorkload } from "../../workloads/types.ts";
import type { Scenario } from "../schema.ts";
import type { Check } from "../schema/expectations.ts";
import type { Client } from "./client.ts";
import { checksOf } from "./defaults.ts";
import { checksIn } from "./named.ts";

/** Without a `calm`, nodes that lag behind have so long to agree. Maelstrom waits as long. */
export const catchUpMs = 10_000;

/** A workload that reads at the end. `check` may narrow the calls that it looks at. */
export interface FinalReader extends AnyWorkload {
  readonly check?: Check;
}

/** A script without a load reads for itself. */
export function finalReadersOf(
  { cluster, load, planned, expect }: Scenario,
  { own, realTime }: Client,
): FinalReader[] {
  if (own !== undefined) {
    const workload = workloads[own.workload];
    const isWanted = expect.some((each) => "workload" in each && each.workload.maelstromRules !== true);
    return workload.isEventual || isWanted ? [workload] : [];
  }
  if (load === undefined && (planned?.operations.length ?? 0) === 0) return [];
  const checks = checksIn([...(realTime && load ? checksOf(load) : []), ...expect]);
  const all = checks.flatMap((check) => {
    const workload = check.model === "workload" ? cluster.workload : workloadOfModel(check.model);
    return workload === undefined ? [] : { ...workload, check };
  });
  return [...new Map(all.map((reader) => [`${reader.type} ${reader.check.only}`, reader])).values()];
}
