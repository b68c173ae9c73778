/** What the load of a scenario draws, and which workloads it consists of. */
import type { Draw } from "../../draw.ts";
import { workloads } from "../../workloads/all.ts";
import { mixGenerator, mixTypes } from "../../workloads/mix.ts";
import type { AnyWorkload, DataType, Generator } from "../../workloads/types.ts";
import type { Scenario } from "../schema.ts";
import { shippedWorkloadOf } from "./named.ts";
import type { Client } from "./client.ts";

type Load = NonNullable<Scenario["load"]>;

/** Undefined for a mix, and for a user's workload that is not loaded. */
export function workloadOf({ load, cluster }: Scenario, { own }: Client): AnyWorkload | undefined {
  const name = own?.workload ?? shippedWorkloadOf({ load });
  return name === undefined ? cluster.workload : workloads[name];
}

/** `nextValue` returns a text that no other write of a mix has. */
export function generatorOf(
  scenario: Scenario,
  client: Client,
  draw: Draw,
  nextValue: (client: number) => string,
): Generator {
  const { load, cluster } = scenario;
  const workload = workloadOf(scenario, client);
  if (workload === undefined) return mixGenerator(load!, draw, nextValue);
  return workload.generator({
    ...client.own,
    nodes: cluster.nodes.length,
    clients: load!.clients,
    draw,
    isPlanned: !client.realTime,
  });
}

/** The types that a load without a workload's name uses. */
export const typesIn = ({ mix }: Pick<Load, "mix">): ReadonlySet<DataType> =>
  new Set(
    Object.entries(mix).flatMap(([name, weight = 0]) =>
      weight > 0 ? mixTypes[name as keyof typeof mixTypes] : [],
    ),
  );
