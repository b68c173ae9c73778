/** Checks what only a scenario of programs must satisfy. */
import { serviceNames } from "../settings.ts";
import { listed } from "../../../text/listed.ts";
import type { Problem } from "../../../text/settings/problem.ts";
import { hasSlides } from "../../../scenario/has-slides.ts";
import { allActionsOf } from "../../../scenario/parse/names.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { clientsOf, programSettingsOf } from "./cluster.ts";
import { hasStableLatencies } from "./figures.ts";
import { nemesisFaults } from "./format.ts";

const missingActions: Readonly<Record<string, string>> = {
  clock: `the lab cannot set the clock of a program: leave "clock" out`,
  stop: `a program cannot be asked to stop: use "kill"`,
};

export function* programProblems(scenario: Scenario): Generator<Problem> {
  const { cluster, changes } = scenario;
  for (const [index, node] of cluster.nodes.entries()) {
    const problem = nameProblem(node);
    if (problem !== null)
      yield { path: ["cluster", "nodes", index], message: `${problem}: give the node another name` };
  }
  if (programSettingsOf(cluster).command[0] === "")
    yield {
      path: ["cluster", "settings", "command"],
      message: `"command" begins with an empty string: name the program first, as in [node, ./echo.js]`,
    };
  yield* stormProblems(scenario);
  yield* clientProblems(scenario);
  yield* figureProblems(scenario);
  for (const { action, path } of allActionsOf(scenario))
    if (Object.hasOwn(missingActions, action.name)) yield { path, message: missingActions[action.name]! };
  if (hasSlides(scenario) || changes !== undefined)
    yield {
      path: ["cluster", "kind"],
      message: `slides are simulated, and a program runs only as real processes: leave out "caption", "proof" and "changes", and use "lightcone run"`,
    };
}

function* figureProblems({ cluster, expect }: Scenario): Generator<Problem> {
  const { workload } = programSettingsOf(cluster);
  for (const [index, expectation] of expect.entries()) {
    if (!("figures" in expectation)) continue;
    const path = ["expect", index, "figures"];
    const { msgsPerOp, stableMedian, stableLatency } = expectation.figures;
    if ((stableMedian ?? stableLatency) === undefined) {
      if (msgsPerOp === undefined)
        yield { path, message: `"figures" has no limit: give msgsPerOp, stableMedian or stableLatency` };
    } else if (!hasStableLatencies(workload))
      yield {
        path,
        message: `only broadcast and g-set have stable latencies: leave out that limit for ${workload}`,
      };
  }
}

function nameProblem(node: string): string | null {
  if (node.startsWith("c")) return `programs take "${node}" for a client, because it begins with "c"`;
  return serviceNames.some((name) => name === node) ? `"${node}" is the name of a service` : null;
}

function* stormProblems({ storm }: Scenario): Generator<Problem> {
  if (storm === undefined) return;
  for (const [index, fault] of storm.faults.entries())
    if (!nemesisFaults.some((known) => known === fault))
      yield {
        path: ["storm", "faults", index],
        message: `a storm of programs has no fault "${fault}": choose from ${listed(nemesisFaults)}, or change links with "network" or in steps`,
      };
  for (const field of ["longest", "kinds", "crashes", "restarts"] as const)
    if (storm[field] !== undefined)
      yield {
        path: ["storm", field],
        message: `a storm of programs has only "for", "faults" and "every": leave "${field}" out`,
      };
}

function* clientProblems(scenario: Scenario): Generator<Problem> {
  const nodeOf = new Map(clientsOf(scenario).map(({ client, node }) => [client, node]));
  for (const { action, path } of allActionsOf(scenario)) {
    if (action.name !== "call") continue;
    const { node, client = `client-${node}` } = action.value;
    const own = nodeOf.get(client) ?? node;
    nodeOf.set(client, own);
    const at = [...path, "call", "client"];
    if (!client.startsWith("c"))
      yield { path: at, message: `programs recognise a client by its first letter "c": write "c-${client}"` };
    else if (own !== node)
      yield {
        path: at,
        message: `the client "${client}" stays with ${own}: use another client name for ${node}`,
      };
  }
}
