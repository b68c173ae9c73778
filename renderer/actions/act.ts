/** Performs actions and builds menus of them. */
import { confirm } from "../base/ask.ts";
import { labStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";
import { type Action, actionsFor, type Call, type Target } from "./actions.ts";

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
export async function perform({ problem, ask, calls, note }: Action): Promise<void> {
  if (problem !== null) showToast({ level: "info", text: problem });
  else if (ask === undefined || (await confirm(ask))) await act(calls, note);
}

/** The possible actions on a target as menu entries, with a line between groups. */
export function actionEntries(target: Target, groups?: readonly Action["group"][]): MenuEntry[] {
  const { lab } = labStore.getState();
  if (lab === null) return [];
  const possible = actionsFor(target, lab).filter(
    ({ group, problem }) => group !== null && problem === null && groups?.includes(group) !== false,
  );
  return possible.flatMap((action, index): MenuEntry[] => {
    const before = possible[index - 1];
    const { label, keys, isDanger } = action;
    const item = { label, keys, danger: isDanger === true, run: () => void perform(action) };
    return before !== undefined && before.group !== action.group ? ["separator", item] : [item];
  });
}
