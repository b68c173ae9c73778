/** The two rules that keep a minimised run of an algorithm honest. Without them, a correct algorithm would fail it too. */
import type { Action, Scenario } from "../../../scenario/schema.ts";
import type { RunVerdict } from "../../../scenario/run.types.ts";

const actionsOf = ({ planned, steps }: Scenario): Action[] => [
  ...(planned?.faults ?? []).map((fault) => fault.do),
  ...steps.flatMap((step) => step.do),
];

/**
 * For each restart, the crash that it ends. They are removed only together: a node that stayed down would be one more
 * crash at a time than the algorithm assumes.
 */
export function crashesByRestart(scenario: Scenario): ReadonlyMap<Action, Action> {
  const down = new Map<string, Action>();
  const crashes = new Map<Action, Action>();
  for (const action of actionsOf(scenario)) {
    if (action.name === "kill") down.set(action.value, action);
    else if (action.name === "crash") down.set(action.value.node, action);
    else if (action.name === "restart" && down.has(action.value.node)) {
      crashes.set(action, down.get(action.value.node)!);
      down.delete(action.value.node);
    }
  }
  return crashes;
}

export function keepsRestarts(candidate: Scenario, crashes: ReadonlyMap<Action, Action>): boolean {
  const kept = new Set(actionsOf(candidate));
  return [...crashes].every(([restart, crash]) => kept.has(restart) || !kept.has(crash));
}

/**
 * Decides which actions may be removed when a property under `atEnd` fails. "All have decided" is also false once the
 * only proposal is gone, but that shows nothing. Returns the test of a failing candidate; null when all actions must stay.
 */
export function fairnessOf(
  whole: Scenario,
  fails: (candidate: Scenario) => boolean,
  isFault: (action: Action) => boolean,
): ((candidate: Scenario) => boolean) | null {
  if (!whole.expect.some((expectation) => "at-end" in expectation)) return () => true;
  // Traitors stay, because a property may well speak of them.
  const stays = (action: Action) => !isFault(action) || action.name === "betray";
  const calm = ({ planned, steps, ...rest }: Scenario): Scenario => ({
    ...rest,
    network: undefined,
    planned: planned && { ...planned, faults: planned.faults.filter((fault) => stays(fault.do)) },
    steps: steps.map((step) => ({ ...step, do: step.do.filter(stays) })).filter((step) => step.do.length > 0),
  });
  // If the faults are to blame, they must stay so.
  if (!fails(calm(whole))) return (candidate) => !fails(calm(candidate));
  const idle = calm({ ...whole, steps: [], planned: whole.planned && { ...whole.planned, operations: [] } });
  return fails(idle) ? null : () => true;
}

/** A smaller run of an algorithm must break the same property, or have a mistake in the same line. */
export function wayOfFailing({ verdict }: { readonly verdict: RunVerdict }): string {
  const { words = "", mistake } = verdict.results.find((each) => each.verdict === "violated") ?? {};
  return `${words} ${mistake?.line ?? ""}`;
}
