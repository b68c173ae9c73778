/** Nodes as somebody starts them by hand, with data from before any lab, and a way to keep labs from one of them. */
import { connect, createServer, type Server, type Socket } from "node:net";
import type { Page } from "playwright-core";
import { labPath } from "../../../main/worker/labs/terms.ts";
import { freePort, patient, TestCluster, type TestNode } from "../../main/worker/cluster.ts";
import { command } from "../shell/ways.ts";

/** Forwards a port. It can turn labs away, while peers and clients pass. */
class Gate {
  readonly #server: Server;
  readonly #all = new Set<Socket>();
  readonly #labs = new Set<Socket>();
  #isShut = false;

  constructor(port: number, target: number) {
    this.#server = createServer((near) => {
      this.#keep(near).once("data", (first: Buffer) => {
        const isLab = first.toString("latin1").startsWith(`GET ${labPath}`);
        if (isLab && this.#isShut) return void near.destroy();
        if (isLab) this.#labs.add(near);
        const far = this.#keep(connect(target, "127.0.0.1"));
        far.write(first);
        near.pipe(far).pipe(near);
        near.on("close", () => far.destroy());
        far.on("close", () => near.destroy());
      });
    }).listen(port, "127.0.0.1");
  }

  #keep(socket: Socket): Socket {
    this.#all.add(socket);
    return socket.setNoDelay().on("error", () => socket.destroy());
  }

  shut(): void {
    this.#isShut = true;
    for (const socket of this.#labs) socket.destroy();
  }

  open(): void {
    this.#isShut = false;
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#all) socket.destroy();
  }
}

export interface ByHand {
  readonly cluster: TestCluster;
  readonly nodes: readonly [TestNode, TestNode, TestNode];
  /** It stands before node-2. */
  readonly gate: Gate;
  end(): Promise<void>;
}

/** Three nodes, each of which holds the keys item-0 … item-29. */
export async function startByHand(flags: readonly string[] = []): Promise<ByHand> {
  const cluster = new TestCluster();
  const [first, second, third, gated] = [
    await freePort(),
    await freePort(),
    await freePort(),
    await freePort(),
  ];
  const gate = new Gate(gated, second);
  const end = () => cluster.end().finally(() => gate.close());
  const seed = `--seed-node=127.0.0.1:${first}`;
  const start = (id: string, port: number, ...own: string[]) =>
    cluster.spawn(id, port, { flags: [patient, ...own, ...flags] });
  try {
    const nodes = [
      start("node-1", first),
      start("node-2", second, seed, `--advertise=127.0.0.1:${gated}`),
      start("node-3", third, seed),
    ] as const;
    await Promise.all(nodes.map((node) => node.ready()));
    await cluster.allAlive(nodes);
    await Promise.all(
      Array.from({ length: 30 }, (_, index) => nodes[0].put(`item-${index}`, "x", undefined, "?w=3")),
    );
    return { cluster, nodes, gate, end };
  } catch (error) {
    await end();
    throw error;
  }
}

export async function joinInWindow(page: Page, address: string): Promise<void> {
  await command(page, "Join a cluster");
  await page.getByLabel("Address").fill(address);
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "Watching a cluster of 3 nodes" }).waitFor();
}
