/** The budget of work in flight: its rules, and real nodes that refuse instead of running out of memory. */
import { once } from "node:events";
import { connect, Socket } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { mebibyte } from "../../../../main/worker/limits/heap.ts";
import { InFlight } from "../../../../main/worker/limits/in-flight.ts";
import { eventually, patient, TestCluster } from "../cluster.ts";
import { metric, withHeap } from "./filling.ts";

/** Opens requests until one is refused. Returns their number. */
function fill(budget: InFlight, bytes: number, length = bytes): number {
  for (let count = 0; ; count++) {
    try {
      budget.open(bytes, length);
    } catch (error) {
      expect(error).toMatchObject({ code: "busy", definite: true, headers: ["Retry-After", "1"] });
      return count;
    }
  }
}

it("requests may take what the data leaves of the heap, and a full node still takes some", () => {
  const admitted = [0, 48, 70].map((dataMebibytes) => {
    const budget = new InFlight(128 * mebibyte);
    budget.holdings = { ...budget.holdings, dataBytes: dataMebibytes * mebibyte };
    return fill(budget, mebibyte, 1);
  });
  expect(admitted).toEqual([62, 14, 8]);
});

it("large bodies are refused first, and requests without a value last", () => {
  const budget = new InFlight(128 * mebibyte);
  for (const [bytes, length] of [[100_000], [60_000], [2_000, 0]])
    expect(fill(budget, bytes!, length)).toBeGreaterThan(100);
});

it("small bodies wait for room in their order, for a limited time and up to a quarter of the heap", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const budget = new InFlight(128 * mebibyte);
  expect(budget.lacksRoom(60_000)).toBe(false);
  fill(budget, 60_000);
  expect([100, 60_000, 100_000].map((length) => budget.lacksRoom(length))).toEqual([false, true, false]);

  const released: number[] = [];
  const timedOut: number[] = [];
  let waiting = 0;
  const wait = (number: number) =>
    budget.wait(60_000, new Socket())?.then((fits) => (fits ? released : timedOut).push(number));
  while (wait(waiting) !== undefined) waiting += 1;
  expect(waiting).toBe(Math.floor((32 * mebibyte) / 60_000));
  await vi.advanceTimersByTimeAsync(1_000);
  expect(released).toEqual([]);

  budget.close(10 * 60_000);
  expect(budget.lacksRoom(60_000), "nobody overtakes").toBe(true);
  await vi.advanceTimersToNextTimerAsync();
  expect(released).toEqual([0, 1, 2]);

  fill(budget, 60_000);
  await vi.advanceTimersByTimeAsync(10_000);
  expect([released.length, timedOut.length]).toEqual([3, waiting - 3]);
});

it("a body does not wait when no response can make room for it", () => {
  const budget = new InFlight(128 * mebibyte);
  budget.holdings = { ...budget.holdings, replicatingBytes: 100 * mebibyte };
  expect(budget.lacksRoom(60_000)).toBe(false);
});

it("connections are closed only when they endanger the heap", () => {
  const budget = new InFlight(128 * mebibyte);
  const isCrowdedBy = (all: number, served: number): boolean => {
    budget.connections = { all: () => all, served: () => served, isServed: () => false };
    return budget.isCrowded;
  };
  expect([isCrowdedBy(10_000, 0), isCrowdedBy(5_000, 5_000), isCrowdedBy(10_000, 10_000)]).toEqual([
    false,
    false,
    true,
  ]);
  budget.holdings = { ...budget.holdings, dataBytes: 100 * mebibyte };
  expect(isCrowdedBy(500, 500)).toBe(false);
});

it("a closed connection counts until its request has ended", async () => {
  const budget = new InFlight(128 * mebibyte);
  const whole = budget.bytesMax;
  const [running, waiting, done] = [new Socket(), new Socket(), new Socket()];
  budget.connections = { ...budget.connections, isServed: (socket) => socket === running };
  const [end, room] = [budget.closed.retain(running), budget.wait(60_000, waiting)];
  budget.closed.retain(done)();
  expect(budget.bytesMax).toBe(whole);
  await Promise.all([running, waiting, done].map((socket) => once(socket.destroy(), "close")));
  expect(whole - budget.bytesMax).toBe(12_000 + 3_500);
  end();
  end();
  await room;
  expect(budget.bytesMax).toBe(whole);
});

it("the largest request fits when it is alone", () => {
  expect(fill(new InFlight(32 * mebibyte), 12 * mebibyte)).toBe(1);
});

it("a node's own clients are refused before other nodes are", () => {
  const budget = new InFlight(128 * mebibyte);
  fill(budget, 60_000);
  expect(budget.isExhausted).toBe(false);
  budget.holdings = { ...budget.holdings, replicatingBytes: 60_000 };
  expect(budget.isExhausted).toBe(true);
});

it("real nodes count small bodies while they arrive and until they are replicated", async () => {
  const cluster = new TestCluster();
  onTestFinished(() => cluster.end());
  const flags = [patient, "--n=2", "--r=2", "--w=1", "--request-timeout=10m", "--sync=off"];
  const nodes = await cluster.startMany(2, { ...withHeap(64, flags), control: true });
  const node = nodes[0]!;
  await eventually("both owners", async () => (await node.put("k", "x", undefined, "?w=2")).status === 200);
  const value = "x".repeat(60_000);
  const isFree = async () => (await metric(node, "in_flight_bytes")) === 0;

  // The header Connection: close takes a request off the fast path.
  for (const header of ["", "Connection: close\r\n"]) {
    let responses = "";
    const stalled = Array.from({ length: 400 }, () => connect(node.port, "127.0.0.1"));
    for (const socket of stalled) {
      socket.on("data", (chunk) => (responses += String(chunk))).on("error", () => undefined);
      socket.write(
        `PUT /api/v1/data/k HTTP/1.1\r\nHost: localhost\r\n${header}Content-Length: 65000\r\n\r\n${value}`,
      );
    }
    await eventually("a stalled upload to be refused", () => /^HTTP\/1.1 503 .*"busy"/s.test(responses));
    expect((await node.put("k", "complete")).status).toBe(200);
    for (const socket of stalled) socket.destroy();
    await eventually("the budget to be free", isFree);
  }

  node.tell({ kind: "rules", rules: [{ id: 1, rule: { do: "hold", message: "REPLICATE" }, seen: {} }] });
  await node.fence();
  let [written, response] = [0, await node.put("k", value)];
  for (; response.status === 200; written++) response = await node.put("k", value);
  expect(response).toMatchObject({ status: 503, body: { error: { code: "busy", definite: true } } });
  expect(written).toBeGreaterThan(300);
  expect((await node.put("k", value + value)).status).toBe(503);
  expect((await node.request("POST", "/api/v1/call/counter/add", { name: value })).status).toBe(503);
  expect((await node.request("DELETE", "/api/v1/data/k")).status).toBe(200);

  node.tell({ kind: "rules", rules: [] });
  await eventually("the writes to be replicated", isFree);
  expect((await node.put("k", value, undefined, "?w=2")).status).toBe(200);
  for (const { stderr } of nodes) expect(stderr).not.toContain("Delete data");
});
