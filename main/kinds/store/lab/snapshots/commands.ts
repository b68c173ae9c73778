/** The lab's commands for cluster snapshots. Collected copies are in `dir`, and outlive their cluster. */
import type { Handlers } from "../../../../../shared/contract/handlers.ts";
import { join } from "node:path";
import { LabError } from "../../../../../shared/contract/errors.ts";
import {
  isRestoring,
  type RestoreProgress,
  type SnapshotResults,
} from "../../../../../shared/contract/snapshots.ts";
import type { CommandContext } from "../../../../lab/command-context.ts";
import { SnapshotFolder, snapshotsIn } from "../../storage/cluster-snapshots/folder.ts";
import { newestFirst, summaryOf } from "../../storage/cluster-snapshots/manifest.ts";
import { SnapshotError } from "../../../../storage/snapshots/snapshot-store.ts";
import type { Cluster } from "../../../../lab/cluster.ts";
import { SnapshotClient } from "./client.ts";

/** The last restore of each cluster, with the client of the node that coordinates it. */
const restores = new WeakMap<Cluster, { readonly client: SnapshotClient; progress: RestoreProgress }>();

export function snapshotHandlers({
  cluster,
  snapshotsDir: dir,
}: CommandContext): Pick<Handlers, keyof SnapshotResults> {
  const folderOf = (id: string): SnapshotFolder => new SnapshotFolder(join(dir, id));
  const isCollected = (id: string): boolean => snapshotsIn(dir).includes(id);
  return {
    "snapshot.take": () => clientOf(cluster()).take(),
    "snapshot.list": async () => {
      const { snapshots, unreachable } = await clientOf(cluster()).list();
      const byId = new Map(snapshots.map((snapshot) => [snapshot.id, snapshot]));
      for (const id of snapshotsIn(dir))
        byId.set(id, { ...summaryOf(id, folderOf(id).manifestOrProblem()), folder: folderOf(id).path });
      return { snapshots: [...byId.values()].sort(newestFirst), unreachable };
    },
    "snapshot.verify": async ({ id }) =>
      isCollected(id)
        ? summaryOf(id, await folderOf(id).verify().catch(refuse))
        : clientOf(cluster()).verify(id),
    "snapshot.collect": async ({ id }) => {
      await clientOf(cluster()).collect(id, folderOf(id)).catch(refuse);
      return { folder: folderOf(id).path };
    },
    "snapshot.delete": async ({ id }) => {
      const client = clientOf(cluster());
      const isOnlyCollected =
        isCollected(id) && !(await client.list()).snapshots.some((each) => each.id === id);
      const { unreachable } = isOnlyCollected ? { unreachable: [] } : await client.delete(id);
      folderOf(id).delete();
      return { unreachable };
    },
    "snapshot.restore": async ({ id }) => {
      const target = cluster();
      const client = clientOf(target);
      const name = isCollected(id) ? await client.upload(folderOf(id)).catch(refuse) : id;
      const progress = await client.beginRestore(name);
      restores.set(target, { client, progress });
      return progress;
    },
    "snapshot.progress": () => follow(cluster(), false),
    "snapshot.cancel": () => follow(cluster(), true),
  };
}

/** Chooses a running node. In a partition it is on the largest side, because a snapshot needs a majority. */
function clientOf({ supervisor, network, backend }: Cluster): SnapshotClient {
  const sideSize = (id: string): number =>
    network.partition?.groups.find((side) => side.includes(id))?.length ?? 0;
  const running = supervisor.all().filter(({ status }) => status === "running");
  const [node] = running.sort((a, b) => sideSize(b.id) - sideSize(a.id));
  if (node === undefined) throw new LabError("wrong_state", "No node is running: start one first.");
  return new SnapshotClient(backend.source.clientOf(node.id));
}

async function follow(cluster: Cluster, isCancelled: boolean): Promise<SnapshotResults["snapshot.progress"]> {
  const last = restores.get(cluster);
  if (last && isRestoring(last.progress))
    last.progress = await last.client.follow(last.progress, isCancelled);
  return { restore: last?.progress ?? null };
}

function refuse(error: unknown): never {
  throw error instanceof SnapshotError ? new LabError("refused", error.message) : error;
}
