/** The store in a node process: from its flags to everything that the process needs for its start. */
import { asNodeId } from "../../../../shared/ids.ts";
import type { Module } from "../../../../shared/node/tables/module.ts";
import { store } from "../../../../shared/kinds/store/replica/kind.ts";
import type { StoreSettings } from "../../../../shared/kinds/store/replica/types.ts";
import { withUserModules } from "../../../../shared/kinds/store/tables/modules.ts";
import { normaliseBoolean } from "../../../../shared/text/spelling.ts";
import { TextError } from "../../../files/text.ts";
import { loadModules } from "../modules.ts";
import { storeLayout } from "../storage/layout.ts";
import type { Adapter, NodeCallbacks, NodeSetup } from "../../../worker/adapter.ts";
import { heapBytesMax } from "../../../worker/limits/heap.ts";
import { OptionsError, type TypedFlags } from "../../../worker/options.ts";
import { forms } from "./compact-forms.ts";
import { controlKinds } from "./control-messages.ts";
import { dataBytesMax } from "./data-limit.ts";
import { extendStore } from "./extension.ts";
import { MergeFileError } from "./merges/merge-function.ts";
import { Merges } from "./merges/merges.ts";
import { deltas } from "./message-deltas.ts";
import { isCounted } from "./node-metrics.ts";
import { hasLine } from "./notices/event-lines.ts";
import { membershipOf, parseStoreOptions, replicationOf, type StoreOptions } from "./options.ts";
import { keyBytes, rowBytes } from "./row-bytes.ts";
import { subscribePath } from "./subscription-query.ts";

/** `given` holds the flags that were typed, which win over a cluster file. Rejects with OptionsError. */
export async function storeSetup(flags: TypedFlags, given: TypedFlags): Promise<NodeSetup> {
  const { clusterFile, seedNode: seeds, merge: merges, module: modules } = flags;
  const gossip = normaliseBoolean(flags["gossip"]);
  if (typeof gossip !== "boolean")
    throw new OptionsError(`--gossip must be true or false, not "${String(flags["gossip"])}".`);
  // The YAML parser is loaded only when there is a file, because it takes time to start.
  const ofFile =
    typeof clusterFile === "string" &&
    (await import("./cluster-file.ts")).withClusterFile(clusterFile, given, flags["nodeId"]);
  const options = parseStoreOptions({ ...flags, ...ofFile, seeds, merges, modules, gossip });
  return { options, open: (callbacks) => open(options, callbacks) };
}

async function open(options: StoreOptions, callbacks: NodeCallbacks): Promise<Adapter> {
  const { seeds, gossip } = options;
  const modules = withUserModules(modulesOf(options, callbacks));
  const merges = await Merges.open(options.merges).catch((error: unknown) => {
    throw error instanceof MergeFileError ? new OptionsError(error.message) : error;
  });
  const layout = storeLayout(asNodeId(options.nodeId), gossip ? seeds : [], modules);
  const bytesMax = dataBytesMax(heapBytesMax());
  const settings: StoreSettings = {
    clusterAge: options.existingCluster ? "existing" : options.newCluster ? "new" : undefined,
    gossip,
    virtualNodes: options.virtualNodes,
    zone: options.zone,
    membership: membershipOf(options),
    replication: replicationOf(options),
    dataBytesMax: bytesMax,
    keyBytes,
    durability: options.log === "memory" ? "memory" : options.sync === "off" ? "written" : "synced",
    modules,
  };
  return {
    kind: store,
    settings,
    peers: seeds.map((address) => ({ node: null, address })),
    layout: { ...layout, rowBytes },
    handshake: {
      agreement: store.agreement(settings),
      differences: store.differences,
      forms,
      deltas,
      controlKinds,
    },
    isSolitary: !gossip,
    isTimed: true,
    feedPaths: [subscribePath],
    isSeen: (name, op) => isCounted(name, op) || hasLine(name),
    extend: (parts) => extendStore(parts, { options, callbacks, schema: layout.schema, merges, bytesMax }),
    close: () => merges.close(),
  };
}

function modulesOf({ modules }: StoreOptions, { notice }: NodeCallbacks): Module[] {
  try {
    return loadModules(modules, notice);
  } catch (error) {
    throw error instanceof TextError ? new OptionsError(error.message) : error;
  }
}
