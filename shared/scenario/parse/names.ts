/** Collects the names that a scenario defines, and checks the names that it uses. */
import { labLane } from "../../events/event.ts";
import type { Action, EventMatch, Scenario } from "../schema.ts";
import { suggestion } from "../../text/names.ts";
import { type Path, type Problem, describeValue } from "../../text/settings/problem.ts";

interface Located {
  readonly action: Action;
  readonly path: Path;
}

/** Every action of the steps, with its path. */
export function* actionsOf(scenario: Scenario): Generator<Located> {
  for (const [step, { do: actions }] of scenario.steps.entries()) {
    for (const [index, action] of actions.entries()) {
      yield { action, path: ["steps", step, "do", index] };
    }
  }
}

/** Every action of the steps and of the plan. */
export function* allActionsOf(scenario: Scenario): Generator<Located> {
  yield* actionsOf(scenario);
  for (const list of ["faults", "operations"] as const) {
    for (const [index, { do: action }] of (scenario.planned?.[list] ?? []).entries())
      yield { action, path: ["planned", list, index, "do"] };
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

  constructor(scenario: Scenario) {
    const nodes = new Set<string>(scenario.cluster.nodes);
    const snapshots = new Set<string>();
    const operations = new Set<string>();
    for (const { action } of actionsOf(scenario)) {
      if (action.name === "add") nodes.add(action.value);
      else if (action.name === "snapshot") snapshots.add(action.value);
    }
    for (const { action } of allActionsOf(scenario)) {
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

  /** Checks the nodes that these fields name, alone or in a list. */
  inFields(value: object, fields: readonly string[], path: Path): Problem[] {
    return Object.entries(value)
      .filter(([field]) => fields.includes(field))
      .flatMap(([field, nodes]) => this.unknownNodes([nodes ?? []].flat(), [...path, field]));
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
