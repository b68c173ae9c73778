/**
 * Kubernetes for the tests: the real control plane, and a stand-in for the kubelet, DNS and the provisioner of volumes.
 *
 * A real kubelet changes kernel settings of the whole machine, so none is started. docs/containers.md says what the
 * stand-in does not prove.
 */
import { existsSync, mkdtempSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { run, type Server } from "../programs.ts";
import { sandbox } from "../sandbox.ts";
import { type Api, ignoreRace } from "./api.ts";
import { startControlPlane } from "./control-plane.ts";
import { Names } from "./names.ts";
import type { Claim, Pod } from "./objects.ts";
import { RunningPod } from "./running-pod.ts";

const syncIntervalMs = 300;
const machines = 8;

/** The zones get the machines in turn. */
export const zoneOf = (machine: string): string => `eu-${"abc"[Number(machine.split("-")[1]) % 3]}`;

export class Kubernetes {
  readonly api: Api;
  /** Holds the logs of the servers and pods, and the volumes. */
  readonly dir: string;
  readonly names = new Names();
  readonly #servers: readonly Server[];
  /** By uid. */
  readonly #pods = new Map<string, RunningPod>();
  readonly #loop: Promise<void>;
  #isStopping = false;

  static async start(): Promise<Kubernetes> {
    const dir = mkdtempSync(join(sandbox().dir, "kubernetes-"));
    const { api, servers } = await startControlPlane(dir);
    for (let number = 1; number <= machines; number++) {
      const name = `machine-${number}`;
      await api.call("POST", "api/v1/nodes", {
        metadata: {
          name,
          labels: { "kubernetes.io/hostname": name, "topology.kubernetes.io/zone": zoneOf(name) },
        },
        status: {
          capacity: { cpu: "8", memory: "32Gi", pods: "110" },
          conditions: [{ type: "Ready", status: "True" }],
        },
      });
      await api.call("PATCH", `api/v1/nodes/${name}`, { spec: { taints: null } });
    }
    return new Kubernetes(api, dir, servers);
  }

  private constructor(api: Api, dir: string, servers: readonly Server[]) {
    this.api = api;
    this.dir = dir;
    this.#servers = servers;
    this.#loop = this.#syncUntilStopped();
  }

  /** Resolves with the output. Rejects unless it ends with 0. */
  kubectl(...args: string[]): Promise<string> {
    return run("kubectl", args);
  }

  /** The pods that have been started and are not deleted yet. */
  pods(): RunningPod[] {
    return [...this.#pods.values()];
  }

  pod(name: string): RunningPod {
    const found = this.pods().find(({ pod }) => pod.metadata.name === name);
    if (found === undefined) throw new Error(`No pod ${name} runs.`);
    return found;
  }

  /** The output of all pods that have had this name. */
  logOf(name: string): string {
    const file = join(this.dir, `${name}.log`);
    return existsSync(file) ? readFileSync(file, "utf8") : "";
  }

  /** The folder of a claim's volume. A new claim of the same name gets a new folder. */
  async volumeOf(namespace: string, claim: string): Promise<string> {
    const path = `api/v1/namespaces/${namespace}/persistentvolumeclaims/${claim}`;
    return join(this.dir, "volumes", (await this.api.call<Claim>("GET", path)).metadata.uid);
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    await this.#loop;
    await Promise.all([
      ...this.pods().map((pod) => pod.remove()),
      ...this.#servers.map((server) => server.stop()),
    ]);
  }

  async #syncUntilStopped(): Promise<void> {
    for (; !this.#isStopping; await sleep(syncIntervalMs)) {
      await this.#provision();
      await this.names.sync(this.api);
      const pods = (await this.api.list<Pod>("api/v1/pods")).filter(
        ({ spec }) => spec.nodeName !== undefined,
      );
      for (const pod of pods) await this.#syncPod(pod).catch(ignoreRace);
      for (const [uid, running] of this.#pods) {
        if (pods.some(({ metadata }) => metadata.uid === uid)) continue;
        this.#pods.delete(uid);
        await running.remove();
      }
    }
  }

  async #provision(): Promise<void> {
    for (const { metadata, spec, status } of await this.api.list<Claim>("api/v1/persistentvolumeclaims")) {
      if (status.phase !== "Pending") continue;
      const { name, namespace, uid } = metadata;
      const volume = {
        capacity: spec.resources.requests,
        accessModes: spec.accessModes,
        claimRef: { name, namespace, uid },
        hostPath: { path: join(this.dir, "volumes", uid) },
      };
      await this.api
        .call("POST", "api/v1/persistentvolumes", { metadata: { name: `volume-${uid}` }, spec: volume })
        .catch(ignoreRace);
    }
  }

  async #syncPod(pod: Pod): Promise<void> {
    const { uid, deletionTimestamp, deletionGracePeriodSeconds = 0 } = pod.metadata;
    const running = this.#pods.get(uid) ?? new RunningPod(pod, this);
    this.#pods.set(uid, running);
    if (deletionTimestamp !== undefined) running.end(deletionGracePeriodSeconds);
    const { isOver } = running;
    await running.sync();
    if (deletionTimestamp !== undefined && isOver)
      await this.api.call("DELETE", running.path, { gracePeriodSeconds: 0, preconditions: { uid } });
  }
}
