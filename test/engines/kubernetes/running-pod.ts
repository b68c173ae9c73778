/** One pod on the stand-in for the kubelet: its network, its one container, restarts in place, and its status. */
import { join } from "node:path";
import {
  addNetwork,
  type Container,
  type ContainerSpec,
  isHealthy,
  type Network,
  startContainer,
} from "../containers.ts";
import type { Api } from "./api.ts";
import type { Pod, PodContainer } from "./objects.ts";
import { environmentOf, expand, makeWritable, ProjectedVolume } from "./pod-inputs.ts";
import { runProbes } from "./probes.ts";

export interface Machine {
  readonly api: Api;
  readonly dir: string;
  /** The folder of a claim's volume. */
  volumeOf(namespace: string, claim: string): Promise<string>;
}

const units: Readonly<Record<string, number>> = { Mi: 2 ** 20, Gi: 2 ** 30 };
const coresOf = (quantity: string) => Number.parseFloat(quantity) / (quantity.endsWith("m") ? 1_000 : 1);
const bytesOf = (quantity: string) => Number.parseInt(quantity, 10) * units[quantity.slice(-2)]!;

const readiness = (status: string) => ({ status: { conditions: [{ type: "Ready", status }] } });

export class RunningPod {
  readonly pod: Pod;
  isReady = false;
  restarts = 0;
  readonly #machine: Machine;
  readonly #spec: PodContainer;
  readonly #projected = new Map<string, ProjectedVolume>();
  #network: Network | undefined;
  #container: Container | undefined;
  #exitCode: number | undefined;
  #isEnding = false;
  /** A machine that has vanished reports nothing. */
  #isSilent = false;
  #reported = "";

  constructor(pod: Pod, machine: Machine) {
    const [container, ...others] = pod.spec.containers;
    if (others.length > 0 || "initContainers" in pod.spec || !/(^|\/)lightcone(:|$)/.test(container!.image))
      throw new Error(
        `The stand-in for the kubelet runs one container of the image lightcone; ${pod.metadata.name} asks for more.`,
      );
    this.pod = pod;
    this.#spec = container!;
    this.#machine = machine;
  }

  get address(): string | undefined {
    return this.#network?.address;
  }

  get path(): string {
    return `api/v1/namespaces/${this.pod.metadata.namespace}/pods/${this.pod.metadata.name}`;
  }

  /** Whether its machine can report that nothing runs any more, and nothing will. */
  get isOver(): boolean {
    if (this.#isSilent) return false;
    if (this.#container === undefined) return this.#isEnding;
    return this.#exitCode !== undefined && (this.#isEnding || this.pod.spec.restartPolicy === "Never");
  }

  exec(command: readonly string[]): Promise<string> {
    return this.#container!.exec(command);
  }

  /** What the image's own health check says, which Kubernetes ignores. */
  isHealthy(): Promise<boolean> {
    return isHealthy(this.#container!.name);
  }

  /** Starts or restarts the container, refreshes its volumes, and reports. Rejects with RaceError while a Secret is missing. */
  async sync(): Promise<void> {
    if (this.#isSilent) return;
    if (!this.#isEnding && !this.isOver) {
      for (const volume of this.#projected.values()) await volume.refresh(this.#machine.api, this.pod);
      if (this.#container === undefined || this.#exitCode !== undefined) await this.#start();
    }
    if (this.#container !== undefined) await this.#report();
  }

  end(graceSeconds: number): void {
    if (this.#isEnding) return;
    this.#isEnding = true;
    void this.#container?.stop(graceSeconds);
  }

  /**
   * As when its machine loses power: peers get neither a FIN nor a reset. Machine and pod are then marked as not ready,
   * as the controller for machines does when a kubelet is silent.
   */
  async vanish(): Promise<void> {
    this.#isSilent = true;
    await this.#network?.unplug();
    await this.#container?.stop(0);
    this.#isEnding = true;
    const { api } = this.#machine;
    await api.call("PATCH", `api/v1/nodes/${this.pod.spec.nodeName}/status`, readiness("Unknown"));
    await api.call("PATCH", `${this.path}/status`, readiness("False"));
  }

  async remove(): Promise<void> {
    this.#isEnding = true;
    await this.#container?.stop(0);
    await this.#network?.remove();
  }

  async #mounts(): Promise<NonNullable<ContainerSpec["mounts"]>> {
    const { metadata, spec } = this.pod;
    const mounts = [];
    for (const { name, mountPath, readOnly = false } of this.#spec.volumeMounts ?? []) {
      const volume = spec.volumes!.find((each) => each.name === name)!;
      const claim = volume.persistentVolumeClaim?.claimName;
      const from =
        claim === undefined
          ? join(this.#machine.dir, "pods", metadata.uid, name)
          : await this.#machine.volumeOf(metadata.namespace, claim);
      const isProjected = volume.secret !== undefined || volume.configMap !== undefined;
      if (isProjected) {
        if (!this.#projected.has(name)) this.#projected.set(name, new ProjectedVolume(from, volume));
        await this.#projected.get(name)!.refresh(this.#machine.api, this.pod);
      } else makeWritable(from, spec.securityContext.fsGroup ?? 0);
      mounts.push({ from, to: mountPath, isReadOnly: readOnly || isProjected });
    }
    return mounts;
  }

  async #start(): Promise<void> {
    const { metadata, spec } = this.pod;
    const { command, args = [], workingDir, resources } = this.#spec;
    const { runAsUser, runAsGroup, fsGroup } = spec.securityContext;
    const network = (this.#network ??= await addNetwork());
    const env = await environmentOf(this.#machine.api, this.pod, this.#spec, network.address);
    const container = startContainer({
      network,
      hostname: spec.hostname ?? metadata.name,
      entrypoint: command?.map((word) => expand(word, env)),
      args: args.map((word) => expand(word, env)),
      env,
      mounts: await this.#mounts(),
      user: runAsUser === undefined ? undefined : `${runAsUser}:${runAsGroup ?? fsGroup ?? 0}`,
      workingDir,
      cpus: resources.limits?.cpu === undefined ? undefined : coresOf(resources.limits.cpu),
      memoryBytes: resources.limits?.memory === undefined ? undefined : bytesOf(resources.limits.memory),
      log: join(this.#machine.dir, `${metadata.name}.log`),
    });
    if (this.#container !== undefined) this.restarts++;
    this.#container = container;
    this.#exitCode = undefined;
    const probing = new AbortController();
    const listener = {
      onReady: (isReady: boolean) => (this.isReady = isReady),
      onDead: () => void container.stop(30),
    };
    void runProbes(this.#spec, network.address, listener, probing.signal);
    void this.#watch(container, probing);
  }

  async #watch(container: Container, probing: AbortController): Promise<void> {
    this.#exitCode = await container.exited;
    this.isReady = false;
    probing.abort();
  }

  async #report(): Promise<void> {
    const { isOver, isReady: ready, restarts: restartCount, address } = this;
    const summary = JSON.stringify([isOver, ready, restartCount]);
    if (summary === this.#reported) return;
    const at = new Date().toISOString();
    const { name, image } = this.#spec;
    const containerID = `podman://${this.#container!.name}`;
    const state = isOver ? { terminated: { exitCode: this.#exitCode, finishedAt: at } } : { running: {} };
    const status = {
      phase: isOver ? (this.#exitCode === 0 ? "Succeeded" : "Failed") : "Running",
      podIP: address,
      podIPs: [{ ip: address }],
      conditions: [{ type: "Ready", status: ready ? "True" : "False", lastTransitionTime: at }],
      containerStatuses: [{ name, image, imageID: "", containerID, ready, restartCount, state }],
    };
    await this.#machine.api.call("PATCH", `${this.path}/status`, {
      metadata: { uid: this.pod.metadata.uid },
      status,
    });
    this.#reported = summary;
  }
}
