/** Performs actions and builds menus of them. */
import { featureNeededBy } from "../../shared/contract/needs.ts";
import type { Feature } from "../../shared/node/features.ts";
import { standingFaults } from "../../shared/trace/faults.ts";
import { confirm } from "../base/ask.ts";
import { labStore, type LabStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";
import { type Action, actionsFor, type Call, type Lab, type Target } from "./actions.ts";

export const noLab: Lab = { nodes: [], links: [] };

/** What decides which actions are possible now. Only the events tell of the faults of disks. */
export function labOf({ lab, history }: Pick<LabStore, "lab" | "history">): Lab {
  if (lab === null) return noLab;
  const disks = standingFaults(history, null).flatMap((fault) => (fault.kind === "disk" ? [fault.node] : []));
  return { ...lab, brokenDisks: [...new Set(disks)] };
}

/** The features that an action needs are those of its commands. */
export const needsOf = ({ calls }: Pick<Action, "calls">): readonly Feature[] =>
  calls.flatMap(({ command }) => featureNeededBy(command) ?? []);

/** The action with this id as it is now. */
export function actionOf(target: Target, id: string): Action {
  const action = actionsFor(target, labOf(labStore.getState())).find((each) => each.id === id);
  if (action === undefined) throw new Error(`A ${target.kind} has no action "${id}".`);
  return action;
}

/** Sends the calls one after the other. The first call that fails shows its error and ends the action. */
export async function act(calls: readonly Call[], note?: string): Promise<void> {
  const { run } = labStore.getState();
  for (const { command, params } of calls) {
    const answer = await run(command, params as never);
    if (answer === undefined) return;
  }
  if (note !== undefined) showToast({ level: "info", text: note });
}

/** Performs an action. If it is not possible, shows why. If it cannot be undone, asks first. */
export async function perform({
  problem,
  ask,
  calls,
  note,
}: Pick<Action, "problem" | "ask" | "calls" | "note">): Promise<void> {
  if (problem !== null) showToast({ level: "info", text: problem });
  else if (ask === undefined || (await confirm(ask))) await act(calls, note);
}

/** The possible actions on a target as menu entries, with a line between groups. */
export function actionEntries(target: Target, groups?: readonly Action["group"][]): MenuEntry[] {
  const state = labStore.getState();
  if (state.lab === null) return [];
  const possible = actionsFor(target, labOf(state)).filter(
    ({ group, problem }) => group !== null && problem === null && groups?.includes(group) !== false,
  );
  return possible.flatMap((action, index): MenuEntry[] => {
    const before = possible[index - 1];
    const { label, keys, isDanger } = action;
    const item = {
      label,
      keys,
      needs: needsOf(action),
      danger: isDanger === true,
      run: () => void perform(action),
    };
    return before !== undefined && before.group !== action.group ? ["separator", item] : [item];
  });
}
