/** Checks that the nodes of a scenario can answer its workload, and the models of its checks. */
import type { Problem } from "../../text/settings/problem.ts";
import { listed } from "../../text/listed.ts";
import { type WorkloadName, workloadNames, workloads } from "../../workloads/all.ts";
import type { Scenario, ScenarioSource } from "../schema.ts";
import { shippedWorkloadOf, workloadFileOf } from "./named.ts";
import type { Client } from "./client.ts";

function answers({ functions }: Client, name: WorkloadName): boolean {
  const { type, functions: needed } = workloads[name];
  return needed.every((f) => functions[type]?.includes(f));
}

function* replayProblems({ replay = [], clients }: NonNullable<Scenario["load"]>): Generator<Problem> {
  for (const [index, { id, client }] of replay.entries()) {
    const problem = (field: string, message: string) => ({ path: ["load", "replay", index, field], message });
    if (replay.findIndex((other) => other.id === id) < index)
      yield problem("id", `two operations have the id ${id}: give each its own`);
    if (client > clients)
      yield problem("client", `the load has no client ${client}: raise "clients", which is ${clients}`);
  }
}

export function* workloadProblems(
  { load, cluster, expect }: Scenario,
  client: Client,
  source: ScenarioSource | undefined,
): Generator<Problem> {
  const file = workloadFileOf({ load });
  const path = ["load", "workload"];
  for (const [index, expectation] of expect.entries())
    if ("check" in expectation && expectation.check.model === "workload" && file === undefined)
      yield {
        path: ["expect", index, "check", "model"],
        message: `the model "workload" needs a workload file of your own: name the file under "load"`,
      };
  if (file !== undefined && client.functions.own === undefined)
    yield { path, message: `only real servers take a workload of your own: name a system under "kind"` };
  const name = client.own?.workload ?? shippedWorkloadOf({ load });
  if (load?.replay !== undefined && (name ?? file) === undefined)
    yield {
      path: ["load", "replay"],
      message: `a mix cannot be replayed: name a "workload", or leave "replay" out`,
    };
  if (load === undefined || (name ?? file) === undefined) return;
  yield* replayProblems(load);
  for (const field of ["keys", "prefixes", "mix", "stick", "contexts", "retries"] as const)
    if (Object.hasOwn(source?.load ?? {}, field))
      yield {
        path: ["load", field],
        message: `the workload makes the requests of this load: leave "${field}" out`,
      };
  if (name === undefined) return;
  const { functions } = workloads[name];
  for (const [index, { f }] of (load.replay ?? []).entries())
    if (!functions.includes(f))
      yield {
        path: ["load", "replay", index, "f"],
        message: `${name} has no operation "${f}": choose ${listed(functions, "or")}`,
      };
  if (load.workload !== undefined && load.workload !== name)
    yield {
      path,
      message: `the program is started for ${name}, so the load has that workload: leave "workload" out`,
    };
  if (!answers(client, name)) {
    const others = workloadNames.filter((other) => answers(client, other));
    const advice = others.length === 0 ? `use "mix"` : `choose ${listed(others, "or")}, or use "mix"`;
    yield { path, message: `this kind of node does not support the workload ${name}: ${advice}` };
  }
  const { clientsPerNode = 1 } = workloads[name];
  const step = clientsPerNode * (client.locations?.(cluster.nodes) ?? cluster.nodes).length;
  if (clientsPerNode > 1 && load.clients % step !== 0)
    yield {
      path: ["load", "clients"],
      message: `${name} needs ${clientsPerNode} clients for each node, so "clients" must be a multiple of ${step}: write ${Math.ceil(load.clients / step) * step}`,
    };
}
