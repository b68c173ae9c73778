/** Checks whether the steps can be played one after the other. */
import type { Action, Scenario, Step } from "../schema.ts";
import { familyOf } from "../../kinds/formats.ts";
import { labActions } from "../schema/actions.ts";
import { isHandAction } from "../schema/by-hand.ts";
import { formatDuration } from "../../text/settings/phrases.ts";
import type { Path, Problem } from "../../text/settings/problem.ts";
import { actionsOf, type Names, undefinedName } from "./names.ts";

/** Most actions in the steps. More are a mistake, and their records would fill the memory. */
const actsMax = 1_000_000;

export function stepProblems(scenario: Scenario, names: Names): Problem[] {
  return [
    ...timeProblems(scenario.steps),
    ...scenario.steps.flatMap(({ when }, index) =>
      when !== undefined && "event" in when
        ? names.inMatch(when.event, ["steps", index, "when", "event"])
        : [],
    ),
    ...orderProblems(scenario),
    ...holdProblems(scenario),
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
        message: `"within" of step ${index + 1} is the timeout for "when", but the step has no "when"`,
      };
    }
    acts += actions.length * (repeat?.times ?? 1);
    if (acts > actsMax) {
      yield {
        path: ["steps", index, "repeat"],
        message: `with step ${index + 1} the scenario has more than ${actsMax} actions: use fewer repetitions`,
      };
      return;
    }
  }
}

const mayWaitForEver = ({ name }: Action, step: Step | undefined): boolean =>
  !(name in labActions || name === "snapshot" || name === "flap") &&
  (step?.background !== true || step.do.some(isHandAction));

function* holdProblems(scenario: Scenario): Generator<Problem> {
  if (!["store", "plain"].includes(familyOf(scenario.cluster))) return;
  let heldFrom: Path | null = null;
  for (const { action, path } of actionsOf(scenario)) {
    if (action.name === "hold") heldFrom = path;
    else if (isHandAction(action) && heldFrom === null)
      yield {
        path,
        message: `"${action.name}" works only while messages are held: add the step "hold: all" before it`,
      };
    else if (action.name === "release") heldFrom = null;
    else if (heldFrom !== null && mayWaitForEver(action, scenario.steps[path[1] as number]))
      yield {
        path,
        message: `"${action.name}" may wait for messages that are held: give it a step of its own with "background: true"`,
      };
  }
  if (heldFrom !== null)
    yield {
      path: heldFrom,
      message: 'a run cannot end while its timers are stopped: add the step "release: all" after "hold"',
    };
}

/** Checks what an action needs from earlier ones. */
function* orderProblems(scenario: Scenario): Generator<Problem> {
  const { cluster } = scenario;
  const present = new Set<string>(cluster.nodes);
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
            message: `"lab" is reserved for the lab's own events: give the node another name`,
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
      default:
    }
  }
}
