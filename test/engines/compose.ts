/** Starts the services of a Compose file with podman, as `docker-compose config` prints them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { eventually } from "../eventually.ts";
import {
  addNetwork,
  type Container,
  isHealthy,
  type Network,
  startContainer,
  writeHosts,
} from "./containers.ts";
import { run } from "./programs.ts";
import { relay } from "./relay.ts";

interface Service {
  readonly command: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  readonly depends_on?: Readonly<Record<string, unknown>>;
  readonly ports: readonly {
    readonly host_ip: string;
    readonly published: string;
    readonly target: number;
  }[];
  readonly secrets: readonly { readonly source: string; readonly target: string }[];
  readonly tmpfs?: readonly string[];
  readonly volumes: readonly { readonly source: string; readonly target: string }[];
}

interface Config {
  readonly services: Readonly<Record<string, Service>>;
  readonly secrets: Readonly<Record<string, { readonly file: string }>>;
  readonly volumes: Readonly<Record<string, { readonly name: string }>>;
}

export class Compose {
  readonly #folder: string;
  readonly #config: Config;
  readonly #networks = new Map<string, Network>();
  readonly #containers = new Map<string, Container>();

  /** Starts all services of the folder's compose.yaml. They run until the test ends. */
  static async up(folder: string): Promise<Compose> {
    const printed = await run("docker-compose", [`--project-directory=${folder}`, "config", "--format=json"]);
    const compose = new Compose(folder, JSON.parse(printed) as Config);
    await compose.#connect();
    await Promise.all(Object.keys(compose.#config.services).map((name) => compose.start(name)));
    return compose;
  }

  private constructor(folder: string, config: Config) {
    this.#folder = folder;
    this.#config = config;
  }

  /** Waits until the services that this one depends on are healthy. */
  async start(name: string): Promise<void> {
    const { services, secrets, volumes } = this.#config;
    const service = services[name]!;
    for (const other of Object.keys(service.depends_on ?? {}))
      await eventually(async () => expect(await this.isHealthy(other), this.logOf(other)).toBe(true));
    const container = startContainer({
      network: this.#networks.get(name)!,
      hostname: name,
      args: service.command,
      env: service.environment ?? {},
      tmpfs: service.tmpfs,
      mounts: [
        ...service.secrets.map(({ source, target }) => ({
          from: secrets[source]!.file,
          to: target,
          isReadOnly: true,
        })),
        ...service.volumes.map(({ source, target }) => ({ from: volumes[source]!.name, to: target })),
      ],
      log: join(this.#folder, `${name}.log`),
    });
    this.#containers.set(name, container);
    onTestFinished(() => container.stop(0));
  }

  /** Resolves with the exit code. Without a grace period, this is a kill. */
  async stop(name: string, graceSeconds: number): Promise<number> {
    await this.#containers.get(name)!.stop(graceSeconds);
    return this.#containers.get(name)!.exited;
  }

  isHealthy(name: string): Promise<boolean> {
    return isHealthy(this.#containers.get(name)!.name);
  }

  logOf(name: string): string {
    return readFileSync(join(this.#folder, `${name}.log`), "utf8");
  }

  async #connect(): Promise<void> {
    for (const [name, { ports }] of Object.entries(this.#config.services)) {
      const network = await addNetwork();
      this.#networks.set(name, network);
      onTestFinished(() => network.remove());
      for (const { host_ip, published, target } of ports) {
        expect(host_ip, `where ${name} is published`).toBe("127.0.0.1");
        const server = relay(Number(published), network.address, target);
        onTestFinished(() => void server.close());
      }
    }
    writeHosts([...this.#networks].map(([name, { address }]) => `${address} ${name}`));
  }
}
