/** Decides which requests of a scenario go to the strong store. */
import { isStrongKey } from "../replication/strong-settings.ts";
import type { Consistency } from "../replication/types.ts";
import type { CallRecord } from "../../../scenario/run.types.ts";
import type { Scenario } from "../../../scenario/schema.ts";

export function isStrong(
  { key, consistency }: { readonly key: string; readonly consistency?: Consistency | undefined },
  { replication }: Scenario["cluster"],
): boolean {
  return consistency === undefined
    ? isStrongKey(replication?.consistency ?? "eventual", key)
    : consistency === "strong";
}

export const isStrongCall = ({ call: { request } }: CallRecord, cluster: Scenario["cluster"]): boolean =>
  request.kind === "data"
    ? isStrong(request, cluster)
    : request.kind === "transaction" || request.kind === "steer";
