/** The commands for a node's storage: to look at it, and to break it on purpose. */
import { LabError } from "../../../shared/contract/errors.ts";
import type { Handlers } from "../../../shared/contract/handlers.ts";
import { type NodeStorage, storageViewSchema } from "../../../shared/contract/storage.ts";
import type { Cluster } from "../cluster.ts";
import type { CommandContext } from "../command-context.ts";
import { listCopies } from "./copies.ts";
import { withHealth } from "./health.ts";
import { httpRequest, readBody } from "../http.ts";
import type { StorageReader } from "./storage-reader.ts";

export function diskHandlers({ cluster }: CommandContext) {
  return {
    "node.storage": ({ node, early }) => storageOf(cluster(), node, early),
    "node.records": (params) => cluster().readers.read(params.node, (reader) => reader.records(params)),
    "node.replay": (params) => askIndex(cluster(), params.node, (reader) => reader.replay(params)),
    "node.findRecord": (params) => askIndex(cluster(), params.node, (reader) => reader.find(params)),
    "disk.damage": async ({ node, damage }) => {
      const { disks, undo, readers } = cluster();
      const { stands, undo: putRight } = await disks.damage(node, damage);
      readers.forget(node);
      undo.push({
        node,
        label: `Repair ${damage.file} of ${node}`,
        now: `${damage.file} of ${node} is as it was`,
        stands,
        undo: () => {
          putRight();
          readers.forget(node);
        },
      });
    },
    "disk.copy": async ({ node, label }) => ({ label: await cluster().disks.copy(node, label) }),
    "disk.putBack": async ({ node, label }) => {
      const { disks, undo, supervisor } = cluster();
      const takeBack = await disks.putBack(node, label);
      const { life } = supervisor.get(node);
      undo.push({
        node,
        label: `Give ${node} its newest disk back`,
        now: `${node} has its newest disk back`,
        // Once a process has run on the old disk, it is no longer the disk that was restored.
        stands: () => {
          const now = supervisor.has(node) ? supervisor.get(node) : null;
          return now !== null && now.pid === null && now.life === life;
        },
        undo: takeBack,
      });
    },
  } satisfies Partial<Handlers>;
}

function askIndex<Answer>(
  { supervisor, readers }: Cluster,
  id: string,
  ask: (reader: StorageReader) => Promise<Answer | null>,
) {
  if (supervisor.get(id).storage.log === "memory")
    throw new LabError("refused", `${id} keeps its log in memory, where the lab cannot read it.`);
  return readers.read(id, ask);
}

/** A running node describes its storage itself, and the lab checks its files. */
async function storageOf(
  { supervisor, backend, readers }: Cluster,
  id: string,
  isEarly?: boolean,
): Promise<NodeStorage> {
  const node = supervisor.get(id);
  const ask = async () => {
    const target = { id, client: backend.source.clientOf(id) };
    const { body } = await httpRequest(target, { method: "GET", path: "/api/v1/storage" });
    return readBody(id, body, storageViewSchema);
  };
  if (backend.source.role === "finder") {
    if (node.status === "running") return { ...(await ask()), copies: [] };
    throw new LabError(
      "wrong_state",
      `${id} is ${node.status}, so it cannot describe its storage: resume it.`,
    );
  }
  const copies = listCopies(node.dataDir);
  if (node.status !== "running")
    return { ...(await readers.read(id, (reader) => reader.view(isEarly))), copies };
  const live = await ask();
  const checked = await readers.read(id, (reader) => reader.health(isEarly));
  // Quarantined tables belong to no store, so the node does not report them.
  const setAside = await readers.read(id, (reader) => reader.setAside());
  return { ...withHealth(live, checked), setAside, copies };
}
