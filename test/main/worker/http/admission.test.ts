/** The request queue of real nodes, as a user's own HTTP client meets it. */
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { afterEach, expect, it } from "vitest";
import { fieldOf } from "../../../../shared/events/typed.ts";
import { sharedSetup } from "../../../shared-setup.ts";
import { eventually, RunningLab } from "../../lab/running-lab.ts";

let lab: RunningLab;
const shared = sharedSetup(
  async () => void (lab = await RunningLab.start({ pace: "real" })),
  () => lab.close(),
);
afterEach(() => lab.call("capacity.set", { capacity: null }));

type Path = "fast" | "ordinary";
const paths = ["fast", "ordinary"] as const;

interface Sent {
  readonly socket: Socket;
  /** The response, or "" if the connection has ended without one. */
  readonly response: Promise<string>;
  hasResponse: boolean;
}

const urlOf = async (path: string, node = "node-1") => `http://${(await lab.node(node)).address}${path}`;

/** Resolves when node-1 has read the request, because it has then answered a later one. */
async function put(key: string, path: Path = "fast"): Promise<Sent> {
  const { hostname, port, host } = new URL(await urlOf("/"));
  const socket = connect(Number(port), hostname);
  const { promise, resolve } = Promise.withResolvers<string>();
  const sent: Sent = { socket, response: promise, hasResponse: false };
  socket.on("error", () => undefined).on("close", () => resolve(""));
  socket.once("data", (chunk) => {
    sent.hasResponse = true;
    resolve(String(chunk));
    socket.destroy();
  });
  const body = `{"value":"v"}`;
  const headers = [`Host: ${host}`, "Content-Type: application/json", `Content-Length: ${body.length}`];
  if (path === "ordinary") headers.push("Connection: close");
  const text = `PUT /api/v1/data/${key} HTTP/1.1\r\n${headers.join("\r\n")}\r\n\r\n${body}`;
  await new Promise((written) => socket.write(text, written));
  for (let turn = 0; turn < 2; turn++) await (await fetch(await urlOf("/livez"))).text();
  return sent;
}

const statusOf = async ({ response }: Sent): Promise<number> => Number((await response).split(" ")[1] ?? 0);

/** Uses up node-1's turn, so that it admits nothing more for 10 s. */
async function useTurn(): Promise<void> {
  expect(await statusOf(await put("turn"))).toBe(200);
}

async function block(queue: number): Promise<void> {
  await lab.call("capacity.set", { capacity: { rate: 0.1, queue } });
  await useTurn();
}

const unblock = () => lab.call("capacity.set", { capacity: { rate: 1_000 } });

/** The keys of the requests that have reached the core of node-1 after a wait, in that order. */
async function admitted(prefix: string): Promise<string[]> {
  return (await lab.recorded()).flatMap((event) =>
    event.node === "node-1" && event.key?.startsWith(prefix) && fieldOf(event, "queuedMs") !== undefined
      ? event.key
      : [],
  );
}

it("admits requests in the order of their arrival, and rejects those for which it has no room", async () => {
  await block(4);
  const waiting: Sent[] = [];
  for (const [index, path] of [...paths, ...paths].entries()) waiting.push(await put(`fifo-${index}`, path));
  for (const path of paths) {
    const response = await (await put("fifo-rejected", path)).response;
    expect(response).toMatch(/^HTTP\/1.1 503 [^]*\r\nRetry-After: 1\r\n/);
    expect(JSON.parse(response.split("\r\n\r\n")[1]!).error).toMatchObject({ code: "busy", definite: true });
  }
  expect(waiting.filter(({ hasResponse }) => hasResponse)).toEqual([]);
  await unblock();
  expect(await Promise.all(waiting.map(statusOf))).toEqual([200, 200, 200, 200]);
  await eventually(async () => {
    expect(await admitted("fifo-")).toEqual(["fifo-0", "fifo-1", "fifo-2", "fifo-3"]);
    const reports = (await lab.recorded()).filter(({ name }) => name === "queue");
    expect(reports.map((event) => fieldOf(event, "longest"))).toContain(4);
  });
  expect((await lab.call("data.get", { node: "node-2", key: "fifo-rejected" })).values).toEqual([]);
});

it.each(paths)(
  "releases the socket of a client that has left, and serves it later: %s path",
  async (path) => {
    await block(1);
    const key = `left-${path}`;
    const { socket, hasResponse } = await put(key, path);
    await once(socket.end(), "close");
    expect([hasResponse, await admitted(key)]).toEqual([false, []]);
    expect(await statusOf(await put("no-room"))).toBe(503);
    await unblock();
    await eventually(async () =>
      expect((await lab.call("data.get", { node: "node-2", key })).values).toMatchObject([{ value: "v" }]),
    );
  },
);

it("limits neither probes nor messages between nodes, and stays after a heal", async () => {
  await block(0);
  await lab.call("partition.heal", { all: true });
  for (const probe of ["/livez", "/readyz", "/metrics"])
    expect((await fetch(await urlOf(probe))).status).toBe(200);
  const { successful } = await lab.call("data.put", { node: "node-2", key: "all", value: "v", w: 3 });
  expect(successful).toContain("node-1");
  await expect(lab.call("data.get", { node: "node-1", key: "all" })).rejects.toThrow("queue has no room");
  expect((await lab.state()).capacity).toEqual({ rate: 0.1, queue: 0 });
});

it("keeps its requests during a pause", async () => {
  await block(2);
  const waiting = [await put("paused-0"), await put("paused-1")];
  await lab.call("node.pause", { node: "node-1" });
  await unblock();
  await lab.call("data.put", { node: "node-2", key: "meanwhile", value: "v" });
  expect(waiting.filter(({ hasResponse }) => hasResponse)).toEqual([]);
  await lab.call("node.resume", { node: "node-1" });
  await Promise.all(waiting.map(statusOf));
  await eventually(async () => expect(await admitted("paused-")).toEqual(["paused-0", "paused-1"]));
  await lab.untilAlive(["node-1", "node-2", "node-3"]);
});

it("rests while messages are delivered by hand", async () => {
  await block(2);
  const waiting = lab.call("data.put", { node: "node-1", key: "hand-before", value: "v" });
  await eventually(async () => expect((await put("hand-filler")).hasResponse).toBe(true));
  await lab.call("hand.set", { on: true });
  await unblock();
  const own = lab.call("data.put", { node: "node-1", key: "hand-own", value: "v" });
  await eventually(async () =>
    expect((await lab.state()).byHand?.waiting.map(({ key }) => key)).toEqual(["hand-own", "hand-own"]),
  );
  await lab.call("hand.set", { on: false });
  await Promise.all([own, waiting]);
});

it("is empty after a kill, and the next process has the limit again", async () => {
  await block(1);
  const lost = await put("lost");
  await lab.call("node.kill", { node: "node-1" });
  expect(await lost.response).toBe("");
  await lab.call("node.restart", { node: "node-1" });
  await lab.untilAlive(["node-1", "node-2", "node-3"]);
  await useTurn();
  const next = await put("next");
  expect(await statusOf(await put("no-room"))).toBe(503);
  await unblock();
  expect(await statusOf(next)).toBe(200);
  expect((await lab.call("data.get", { node: "node-1", key: "lost", r: 3 })).values).toEqual([]);
});

it("rejects its requests when the node stops, so that their clients know that they had no effect", async () => {
  shared.spoil();
  await block(2);
  const waiting = [await put("stopped-0", "fast"), await put("stopped-1", "ordinary")];
  await lab.call("node.stop", { node: "node-1" });
  expect(await Promise.all(waiting.map(statusOf))).toEqual([503, 503]);
  const reports = (await lab.recorded()).filter(({ node, name }) => node === "node-1" && name === "queue");
  expect(fieldOf(reports.at(-1), "rejected")).toBe(2);
});
