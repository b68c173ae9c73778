/** Checks whether the steps can be played one after the other. */
import type { Action, Scenario, Step } from "../schema.ts";
import { isStrong } from "../store/strong.ts";
import { formatDuration } from "../describe.ts";
import type { Path, Problem } from "../../text/settings/problem.ts";
import { actionProblems } from "./actions.ts";
import { quorumProblems } from "./cluster.ts";
import { actionsOf, asOf, type Names, undefinedName } from "./names.ts";

/** Most actions in the steps. More are a mistake, and their records would fill the memory. */
const actsMax = 1_000_000;
/** Reserved for an empty context, so it cannot be the name of an operation. */
const blind = "blind";

export function stepProblems(scenario: Scenario, names: Names): Problem[] {
  return [
    ...timeProblems(scenario.steps),
    ...scenario.steps.flatMap((step, index) => conditionProblems(step, ["steps", index], scenario, names)),
    ...orderProblems(scenario),
    ...[...actionsOf(scenario)].flatMap(({ action, path }) => [
      ...actionProblems(action, path, names),
      ...names.unknownGroup(action.value, [...path, action.name]),
    ]),
  ];
}

function* timeProblems(steps: readonly Step[]): Generator<Problem> {
  let [latest, from, acts] = [0, 0, 0];
  for (const [index, { at, do: actions, repeat, when, within }] of steps.entries()) {
    if (at !== undefined && at < latest) {
      yield {
        path: ["steps", index, "at"],
        message: `step ${index + 1} is at ${formatDuration(at)}, before step ${from + 1} at ${formatDuration(latest)}: steps follow each other in time`,
      };
    } else if (at !== undefined) [latest, from] = [at, index];
    if (within !== undefined && when === undefined) {
      yield {
        path: ["steps", index, "within"],
        message: `"within" of step ${index + 1} limits a "when", and there is none`,
      };
    }
    acts += actions.length * (repeat?.times ?? 1);
    if (acts > actsMax) {
      yield {
        path: ["steps", index, "repeat"],
        message: `with step ${index + 1} the scenario has more than ${actsMax} acts: repeat less`,
      };
      return;
    }
  }
}

function conditionProblems({ when }: Step, path: Path, scenario: Scenario, names: Names): Problem[] {
  if (when === undefined || "idle" in when || "calm" in when || "caught-up" in when) return [];
  if ("leader" in when) {
    const nodes = when.leader === true ? [] : [when.leader].flat();
    return [
      ...names.unknownNodes(nodes, [...path, "when", "leader"]),
      ...names.unknownGroup(when, [...path, "when"]),
    ];
  }
  if ("event" in when) return names.inMatch(when.event, [...path, "when", "event"]);
  const place = [...path, "when", "settled"];
  if (!scenario.cluster.gossip && scenario.cluster.nodes.length > 1) {
    return [
      {
        path: place,
        message: `without gossip the nodes never hear of each other: "settled" cannot come true`,
      },
    ];
  }
  return when.settled === true ? [] : names.unknownNodes(when.settled, place);
}

/** Checks what an action needs from earlier ones. */
function* orderProblems(scenario: Scenario): Generator<Problem> {
  const { cluster } = scenario;
  const present = new Set<string>(cluster.nodes);
  const operations = new Set<string>();
  const snapshots = new Set<string>();
  const rules = new Set<string>();
  for (const { action, path } of actionsOf(scenario)) {
    const at = (...parts: Path): Path => [...path, action.name, ...parts];
    switch (action.name) {
      case "add":
        if (present.has(action.value))
          yield { path: at(), message: `there is a node "${action.value}" already when it is to be added` };
        if (action.value === ("lab" as string))
          yield {
            path: at(),
            message: `"lab" is where the lab writes down its own acts: give the node another name`,
          };
        present.add(action.value);
        break;
      case "remove":
        present.delete(action.value);
        break;
      case "snapshot":
        snapshots.add(action.value);
        break;
      case "rule":
        if (action.value.name !== undefined) rules.add(action.value.name);
        break;
      case "end-rule":
        yield* undefinedName("rule", action.value, rules, at(), " before it");
        break;
      case "old-disk":
        yield* undefinedName("snapshot", action.value.of, snapshots, at("of"), " before it");
        break;
      case "settings":
        yield* quorumProblems(action.value, Math.max(cluster.nodes.length, present.size), at(), cluster);
        break;
      case "put":
      case "get":
      case "delete": {
        const { context } = action.value;
        const expected = action.name === "get" ? undefined : action.value.if;
        if (expected !== undefined && !isStrong(action.value, cluster))
          yield { path: at("if"), message: `"if" needs a strong key: add "consistency: strong"` };
        if (expected !== undefined && "read" in expected)
          yield* undefinedName("operation", expected.read, operations, at("if", "read"), " before it");
        if (context !== blind)
          yield* undefinedName("operation", context, operations, at("context"), " before it");
        yield* quorumProblems(action.value, Math.max(cluster.nodes.length, present.size), at(), cluster);
        break;
      }
      default:
    }
    yield* named(action, at("as"), operations);
  }
}

function* named(action: Action, path: Path, operations: Set<string>): Generator<Problem> {
  const as = asOf(action);
  if (as === blind) {
    yield {
      path,
      message: `"${blind}" is the context of one who has seen nothing: give the operation another name`,
    };
  } else if (as !== undefined) operations.add(as);
}
