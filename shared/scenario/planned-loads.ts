/** The settings of the load over time, as a plan's `loads` lists them. They say which client sends an operation. */
import type { LabEventDetails } from "../events/names.ts";
import { withoutAbsent } from "../fields.ts";
import type { TimeMs } from "../ids.ts";
import type { RetryPolicy } from "../overload/client-settings.ts";
import type { Plan } from "./schema.ts";

export type PlannedLoad = NonNullable<Plan["loads"]>[number];
type Clients = Pick<Plan, "client" | "loads">;

/** The configured clients that the plan has at some time. */
export const clientsOf = ({ client, loads = [] }: Clients = {}): RetryPolicy[] =>
  [client, ...loads.map((load) => load.client)].filter((each) => each !== undefined);

/** Undefined for the simple client. */
export const clientAt = (plan: Clients, at: TimeMs): RetryPolicy | undefined =>
  (plan.loads?.findLast((load) => load.at <= at) ?? plan).client;

export const loadEventOf = ({ rate, to, client }: PlannedLoad): LabEventDetails["load"] => ({
  running: rate > 0,
  opsPerSecond: rate,
  ...(rate > 0 && to !== "running" && { to: "all" }),
  ...(client && { clientSettings: withoutAbsent(client) }),
  planned: true,
});
