import type { NodeStatus } from "../../shared/contract/state.ts";
import { labStore } from "../base/store.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";
import { diskActions } from "./disk-commands.ts";

/** The actions on the disk of a node as menu entries, with a line between groups. */
export function diskEntries(node: string, status: NodeStatus): MenuEntry[] {
  const actions = diskActions(node);
  return actions.flatMap(({ label, group, needsProcess, refusal, run }, index): MenuEntry[] => {
    const item = {
      label,
      disabled: needsProcess && status !== "running",
      problem: refusal(labStore.getState()),
      danger: group === "power",
      run: () => void run(),
    };
    return index > 0 && actions[index - 1]!.group !== group ? ["separator", item] : [item];
  });
}
