/**
 * Routes for a node's storage: its health, its contents, and taking a snapshot now. The node answers these itself,
 * because only it knows what is durable.
 */
import type { StorageView } from "../../../shared/contract/storage.ts";
import type { SnapshotProgress } from "../../storage/snapshots/snapshotter.ts";
import type { NodeParts } from "../adapter.ts";
import type { NodeOptions } from "../options.ts";
import { HttpError } from "./http.ts";
import type { Routes } from "./router.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { filesSetAside, snapshotViews } from "../../storage/storage-view.ts";

export const storageRoutes = (parts: NodeParts, options: NodeOptions): Routes => ({
  "/api/v1/storage": { GET: ["read", () => storageView(parts, options)] },
  "/api/v1/snapshot": { POST: ["operate", () => takeSnapshot(parts)] },
  "/api/v1/health": { GET: ["read", () => health(parts)] },
});

/** Throws HttpError "unavailable" once the disk has failed, because load balancers look at the status. */
function health({ node, host: { failure }, storage }: NodeParts) {
  if (failure !== null)
    throw new HttpError("unavailable", `${node} cannot store anything any more: ${failure}`);
  const { last, durable } = storage.store.log;
  return { status: "ok", node_id: node, last_position: last, durable_position: durable };
}

async function takeSnapshot({ node, storage }: NodeParts) {
  try {
    const { name, position, rows, bytes } = await storage.store.snapshot();
    return { node_id: node, snapshot: name, position, rows, bytes };
  } catch (error) {
    throw new HttpError("unavailable", `The snapshot could not be taken: ${messageOf(error)}`);
  }
}

function storageView({ node, core, storage }: NodeParts, options: NodeOptions): StorageView {
  const { store, disk, lines } = storage;
  const { log, source, snapshots } = store;
  const { segments, damage } = source.scan(log.last);
  const views = snapshotViews(snapshots);
  const { clockStore, dataDir } = options;
  const { log: logKind, snapshots: snapshotKind, sync, recovery: mode } = options;
  return {
    node,
    source: "live",
    dataDir,
    kinds: { log: logKind, snapshots: snapshotKind, sync, recovery: mode, clocks: clockStore },
    log: {
      first: log.first,
      last: log.last,
      durable: log.durable,
      bytes: log.bytes,
      segments: [...segments],
      damage: [...damage],
      replayFrom: views[0]?.position ?? 0,
    },
    snapshots: views,
    snapshotting: store.snapshotting === null ? null : progressOf(store.snapshotting),
    clock: {
      kind: clockStore,
      file: clockStore === "file" ? `clocks/${node}.clock.json` : null,
      value: core.clock,
      problem: null,
    },
    setAside: filesSetAside(dataDir),
    faults: disk.faults(),
    recovery: [...lines],
    lastStart: { position: storage.recoveredTo, isUnusual: storage.isUnusual },
  };
}

const progressOf = ({ rows, of }: SnapshotProgress) => ({ rows, of });
