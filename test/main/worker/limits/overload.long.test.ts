/** Three nodes with a heap of 128 MB, and far more requests than fit. No node dies, and none advises deleting data. */
import { connect, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { eventually, patient, TestCluster, type TestNode } from "../cluster.ts";
import { metric, withHeap } from "./filling.ts";

interface Load {
  readonly value: string;
  readonly clients: number;
  readonly query: string;
  readonly headers: string;
  /** After this long, a client drops its connection and sends the request again. */
  readonly timeoutMs: number;
}

/** The clients overwrite ten keys. Returns the statuses that they got. */
async function overwrite(nodes: readonly TestNode[], { value, clients, query, headers, timeoutMs }: Load) {
  const body = Buffer.from(JSON.stringify({ value }));
  const statuses = new Set<string>();
  const sockets = new Set<Socket>();
  let isOver = false;
  const start = (client: number): void => {
    if (isOver) return;
    const socket = connect(nodes[client % nodes.length]!.port, "127.0.0.1");
    const timer = setTimeout(() => socket.destroy(), timeoutMs);
    const send = (): void => {
      if (socket.destroyed) return;
      timer.refresh();
      socket.write(
        `PUT /api/v1/data/k${client % 10}${query} HTTP/1.1\r\nHost: localhost\r\n${headers}Content-Length: ${body.length}\r\n\r\n`,
      );
      socket.write(body);
    };
    sockets.add(socket);
    socket.on("error", () => undefined);
    socket.on("data", (chunk: Buffer) => {
      const status = /^HTTP\/1.1 (\d+)/.exec(chunk.toString("latin1", 0, 12))?.[1];
      if (status === undefined) return;
      statuses.add(status);
      setTimeout(send, status === "200" ? 0 : 100);
    });
    socket.on("close", () => {
      clearTimeout(timer);
      sockets.delete(socket);
      setTimeout(start, 100, client);
    });
    send();
  };
  for (let client = 0; client < clients; client++) start(client);
  await sleep(15_000);
  isOver = true;
  // After an orderly close, the kernel would go on delivering the requests that a slow node has not accepted yet.
  for (const socket of sockets) {
    if (socket.connecting || socket.writableEnded) socket.destroy();
    else if (!socket.destroyed) socket.resetAndDestroy();
  }
  return statuses;
}

/**
 * The requests of clients that gave up still wait in the kernel, and a node accepts one connection in each turn of its
 * event loop. A write whose message was dropped is then kept for two request timeouts of 30 s.
 */
const drainMs = 600_000;

const strong = "?consistency=strong";
const text = (length: number): string => "v".repeat(length);

async function startThree(query: string, slowMs: number) {
  const cluster = new TestCluster();
  onTestFinished(() => cluster.end());
  // With the default timeout, slow disks depose each leader before it has committed its backlog.
  const flags = [patient, '--replication={"raft":{"electionTimeout":"4s"}}'];
  const first = await cluster.start("a", withHeap(128, flags));
  const slow = slowMs > 0 ? [`--disk-fault={"kind":"slow","ms":${slowMs}}`] : [];
  const settings = withHeap(128, [...flags, `--seed-node=${first.address}`, ...slow]);
  const nodes = [first, await cluster.start("b", settings), await cluster.start("c", settings)];
  await cluster.allAlive(nodes);
  const isWritten = async () => (await first.put("k0", "v", undefined, query)).status === 200;
  await eventually("a first write", isWritten);
  if (query === strong) {
    const transfer = () => first.request("POST", "/api/v1/raft/transfer", { to: "a" });
    await eventually("a to lead", async () => (await transfer()).status === 200);
  }
  return { nodes, isWritten };
}

it("750 clients with strong writes of 60 kB are slowed down, and not refused", async () => {
  const { nodes } = await startThree(strong, 0);
  const load = { value: text(60_000), clients: 750, query: strong, headers: "", timeoutMs: 30_000 };
  expect([...(await overwrite(nodes.slice(0, 1), load))]).toEqual(["200"]);
});

it.each([
  { what: "eventual writes of 60 kB", value: text(60_000) },
  { what: "strong writes of 60 kB", value: text(60_000), query: strong },
  { what: "two bytes for each character", value: `€${text(44_000)}`, query: strong },
  {
    what: "connections off the fast path",
    value: text(30_000),
    clients: 9_000,
    headers: "Content-Encoding: identity\r\n",
  },
  { what: "writes at all nodes", value: text(60_000), clients: 4_000, targets: 3 },
  {
    what: "impatient strong writes and slow followers",
    value: text(30_000),
    clients: 200,
    query: strong,
    timeoutMs: 300,
    slowMs: 200,
  },
  {
    what: "impatient large writes and slow followers",
    value: text(1_000_000),
    clients: 100,
    timeoutMs: 1_000,
    slowMs: 200,
  },
])("all nodes survive $what", async ({ targets = 1, slowMs = 0, ...given }) => {
  const load = { clients: 2_000, query: "", headers: "", timeoutMs: 30_000, ...given };
  const { nodes, isWritten } = await startThree(load.query, slowMs);
  expect(await overwrite(nodes.slice(0, targets), load)).not.toContain("507");
  for (const { stderr } of nodes) expect(stderr).not.toMatch(/heap out of memory|Delete data/);
  const ended = nodes.map(
    async (node) => `${node.id} ended: ${JSON.stringify(await node.exit)} ${node.stderr}`,
  );
  for (const node of nodes) {
    const isFree = async () => (await metric(node, "in_flight_bytes")) === 0;
    expect(await Promise.race([eventually("the budget to be free", isFree, drainMs), ...ended])).toBe(true);
  }
  await eventually("a write after the overload", isWritten);
});
