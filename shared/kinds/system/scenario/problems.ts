/** Checks what only a scenario of real servers must satisfy. Most of it needs the system file. */
import { isWaiver, shippedWorkloadOf, workloadFileOf } from "../../../scenario/workload/named.ts";
import { withoutDefaultChecks } from "../../../scenario/parse/features.ts";
import type { SystemInfo } from "../../../node/system-file.ts";
import { operationFor } from "../operations.ts";
import { clientNodesOf, servedAt } from "../traits.ts";
import { listed } from "../../../text/listed.ts";
import { suggestion } from "../../../text/names.ts";
import type { Path, Problem } from "../../../text/settings/problem.ts";
import { allActionsOf, type Names } from "../../../scenario/parse/names.ts";
import { isLeaderFault } from "../../../scenario/run/leader-faults.ts";
import { isAble } from "../../../node/features.ts";
import { faultNeeds } from "../../../scenario/needs.ts";
import { type Action, faultKinds, type Scenario, type ScenarioSource } from "../../../scenario/schema.ts";
import { workloadOfModel, workloads } from "../../../workloads/all.ts";
import { systemAdditions } from "../../../scenario/schema/systems.ts";

const noRules = `the lab cannot apply rules to individual messages of real servers: use "cut", "link" or "reset"`;
const missingActions: Readonly<Record<string, string>> = {
  clock: `the lab cannot set the clock of a real server: leave "clock" out`,
  rule: noRules,
  "end-rule": noRules,
  clog: `a blocked link holds the bytes of real servers until it heals: use "cut"`,
};

/** An expectation may count these even if the system lacks them. */
const usualNames: readonly string[] = ["put", "get", "delete", "call", ...systemAdditions.operations];

const unfit = ["kv-append", "counter", "queue", "bank"];
const fitting = ["register", "register-cas", "kv", "session", "causal", "set", "set-full"];

export function* systemProblems(
  scenario: Scenario,
  names: Names,
  source?: ScenarioSource,
): Generator<Problem> {
  const { cluster, storm, expect } = scenario;
  for (const [index, node] of cluster.nodes.entries())
    if (!/^[A-Za-z][\w-]*$/u.test(node) || node === "first")
      yield {
        path: ["cluster", "nodes", index],
        message: `"${node}" cannot name a server: begin with a letter, use letters, digits, - and _, and avoid "first"`,
      };
  for (const { action, path } of allActionsOf(scenario))
    if (Object.hasOwn(missingActions, action.name)) yield { path, message: missingActions[action.name]! };
  for (const [index, fault] of (storm?.faults ?? []).entries())
    if (!systemFaults.includes(fault))
      yield {
        path: ["storm", "faults", index],
        message: `a storm of real servers has no fault "${fault}": choose from ${listed(systemFaults)}`,
      };
  for (const [index, expectation] of expect.entries())
    if ("check" in expectation && unfit.includes(expectation.check.model))
      yield {
        path: ["expect", index, "check", "model"],
        message: `the model "${expectation.check.model}" does not fit the operations of a driver: choose ${listed(fitting, "or")}, or the model of a workload`,
      };
  for (const [index, { when }] of scenario.steps.entries())
    if (when !== undefined && "role" in when)
      yield* names.inFields(when.role, ["node"], ["steps", index, "when", "role"]);
  if (cluster.system === undefined) return;
  if (scenario.load !== undefined && clientNodesOf(cluster.system.info, cluster.nodes).length === 0)
    yield {
      path: ["load"],
      message: `no node serves clients: add one that does, or give a process "clients: true" in the system file`,
    };
  // A load without a written check may only write. Its verdict then says that nothing was read.
  if (workloadFileOf(scenario) === undefined)
    yield* operationProblems(withoutDefaultChecks(scenario, source), cluster.system.info);
  else if (cluster.workload !== undefined)
    yield* callProblems(scenario, Object.keys(cluster.workload.access));
  yield* roleProblems(scenario, cluster.system.info);
  yield* udpProblems(scenario, cluster.system.info);
}

function operationOf({ name, value }: Action): string | null {
  if (name === "call") return value.request.kind;
  if (name === "fill" || name === "get-all") return name === "fill" ? "put" : "get";
  return name === "put" || name === "get" || name === "delete" ? name : null;
}

function* operationsIn(scenario: Scenario): Generator<readonly [Path, f: string, node?: string]> {
  const { load, expect } = scenario;
  for (const { action, path } of allActionsOf(scenario)) {
    const f = operationOf(action);
    if (f !== null) yield [path, f, (action.value as { readonly node?: string }).node ?? ""];
  }
  const shipped = shippedWorkloadOf(scenario);
  const { type, functions = [] } = shipped === undefined ? { type: "keys" as const } : workloads[shipped];
  for (const f of type === "logs" ? [] : functions) yield [["load", "workload"], operationFor(type, f)!];
  for (const [f, weight = 0] of Object.entries(load?.workload === undefined ? (load?.mix ?? {}) : {}))
    if (weight > 0) yield [["load", "mix", f], f];
  for (const [index, expectation] of expect.entries()) {
    const named = "operations" in expectation ? expectation.operations : {};
    if (named.f !== undefined && !usualNames.includes(named.f))
      yield [["expect", index, "operations", "f"], named.f, named.node ?? ""];
    if (!("check" in expectation) || expectation.check.model === "workload" || isWaiver(expectation))
      continue;
    const checked = workloadOfModel(expectation.check.model);
    yield [
      ["expect", index],
      operationFor(checked.type, "read") ?? operationFor(checked.type, checked.functions[0]!)!,
    ];
  }
}

function* operationProblems(scenario: Scenario, info: SystemInfo): Generator<Problem> {
  for (const [path, f, at] of operationsIn(scenario)) {
    const { name, operations } = servedAt(info, at);
    if (operations.includes(f)) continue;
    const advice =
      !info.hasDriver && operations.length === 0
        ? `give its system file a "driver", or use only faults and the expectation "event"`
        : operations.length === 0
          ? `list it under "operations" in the system file`
          : `it has ${listed(operations)}`;
    const subject = path[0] === "expect" && !path.includes("operations") ? "the check needs reads, and " : "";
    const hint = suggestion(f, operations) || `: ${advice}`;
    yield { path, message: `${subject}${name} has no operation "${f}"${hint}` };
  }
}

/** The operations of a user's workload are known only when its file has run. Returns a clause, or null. */
export function unknownCallIn(scenario: Scenario, own: readonly string[]): string | null {
  return callProblems(scenario, own).next().value?.message ?? null;
}

function* callProblems(scenario: Scenario, own: readonly string[]): Generator<Problem> {
  const info = scenario.cluster.system?.info;
  if (info === undefined) return;
  yield* operationProblems(scenario, { ...info, hasDriver: true, operations: [...own, ...info.operations] });
}

function* roleProblems(scenario: Scenario, info: SystemInfo): Generator<Problem> {
  const { name, leaders, parts = [] } = info;
  const partsLead = parts.some((part) => part.leaders.length > 0);
  const hasDriver = info.hasDriver || partsLead;
  const { steps, storm, cluster } = scenario;
  for (const [index, { when }] of steps.entries()) {
    if (when === undefined || !("role" in when)) continue;
    const path = ["steps", index, "when", "role"];
    const { node = cluster.nodes, count = 0 } = when.role;
    if (!hasDriver)
      yield { path, message: `only a driver knows roles, and ${name} has none: wait for an "event"` };
    else if (count > [node].flat().length)
      yield { path, message: `"count" is ${count}, which is more than there are nodes: lower it` };
  }
  if (partsLead || (hasDriver && leaders.length > 0)) return;
  const message = `the lab cannot tell which node of ${name} leads: give its system file "leaders", and its driver a "role"`;
  for (const { action, path } of allActionsOf(scenario))
    if (isLeaderFault(action.name)) yield { path, message };
  for (const [index, fault] of (storm?.faults ?? []).entries())
    if (isLeaderFault(fault)) yield { path: ["storm", "faults", index], message };
}

function* udpProblems(scenario: Scenario, { name, hasUdp }: SystemInfo): Generator<Problem> {
  if (hasUdp) return;
  const links = [...allActionsOf(scenario)].flatMap(({ action, path }) =>
    action.name === "link" ? [{ link: action.value, path: [...path, "link"] }] : [],
  );
  for (const fault of udpFaults) {
    const message = `"${fault}" is for UDP, and the nodes of ${name} use only TCP: block, delay or reset their links`;
    const index = scenario.storm?.faults.indexOf(fault) ?? -1;
    if (index >= 0) yield { path: ["storm", "faults", index], message };
    for (const { link, path } of [{ link: scenario.network, path: ["network"] }, ...links])
      if ((link?.[fault] ?? 0) > 0) yield { path: [...path, fault], message };
  }
}

/** TCP never loses, duplicates or reorders bytes. */
const udpFaults = ["loss", "duplicate", "reorder"] as const;

export const systemFaults = faultKinds.filter(
  (kind) => !(kind in missingActions) && faultNeeds[kind].every((need) => isAble(["system"], need)),
);
