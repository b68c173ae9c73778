/** The store on Kubernetes, installed by docs/containers.md. */
import { onTestFinished, vi } from "vitest";
import type { Kubernetes } from "../kubernetes/kubernetes.ts";
import type { RunningPod } from "../kubernetes/running-pod.ts";
import { readerInSandbox } from "../manual.ts";
import { ask, type Credentials } from "./caller.ts";
import { Clients, type Service, type Verdict } from "./clients.ts";
import type { Reader } from "../../docs/reader.ts";

export interface Topology {
  readonly epoch: number;
  readonly nodes: Readonly<Record<string, { readonly phase: string }>>;
}

export interface Outcome extends Verdict {
  /** Keys that nodes have sent to new owners. */
  readonly movedKeys: number;
  /** By how much the ring's epoch has grown. */
  readonly epochs: number;
}

export class Installation implements Service {
  readonly kubernetes: Kubernetes;
  readonly reader: Reader;
  readonly credentials: Credentials;

  static async install(kubernetes: Kubernetes, { hasTls = false } = {}): Promise<Installation> {
    const reader = readerInSandbox("docs/containers.md");
    const tls = hasTls ? ["Add TLS"] : [];
    await reader.follow("Copy the manifests", "Make the secrets", ...tls, "Start three nodes");
    const ca = hasTls ? reader.read("secrets/ca.crt") : undefined;
    const store = new Installation(kubernetes, reader, { token: reader.read("secrets/app-token"), ca });
    await store.servesFrom(3);
    return store;
  }

  private constructor(kubernetes: Kubernetes, reader: Reader, credentials: Credentials) {
    this.kubernetes = kubernetes;
    this.reader = reader;
    this.credentials = credentials;
  }

  endpoints(): readonly string[] {
    return this.kubernetes.names.endpointsOf("lightcone-clients");
  }

  /** Resolves when the service leads to this many nodes. */
  async servesFrom(count: number): Promise<void> {
    await vi.waitUntil(() => this.endpoints().length === count, 180_000);
  }

  /** The body of a GET at one pod. Rejects unless the status is 200. */
  async get(pod: string, path: string): Promise<string> {
    const { status, body } = await ask(this.kubernetes.pod(pod).address!, this.credentials, path);
    if (status !== 200) throw new Error(`${pod} answers ${path} with ${status}: ${body}`);
    return body;
  }

  async topology(pod = "lightcone-0"): Promise<Topology> {
    return JSON.parse(await this.get(pod, "/api/v1/topology")) as Topology;
  }

  /** The nodes that serve, as the first one knows them. */
  async serving(): Promise<string[]> {
    const { nodes } = await this.topology();
    return Object.keys(nodes)
      .filter((node) => nodes[node]!.phase === "serving")
      .toSorted();
  }

  /** Rejects if the pod does not have this metric. */
  async metric(pod: string, name: string): Promise<number> {
    const [, value] = new RegExp(`^${name} (\\S+)$`, "m").exec(await this.get(pod, "/metrics")) ?? [];
    if (value === undefined) throw new Error(`${pod} has no metric ${name}.`);
    return Number(value);
  }

  /** Asks each pod twice a second, because its counter ends with it. Returns a function that ends with the total. */
  async #countHandovers(): Promise<() => Promise<number>> {
    const counts = new Map<RunningPod, number>();
    const total = () => [...counts.values()].reduce((sum, count) => sum + count, 0);
    const askOf = async (running: RunningPod) =>
      void counts.set(
        running,
        await this.metric(running.pod.metadata.name, "lightcone_keys_handed_over_total"),
      );
    await Promise.all(this.kubernetes.pods().map(askOf));
    const before = total();
    // A pod that starts or ends does not answer.
    const timer = setInterval(() => void Promise.allSettled(this.kubernetes.pods().map(askOf)), 500);
    onTestFinished(() => clearInterval(timer));
    return async () => {
      await Promise.all(this.kubernetes.pods().map(askOf));
      return total() - before;
    };
  }

  /** Does something while clients read and write, from before it begins until after it has ended. */
  async underLoad(name: string, act: (clients: Clients) => Promise<unknown>): Promise<Outcome> {
    const { epoch } = await this.topology();
    const handovers = await this.#countHandovers();
    const clients = new Clients(this, name);
    onTestFinished(() => clients.stop());
    await clients.written(50);
    await act(clients);
    await clients.written(50);
    const verdict = await clients.judge(this.reader.path(`${name}.jsonl`));
    const [movedKeys, epochs] = [await handovers(), (await this.topology()).epoch - epoch];
    const { writes, refused, lost, seconds } = verdict;
    const figures = `${writes} writes, ${refused.length} refused, ${lost.length} lost, ${movedKeys} keys moved`;
    console.log(`${name}: ${figures}, ${epochs} new epochs, ${seconds} s`, ...refused.slice(0, 3));
    return { ...verdict, movedKeys, epochs };
  }
}
