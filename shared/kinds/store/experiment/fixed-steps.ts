/**
 * Gives the steps of a scenario fixed times. A step that waits for an answer or a condition would begin at another time
 * under each setting, or never. So the original is simulated once, and each action keeps the time that it had there.
 */
import { badInput } from "../../../contract/errors.ts";
import type { Warn } from "../../../formats/saved-scenario/types.ts";
import type { CallRecord } from "../../../scenario/run.types.ts";
import type { Action, Plan, Scenario, Step } from "../../../scenario/schema.ts";
import type { Work } from "../../../work.ts";
import { played } from "./play.ts";
import { isRequest } from "./requests.ts";

/** An action that follows another one this soon may rely on its end, as a restart does on a kill. */
const reliesMs = 500;

const isBatch = (action: Action): action is Action<"fill" | "get-all"> =>
  action.name === "fill" || action.name === "get-all";

const requestsIn = (action: Action): number =>
  isBatch(action) ? action.value.keys : Number(isRequest(action));

/** The steps make at least so many requests. */
export const requestsOfSteps = (steps: readonly Step[]): number =>
  steps
    .flatMap(({ do: actions, repeat }) =>
      actions.map((action) => requestsIn(action) * (repeat?.until === undefined ? (repeat?.times ?? 1) : 1)),
    )
    .reduce((sum, count) => sum + count, 0);

function partOfBatch(
  { origin, call, invokedAt: at }: CallRecord,
  steps: readonly Step[],
): Plan["operations"] {
  const action = origin && steps[origin.step]!.do[origin.action];
  if (action === undefined || !isBatch(action) || call.request.kind !== "data") return [];
  const { keys: _keys, prefix: _prefix, ...options } = action.value;
  const { op: name, key } = call.request;
  return [{ at, client: call.client, do: { name, value: { ...options, key } } as Action }];
}

/** The requests of the steps become operations. Throws LabError. */
export function* fixedSteps(
  scenario: Scenario,
  seed: number,
  warn: Warn,
): Work<Pick<Scenario, "steps"> & Pick<Plan, "operations">> {
  const { steps } = scenario;
  if (requestsOfSteps(steps) === 0 && steps.every(({ when }) => when === undefined))
    return { steps, operations: [] };
  warn(
    "Steps do not wait for responses or conditions. Each step starts at the time that it had in one simulated run of the original.",
  );
  const simulation = yield* played(scenario, seed);
  const { verdict, record } = simulation.result();
  if (verdict.broken !== null) throw badInput(`The original ends early in the simulator. ${verdict.broken}`);
  const others = simulation.begun.filter(({ action }) => requestsIn(action) === 0);
  return {
    steps: others.map(({ at, action, step }, index) => {
      const isAwaited = step.background !== true && (others[index + 1]?.at ?? at) - at < reliesMs;
      return { at, do: [action], ...(!isAwaited && { background: true }) };
    }),
    operations: [
      ...simulation.begun
        .filter(({ action }) => isRequest(action))
        .map(({ at, action }) => ({
          at,
          client: `client-${(action as Action<"get">).value.node}`,
          do: action,
        })),
      ...record.calls.flatMap((call) => partOfBatch(call, steps)),
    ],
  };
}
