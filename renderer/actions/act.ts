/** Performs actions and builds menus of them. */
import { featuresNeededBy } from "../../shared/contract/needs.ts";
import type { Ability } from "../../shared/node/features.ts";
import { confirm } from "../base/ask.ts";
import { choiceMoment, choiceProblem, labAtChoice } from "../base/demonstration.ts";
import { refusalOf } from "../base/joined.ts";
import { liveKind } from "../base/kind-views.ts";
import { faultsIn } from "../base/present.ts";
import { labStore, type LabStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";
import { tellProblem } from "../base/ui/refusal.tsx";
import { type Action, actionsFor, type Call, type Lab, refusalOfCalls, type Target } from "./actions.ts";

export const noLab: Lab = { nodes: [], links: [] };

/** What decides which actions are possible at the next choice. */
export function labOf(state: LabStore): Lab {
  const lab = labAtChoice(state);
  if (lab === null) return noLab;
  const faults = faultsIn(state, choiceMoment(state));
  const wrongClocks = faults.flatMap((fault) => (fault.kind === "clock" ? [fault.node] : []));
  return { ...lab, wrongClocks, choiceProblem: choiceProblem(state) };
}

/** The features that an action needs are those of its commands. */
export const needsOf = ({ calls }: Pick<Action, "calls">): readonly Ability[] =>
  calls.flatMap(({ command, params }) => featuresNeededBy(command, params));

/** The action with this id as it is now. */
export function actionOf(target: Target, id: string): Action {
  const action = actionsFor(target, labOf(labStore.getState())).find((each) => each.id === id);
  if (action === undefined) throw new Error(`A ${target.kind} has no action "${id}".`);
  return action;
}

/** Why the calls cannot work now; null when they can. */
const refusalNow = (...calls: readonly Call[]): string | null =>
  refusalOfCalls(labStore.getState().lab ?? noLab, calls);

/** Why the links from a node cannot be changed now; without a node, why none can. */
export const linkRefusal = (from?: string): string | null =>
  refusalOf(labStore.getState().lab, ["links.set"], from);

/** Sends the calls one after the other. The first call that fails shows its error and ends the action. */
export async function act(calls: readonly Call[], note?: string): Promise<void> {
  const refusal = refusalNow(...calls);
  if (refusal !== null) return tellProblem(refusal);
  const { run, cursor, step, follow } = labStore.getState();
  // The effect could not be seen in the past. From a step that the user has gone back to, `run` continues.
  if (cursor !== null && step === null) follow(true);
  for (const { command, params } of calls) {
    const answer = await run(command, params as never);
    if (answer === undefined) return;
  }
  if (note !== undefined) showToast({ level: "info", text: note });
}

/** For a kill: a few words if requests would fail without its node. */
export function noteOn({ calls: [call] }: Pick<Action, "calls">): string | undefined {
  return call?.command === "node.kill" ? (liveKind().needOf?.(call.params.node) ?? undefined) : undefined;
}

/** The title of an action with its note, for a tooltip. */
export const notedTitle = (action: Pick<Action, "title" | "calls">): string =>
  [action.title, noteOn(action)].filter(Boolean).join(": ");

/** Adds what the kind knows about the removal of a node. */
function withWarning(ask: NonNullable<Action["ask"]>, [call]: readonly Call[]): NonNullable<Action["ask"]> {
  const warning = call?.command === "node.remove" ? liveKind().removalWarning?.(call.params.node) : null;
  return warning ? { ...ask, text: `${warning} ${ask.text}` } : ask;
}

/** Performs an action. If it is not possible, shows why. If it cannot be undone, asks first. */
export async function perform({
  problem,
  ask,
  calls,
}: Pick<Action, "problem" | "ask" | "calls">): Promise<void> {
  if (problem !== null) tellProblem(problem);
  else if (ask === undefined || (await confirm(withWarning(ask, calls)))) await act(calls);
}

/** The possible actions on a target as menu entries, with a line between groups. */
export function actionEntries(target: Target, groups?: readonly Action["group"][]): MenuEntry[] {
  const state = labStore.getState();
  if (state.lab === null) return [];
  const possible = actionsFor(target, labOf(state)).filter(
    ({ group, problem, refusal }) =>
      group !== null && (problem === null || refusal !== undefined) && groups?.includes(group) !== false,
  );
  return possible.flatMap((action, index): MenuEntry[] => {
    const before = possible[index - 1];
    const { label, keys, isDanger } = action;
    const item = {
      label,
      note: noteOn(action),
      keys,
      needs: needsOf(action),
      danger: isDanger === true,
      problem: action.refusal,
      run: () => void perform(action),
    };
    return before !== undefined && before.group !== action.group ? ["separator", item] : [item];
  });
}
