/** What the window must know when the lab has joined a cluster: what it refuses, and that the data is somebody's own. */
import type { CommandName, LabState } from "../../shared/contract/contract.ts";
import { diskRefusal, refusalIn } from "../../shared/contract/needs.ts";
import type { LiveDiskFault } from "../../shared/contract/storage.ts";
import { confirm } from "./ask.ts";
import { choiceProblem, isChoice } from "./demonstration.ts";
import { labStore, useLab } from "./store.ts";

/** The lab's sentence for the first of these commands that cannot work, on this node if one is given; else null. */
export function refusalOf(
  lab: Pick<LabState, "joined" | "nodes"> | null,
  commands: readonly CommandName[],
  node?: string,
): string | null {
  if (lab?.joined === undefined) return null;
  return commands.flatMap((command) => refusalIn(lab, command, node) ?? [])[0] ?? null;
}

/** A joined cluster allows only some faults of a disk. */
export const refusalOfDiskFault = (lab: LabState | null, node: string, fault: LiveDiskFault): string | null =>
  lab?.joined === undefined ? null : (refusalOf(lab, ["disk.fault"], node) ?? diskRefusal(fault));

export const useRefusal = (command: CommandName, node?: string): string | null =>
  useLab(
    (state) => refusalOf(state.lab, [command], node) ?? (isChoice(command) ? choiceProblem(state) : null),
  );

/** Asks before the window writes data of its own into a joined cluster. `text` says what would be written. */
export const mayWrite = async (text: string): Promise<boolean> =>
  labStore.getState().lab?.joined === undefined ||
  confirm({
    title: "Write into the joined cluster?",
    text: `${text} The data stays in the cluster after the lab disconnects.`,
    confirm: "Write",
  });
