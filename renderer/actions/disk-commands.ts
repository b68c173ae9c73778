/** The actions on the disks of nodes, for the palette, the menus and the lab bar. */
import { create } from "zustand";
import type { NodeState } from "../../shared/contract/contract.ts";
import type { NodeStatus } from "../../shared/contract/state.ts";
import { confirm } from "../base/ask.ts";
import type { WindowCommand } from "../base/commands.ts";
import { labAtChoice } from "../base/demonstration.ts";
import { refusalOf, refusalOfDiskFault } from "../base/joined.ts";
import { type LabStore, labStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";
import { type DiskGesture, diskGestures, healDisk, powerCut, powerQuestion } from "./disk-faults.ts";

const isRunning = (node: string) => (state: LabStore) =>
  labAtChoice(state)?.nodes.find(({ id }) => id === node)?.status === "running";

/** The node that the view Storage was asked to show. Showing it selects nothing, because keys act on the selection. */
export const useStorageRequest = create<{ readonly node: string | null }>()(() => ({ node: null }));

/** Shows a node's storage below the timeline. */
export function showStorage(node: string, isEnlarged = false): void {
  useStorageRequest.setState({ node });
  labStore.getState().openView("storage", { isEnlarged });
}

/** Opens one of the forms about a node's disk. */
export function openForm(node: string, form: "restart" | "disk"): void {
  labStore.getState().openOverlay(form, node);
}

/** The node of the open form, while it belongs to the cluster. */
export const nodeOfForm = ({ lab, overlayNode }: LabStore): NodeState | null =>
  lab?.nodes.find(({ id }) => id === overlayNode) ?? null;

async function breakDisk(node: string, { fault }: DiskGesture): Promise<void> {
  if (fault.kind === "power-cut" && !(await confirm(powerQuestion(node)))) return;
  await labStore.getState().run("disk.fault", { node, fault });
}

export async function copyDisk(node: string): Promise<void> {
  const copy = await labStore.getState().run("disk.copy", { node });
  if (copy === undefined) return;
  showToast({
    level: "info",
    text: `The data directory of ${node} was copied as “${copy.label}”.`,
    action: { label: "Show its storage", run: () => showStorage(node) },
  });
}

/**
 * Replaces a node's data directory with a copy. A running node is killed first, because its directory cannot be
 * replaced while it runs.
 */
export async function putBack(node: string, label: string): Promise<void> {
  const { run } = labStore.getState();
  const runs = labAtChoice(labStore.getState())?.nodes.find(({ id }) => id === node)?.pid !== null;
  if (runs && (await run("node.kill", { node })) === undefined) return;
  await run("disk.putBack", { node, label });
}

interface DiskAction {
  readonly id: string;
  /** The title in a menu of the node. */
  readonly label: string;
  /** The title in the palette. */
  readonly title: string;
  readonly keywords: string;
  /** True for faults, because only the disk of a running process can fail. */
  readonly needsProcess: boolean;
  readonly isHarmless?: boolean;
  readonly group: "fault" | "power" | "keep";
  /** Why a joined cluster would refuse it. */
  readonly refusal: (state: LabStore) => string | null;
  readonly run: () => void | Promise<void>;
}

/** The actions on the disk of a node. */
function diskActions(node: string): readonly DiskAction[] {
  const gesture = (each: DiskGesture, group: DiskAction["group"] = "fault"): DiskAction => ({
    id: `disk.${each.name}`,
    label: each.label("its") + (each === powerCut ? "…" : ""),
    title: each.label(`${node}’s`),
    keywords: `disk storage ${each.keywords}`,
    needsProcess: true,
    isHarmless: each.fault.kind === "heal",
    group,
    refusal: ({ lab }) => refusalOfDiskFault(lab, node, each.fault),
    run: () => breakDisk(node, each),
  });
  const faults: DiskAction[] = [
    ...diskGestures.map((each) => gesture(each)),
    {
      id: "disk.other",
      label: "Break it in another way…",
      title: `Break ${node}’s disk in another way…`,
      keywords: "disk fault storage nth write flush rename",
      needsProcess: true,
      group: "fault",
      refusal: ({ lab }) => refusalOf(lab, ["disk.fault"], node),
      run: () => openForm(node, "disk"),
    },
    gesture(healDisk),
    gesture(powerCut, "power"),
  ];
  return labStore.getState().isSite ? faults : [...faults, ...fileActions(node)];
}

/** The nodes of the site have no files. */
function fileActions(node: string): readonly DiskAction[] {
  return [
    {
      id: "disk.copy",
      label: "Back up its data directory",
      title: `Back up ${node}’s data directory`,
      keywords: "disk storage backup keep a copy",
      isHarmless: true,
      needsProcess: false,
      group: "keep",
      refusal: ({ lab }) => refusalOf(lab, ["disk.copy"], node),
      run: () => copyDisk(node),
    },
    {
      id: "node.restart-with",
      label: "Restart in a recovery mode…",
      title: `Restart ${node} in a recovery mode…`,
      keywords: "storage strict truncate salvage rebuild log snapshots",
      needsProcess: false,
      group: "keep",
      refusal: ({ lab }) => refusalOf(lab, ["node.restart"], node),
      run: () => openForm(node, "restart"),
    },
    {
      id: "show.storage",
      label: "Show its storage",
      title: `Show the storage of ${node}`,
      keywords: "log records snapshots disk",
      isHarmless: true,
      needsProcess: false,
      group: "keep",
      refusal: () => null,
      run: () => showStorage(node),
    },
  ];
}

/**
 * The same actions for the palette. Showing a node's storage changes nothing, so it is also possible in a recording.
 */
export function storageOfNode(node: string): readonly WindowCommand[] {
  return diskActions(node).map(({ id, title, keywords, needsProcess, isHarmless, refusal, run }) => ({
    id: `${id}.${node}`,
    title,
    group: id === "show.storage" ? "View" : "Faults",
    keywords,
    needs: ["storage"],
    harms: () => isHarmless !== true,
    ...(id === "show.storage" ? {} : { live: true }),
    refusal,
    ...(needsProcess ? { enabled: isRunning(node) } : {}),
    run,
  }));
}

const itemOf = ({ label, group, needsProcess, refusal, run }: DiskAction, status: NodeStatus) => ({
  label,
  disabled: needsProcess && status !== "running",
  problem: refusal(labStore.getState()),
  danger: group === "power",
  run: () => void run(),
});

export const powerCutItem = (node: string, status: NodeStatus) =>
  itemOf(
    diskActions(node).find(({ group }) => group === "power")!,
    status,
  );

/** The actions on the disk of a node as menu entries, with a line between groups. */
export function diskEntries(node: string, status: NodeStatus): MenuEntry[] {
  return diskActions(node).flatMap((action, index, all): MenuEntry[] => {
    const item = itemOf(action, status);
    return index > 0 && all[index - 1]!.group !== action.group ? ["separator", item] : [item];
  });
}
