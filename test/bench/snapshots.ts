/** The time to take a snapshot of three nodes, and to restore it into two empty ones. */
import { join } from "node:path";
import { NodeClient } from "../../main/http/node-client.ts";
import { SnapshotClient } from "../../main/kinds/store/lab/snapshots/client.ts";
import { httpRequest, runLoad } from "../../main/speed/http-load.ts";
import { SnapshotFolder } from "../../main/kinds/store/storage/cluster-snapshots/folder.ts";
import { isRestoring } from "../../shared/contract/snapshots.ts";
import { until, withCluster, withProcesses } from "./processes.ts";
import { report } from "./report.ts";

const flags = ["--preset=lan", "--request-timeout=10s"];
const body = JSON.stringify({ value: "v".repeat(100) });
const request = (n: number, port: number): string => httpRequest("PUT", `/api/v1/data/key-${n}`, port, body);

export const clusterSnapshot = (): Promise<void> =>
  withProcesses(async (dir) => {
    const folder = new SnapshotFolder(join(dir, "collected"));
    const takeMs = await withCluster(3, flags, async (ports) => {
      const client = new SnapshotClient(new NodeClient(`127.0.0.1:${ports[0]}`));
      // The first snapshot also founds the Raft groups.
      await client.take();
      await runLoad({ ports, connections: 32, warmUpMs: 0, measureMs: 5_000, request });
      const start = performance.now();
      const { id } = await client.take();
      const ms = performance.now() - start;
      await client.collect(id, folder);
      return ms;
    });
    await withCluster(2, flags, async ([port]) => {
      const client = new SnapshotClient(new NodeClient(`127.0.0.1:${port}`));
      let progress = await client.beginRestore(await client.upload(folder));
      const restoreMs = await until("the restore", 120_000, async () => {
        progress = await client.follow(progress, false);
        return !isRestoring(progress);
      });
      if (progress.phase === "failed") throw new Error(progress.message);
      const keys = progress.written;
      const rate = { unit: "keys/s", better: "higher", detail: { keys } } as const;
      report({ bench: "cluster-snapshot", value: (1000 * keys) / takeMs, target: 20_000, ...rate });
      report({ bench: "cluster-restore", value: (1000 * keys) / restoreMs, target: 1_000, ...rate });
    });
  });
