/** Collects the names that a scenario defines, and checks the names that it uses. */
import { strongSettingsOf } from "../../store/replication/strong-settings.ts";
import { labLane } from "../../trace/event.ts";
import type { Action, EventMatch, Scenario } from "../schema.ts";
import { suggestion } from "../../text/names.ts";
import { type Path, type Problem, describeValue } from "../../text/settings/problem.ts";

/** Every action of the steps, with its path. */
export function* actionsOf(scenario: Scenario): Generator<{ action: Action; path: Path; step: number }> {
  for (const [step, { do: actions }] of scenario.steps.entries()) {
    for (const [index, action] of actions.entries()) {
      yield { action, path: ["steps", step, "do", index], step };
    }
  }
}

export class Names {
  /**
   * The nodes of the cluster, and those that steps or planned faults add. In a minimised plan, the fault that adds a
   * node may be missing.
   */
  readonly nodes: ReadonlySet<string>;
  readonly labels: ReadonlySet<string>;
  readonly snapshots: ReadonlySet<string>;
  readonly operations: ReadonlySet<string>;
  readonly #lastGroup: number;

  constructor(scenario: Scenario) {
    this.#lastGroup = strongSettingsOf(scenario.cluster.replication?.raft).splits.length;
    const nodes = new Set<string>(scenario.cluster.nodes);
    const snapshots = new Set<string>();
    const operations = new Set<string>();
    for (const { action } of actionsOf(scenario)) {
      if (action.name === "add") nodes.add(action.value);
      else if (action.name === "snapshot") snapshots.add(action.value);
      const as = asOf(action);
      if (as !== undefined) operations.add(as);
    }
    for (const { do: action } of scenario.planned?.faults ?? []) {
      if (action.name === "add" || action.name === "remove") nodes.add(action.value);
    }
    this.nodes = nodes;
    this.snapshots = snapshots;
    this.operations = operations;
    this.labels = new Set(Object.keys(scenario.label));
  }

  /** One problem for each of these nodes that never exists. */
  unknownNodes(nodes: readonly (string | undefined)[], path: Path): Problem[] {
    return nodes
      .filter((node): node is string => node !== undefined && !this.nodes.has(node))
      .map((node) => {
        const known = [...this.nodes];
        const choice = suggestion(node, known) || `: the nodes are ${shortList(known)}`;
        return { path, message: `${describeValue(path)} is "${node}", and there is no such node${choice}` };
      });
  }

  /** `owner`: an action, a condition or an expectation, which may name a Raft group. */
  unknownGroup(owner: unknown, path: Path): Problem[] {
    const { group = 0 } = owner as { readonly group?: number };
    if (group <= this.#lastGroup) return [];
    const message = `there is no Raft group ${group}: the last one is ${this.#lastGroup}, and "splits" makes more`;
    return [{ path: [...path, "group"], message }];
  }

  unknownLabels(labels: readonly (string | undefined)[], path: Path): Problem[] {
    return labels.flatMap((name) => undefinedName("label", name, this.labels, path));
  }

  /** The lab counts as a name here, because it has its own lane. */
  inMatch(match: Omit<EventMatch, "nth">, path: Path): Problem[] {
    const node = match.node === labLane ? undefined : match.node;
    return [
      ...this.unknownNodes([node], [...path, "node"]),
      ...this.unknownNodes([match.peer], [...path, "peer"]),
      ...this.unknownNodes([match.about], [...path, "about"]),
    ];
  }
}

export const asOf = (action: Action): string | undefined =>
  typeof action.value === "object" && "as" in action.value ? action.value.as : undefined;

/** A problem if `name` is not defined. */
export function undefinedName(
  kind: string,
  name: string | undefined,
  defined: ReadonlySet<string>,
  path: Path,
  where = "",
): Problem[] {
  if (name === undefined || defined.has(name)) return [];
  const choice = suggestion(name, [...defined]);
  return [
    { path, message: `${describeValue(path)} is "${name}", and no ${kind}${where} has this name${choice}` },
  ];
}

const shortList = (names: readonly string[]) =>
  names.length <= 8 ? names.join(", ") : `${names.slice(0, 7).join(", ")}, … (${names.length})`;
