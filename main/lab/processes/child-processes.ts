/** Starts nodes as child processes of Lightcone's own node program, with their files on this machine. */
import { LabError } from "../../../shared/contract/errors.ts";
import { storageFlags } from "../../../shared/contract/storage.ts";
import { faultFamilies } from "../../../shared/faults/row.ts";
import type { NodeTime } from "../../../shared/node/node-time.ts";
import { isCodeFile } from "../../../shared/text/code-file.ts";
import { NodeClient } from "../../http/node-client.ts";
import { readTraceAfter } from "../../storage/trace-blobs.ts";
import { nodeTimeVariable, sharedTime } from "../../time.ts";
import type { NodeLaunch, NodeListener, NodeProcess, NodeSetup, NodeStarter } from "../backend.ts";
import { loseClock, newestLife, wipe } from "../disks/node-files.ts";
import { logDirOf } from "../disks/outer-log.ts";
import { loopback } from "./ports.ts";
import { startProcess } from "./process-host.ts";

export class ChildProcesses implements NodeStarter {
  readonly role = "starter";
  readonly faults = faultFamilies;
  readonly readTrace = readTraceAfter;
  readonly newestLife = newestLife;
  readonly #entry: string;
  readonly #time: NodeTime;
  readonly #kindFlags: (launch: NodeLaunch) => string[];
  readonly #clients = new Map<string, NodeClient>();
  /** Nodes that must delete their clock at their next start, because only they can reach a plug-in's store. */
  readonly #erased = new Set<string>();

  /** `entry` is the node program. */
  constructor(entry: string, kindFlags: (launch: NodeLaunch) => string[], time: NodeTime) {
    this.#time = time;
    this.#entry = entry;
    this.#kindFlags = kindFlags;
  }

  start(launch: NodeLaunch, listener: NodeListener): NodeProcess {
    const { node, diskFaults, cluster, secret } = launch;
    const { logDir } = node.storage;
    this.#clients.set(node.id, new NodeClient(`${loopback}:${node.port}`));
    const args = [
      `--node-id=${node.id}`,
      `--host=${loopback}`,
      `--port=${node.port}`,
      `--data-dir=${node.dataDir}`,
      `--cluster=${cluster}`,
      `--clock-store=${node.clockStore}`,
      ...(this.#erased.delete(node.id) && isCodeFile(node.clockStore) ? ["--lose-clock"] : []),
      ...storageFlags({ ...node.storage, logDir: logDir && logDirOf(node.dataDir, logDir) }),
      ...diskFaults.map((fault) => `--disk-fault=${JSON.stringify(fault)}`),
      ...this.#kindFlags(launch),
    ];
    const time = { ...sharedTime, [nodeTimeVariable]: JSON.stringify(this.#time.setting) };
    return startProcess({ entry: this.#entry, args, env: { ...time, LIGHTCONE_SECRET: secret } }, listener);
  }

  clientOf(node: string): NodeClient {
    const client = this.#clients.get(node);
    if (client === undefined) throw new LabError("unreachable", `${node} has not been started.`);
    return client;
  }

  erase({ id, dataDir }: NodeSetup, what: "all" | "clock"): void {
    this.#erased.add(id);
    if (what === "all") wipe(dataDir);
    else loseClock(id, dataDir);
  }
}
