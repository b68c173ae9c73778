/** The state and the actions of the snapshots dialog. The state outlives the dialog, because a restore goes on. */
import { create } from "zustand";
import type { LabConnection } from "../../../../shared/contract/contract.ts";
import {
  isRestoring,
  type RestoreProgress,
  type SnapshotSummary,
} from "../../../../shared/contract/snapshots.ts";
import { listed } from "../../../../shared/text/listed.ts";
import { messageOf } from "../../../../shared/text/phrases.ts";
import { confirm } from "../../../base/ask.ts";
import type { WindowCommand } from "../../../base/commands.ts";
import { refusalOf } from "../../../base/joined.ts";
import { labStore } from "../../../base/store.ts";
import { showToast } from "../../../base/toasts.ts";

interface SnapshotsState {
  /** Null until the nodes have answered. */
  readonly list: readonly SnapshotSummary[] | null;
  readonly isBusy: boolean;
  /** What is being done, or how it ended. */
  readonly message: string;
  readonly isError: boolean;
  /** The restore that the message is about. */
  readonly restore: RestoreProgress | null;
}

export const useSnapshots = create<SnapshotsState>()(() => ({
  list: null,
  isBusy: false,
  message: "",
  isError: false,
  restore: null,
}));

const pollMs = 200;

const failed = (error: unknown): Partial<SnapshotsState> => ({ message: messageOf(error), isError: true });

/** Runs one task at a time, and reads the list again after it. A task returns its result in words. */
async function work(doing: string, task: (lab: LabConnection) => Promise<string>): Promise<void> {
  const lab = labStore.getState().connection;
  if (lab === null || useSnapshots.getState().isBusy) return;
  useSnapshots.setState({ isBusy: true, message: doing, isError: false, restore: null });
  const outcome = await task(lab).then((message) => ({ message }), failed);
  const listing = await lab.call("snapshot.list", {}).then(({ snapshots }) => ({ list: snapshots }), failed);
  useSnapshots.setState({ ...outcome, ...listing, isBusy: false });
  const { message, isError } = useSnapshots.getState();
  if (message !== "" && labStore.getState().overlay !== "store.snapshots")
    showToast({ level: isError ? "error" : "info", text: message });
}

async function follow(lab: LabConnection, first: RestoreProgress): Promise<string> {
  let restore: RestoreProgress | null = first;
  while (restore !== null && isRestoring(restore)) {
    useSnapshots.setState({ restore, message: restore.message });
    await new Promise((resolve) => setTimeout(resolve, pollMs));
    ({ restore } = await lab.call("snapshot.progress", {}));
  }
  useSnapshots.setState({ restore });
  if (restore?.phase !== "done") throw new Error(restore?.message ?? "The cluster ended during the restore.");
  return restore.message;
}

/** Also finds a restore that began before this page was loaded. */
export const refresh = (): Promise<void> =>
  work("Asking the nodes…", async (lab) => {
    const { restore } = await lab.call("snapshot.progress", {});
    return restore !== null && isRestoring(restore) ? follow(lab, restore) : "";
  });

export const take = (): Promise<void> =>
  work("Taking a snapshot…", async (lab) => {
    const { id, nodes } = await lab.call("snapshot.take", {});
    return `Snapshot ${id} is stored on ${listed(nodes)}.`;
  });

export const verify = (id: string): Promise<void> =>
  work(`Verifying snapshot ${id}…`, async (lab) => {
    await lab.call("snapshot.verify", { id });
    return `Snapshot ${id} is intact: every part matches the hash in its manifest.`;
  });

export const collect = (id: string): Promise<void> =>
  work(`Collecting snapshot ${id}…`, async (lab) => {
    const { folder } = await lab.call("snapshot.collect", { id });
    return `All parts are in ${folder}. You can now restore them into a new cluster too.`;
  });

export async function restoreFrom(id: string): Promise<void> {
  const text =
    "Keys and replicated tables get their values from the snapshot, and newer keys are deleted. The present data is saved as another snapshot first, so you can undo this.";
  if (!(await confirm({ title: `Restore snapshot ${id}?`, text, confirm: "Restore", isHarmless: true })))
    return;
  await work(`Verifying snapshot ${id}…`, async (lab) =>
    follow(lab, await lab.call("snapshot.restore", { id })),
  );
}

export async function remove({ id, folder }: SnapshotSummary): Promise<void> {
  const text = `Its parts on the nodes${folder === undefined ? "" : " and its collected copy"} are deleted. This cannot be undone.`;
  if (!(await confirm({ title: `Delete snapshot ${id}?`, text, confirm: "Delete" }))) return;
  await work(`Deleting snapshot ${id}…`, async (lab) => {
    const { unreachable } = await lab.call("snapshot.delete", { id });
    const rest = unreachable.length === 0 ? "" : `, except on ${listed(unreachable)}, which did not respond`;
    return `Snapshot ${id} is deleted${rest}.`;
  });
}

const common = { group: "Cluster", live: true, needsLab: true, needsInstall: true, needs: ["ring"] } as const;

/** Cluster snapshots in the palette and the menu. */
export const snapshotCommands: readonly WindowCommand[] = [
  {
    ...common,
    id: "snapshot.take",
    title: "Take a cluster snapshot",
    keywords: "backup consistent cut",
    refusal: ({ lab }) => refusalOf(lab, ["snapshot.take"]),
    run: take,
  },
  {
    ...common,
    id: "snapshots",
    title: "Cluster snapshots…",
    keywords: "backup restore verify collect",
    refusal: ({ lab }) => refusalOf(lab, ["snapshot.list"]),
    run: (state) => state.openOverlay("store.snapshots"),
  },
];
