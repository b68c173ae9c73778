/** Starts nodes as child processes of Lightcone's own node program, with their files on this machine. */
import { LabError } from "../../../shared/contract/errors.ts";
import { storageDefaults, type StorageSettings } from "../../../shared/contract/storage.ts";
import { allFaults } from "../../../shared/lab/needs.ts";
import { NodeClient } from "../../http/node-client.ts";
import { readTraceAfter } from "../../storage/trace-blobs.ts";
import { sharedTime } from "../../time.ts";
import type { NodeLaunch, NodeListener, NodeProcess, NodeSetup, NodeStarter } from "../backend.ts";
import { loseClock, newestLife, wipe } from "../disks/node-files.ts";
import { loopback } from "./ports.ts";
import { startProcess } from "./process-host.ts";

export class ChildProcesses implements NodeStarter {
  readonly role = "starter";
  readonly faults = allFaults;
  readonly readTrace = readTraceAfter;
  readonly newestLife = newestLife;
  readonly #entry: string;
  readonly #kindFlags: (launch: NodeLaunch) => string[];
  readonly #clients = new Map<string, NodeClient>();

  /** `entry` is the node program. */
  constructor(entry: string, kindFlags: (launch: NodeLaunch) => string[]) {
    this.#entry = entry;
    this.#kindFlags = kindFlags;
  }

  start(launch: NodeLaunch, listener: NodeListener): NodeProcess {
    const { node, diskFaults, cluster, secret } = launch;
    this.#clients.set(node.id, new NodeClient(`${loopback}:${node.port}`));
    const args = [
      `--node-id=${node.id}`,
      `--host=${loopback}`,
      `--port=${node.port}`,
      `--data-dir=${node.dataDir}`,
      `--cluster=${cluster}`,
      `--clock-store=${node.clockStore}`,
      ...storageFlags(node.storage),
      ...diskFaults.map((fault) => `--disk-fault=${JSON.stringify(fault)}`),
      ...this.#kindFlags(launch),
    ];
    return startProcess(
      { entry: this.#entry, args, env: { ...sharedTime, LIGHTCONE_SECRET: secret } },
      listener,
    );
  }

  clientOf(node: string): NodeClient {
    const client = this.#clients.get(node);
    if (client === undefined) throw new LabError("unreachable", `${node} has not been started.`);
    return client;
  }

  erase({ id, dataDir }: NodeSetup, what: "all" | "clock"): void {
    if (what === "all") wipe(dataDir);
    else loseClock(id, dataDir);
  }
}

const storageFlags = (storage: StorageSettings) =>
  (Object.keys(storageDefaults) as (keyof StorageSettings)[])
    .filter((name) => storage[name] !== storageDefaults[name])
    .map((name) => `--${name}=${storage[name]}`);
