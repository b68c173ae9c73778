/** What workloads draw, as the requests that a program gets. */
import { expect, it } from "vitest";
import type { ProgramRequest } from "../../../shared/kinds/program/types.ts";
import { protocols } from "../../../shared/kinds/program/protocols/all.ts";
import { contextOf } from "../kinds/program/protocols/lines.ts";
import { workloadNames, workloads, type WorkloadName } from "../../../shared/workloads/all.ts";
import { drawFrom } from "../../../shared/draw.ts";

/** The clients of two nodes take turns. */
function drawn(name: WorkloadName, { settings = {}, clients = 4, seed = 1 } = {}): ProgramRequest[] {
  const generator = workloads[name].generator({ ...settings, nodes: 2, clients, draw: drawFrom(seed) });
  return Array.from({ length: 2000 }, (_, index) =>
    protocols[name].requestOf(generator.next(index % clients)),
  );
}

const valuesOf = (requests: readonly ProgramRequest[], field: string) =>
  requests.flatMap((request) => (field in request ? [request[field]] : []));
const shareOf = (requests: readonly ProgramRequest[], kind: string) =>
  requests.filter((request) => request.kind === kind).length / requests.length;
const upTo = (first: number, last: number) =>
  Array.from({ length: last - first + 1 }, (_, index) => first + index);

it.each(workloadNames)("%s repeats with a seed, and its history leaves out no request", (name) => {
  const requests = drawn(name);
  expect(drawn(name)).toEqual(requests);
  if (name !== "unique-ids") expect(drawn(name, { seed: 2 })).not.toEqual(requests);
  expect(requests.filter((request) => protocols[name].meaningOf(request, null) === null)).toEqual([]);
});

it("broadcast reads half of the time, counts its messages from 0, and sets up the topology", () => {
  const requests = drawn("broadcast");
  const messages = valuesOf(requests, "message");
  expect(shareOf(requests, "read")).toBeCloseTo(0.5, 1);
  expect(messages).toEqual(upTo(0, messages.length - 1));
  expect(protocols.broadcast.setUp!(contextOf("broadcast", { topology: "line" }, 3))).toEqual([
    { type: "topology", topology: { n0: ["n1"], n1: ["n0", "n2"], n2: ["n1"] } },
  ]);
});

it("only pn-counter has negative deltas", () => {
  expect(new Set(valuesOf(drawn("pn-counter"), "delta"))).toEqual(new Set(upTo(-5, 4)));
  expect(new Set(valuesOf(drawn("g-counter"), "delta"))).toEqual(new Set(upTo(0, 4)));
});

it("lin-kv has a reader and a writer for each node on a key, and leaves a key after 60 requests", () => {
  const requests = drawn("lin-kv", { clients: 8 }).map((request, index) => ({ request, client: index % 8 }));
  for (const ofKey of Map.groupBy(requests, ({ request }) => request["key"]).values()) {
    expect(ofKey.length).toBeLessThanOrEqual(60);
    expect(new Set(ofKey.map(({ client }) => client)).size).toBe(4);
  }
  const readers = requests.filter(({ request }) => request.kind === "read").map(({ client }) => client);
  const writers = requests.filter(({ request }) => request.kind !== "read").map(({ client }) => client);
  expect(new Set(writers)).toEqual(new Set([0, 1, 4, 5]));
  // The writers read too, so that two reads of a key can overlap at one node.
  expect(new Set(readers).size).toBe(8);
  expect(shareOf(drawn("lin-kv"), "cas")).toBeCloseTo(0.28, 1);
});

it("lin-kv reads and writes with a single client too", () => {
  expect(new Set(valuesOf(drawn("lin-kv", { clients: 1 }), "kind"))).toEqual(
    new Set(["read", "write", "cas"]),
  );
});

it.each(["txn-list-append", "txn-rw-register"] as const)("%s writes each value once to a key", (name) => {
  const settings = { keyCount: 3, maxTxnLength: 2, maxWritesPerKey: 5 };
  const transactions = valuesOf(drawn(name, { settings }), "txn") as [string, number, number][][];
  expect(new Set(transactions.map((steps) => steps.length))).toEqual(new Set([1, 2]));
  const writes = transactions.flat().filter(([f]) => f !== "r");
  const values = [...Map.groupBy(writes, ([, key]) => key).values()].map((steps) =>
    steps.map((step) => step[2]),
  );
  for (const ofKey of values) expect(ofKey).toEqual(upTo(1, Math.min(5, ofKey.length)));
  expect(values.filter((ofKey) => ofKey.length < 5).length).toBeLessThanOrEqual(3);
});

it("kafka sends a third of its messages to the key of the message before, so that sends collide", () => {
  const keys = valuesOf(drawn("kafka"), "key");
  expect(keys.filter((key, at) => key === keys[at - 1]).length / keys.length).toBeCloseTo(1 / 3, 1);
});

it("kafka's keys are digits, each client first picks keys, and some clients are replaced", () => {
  const requests = drawn("kafka");
  expect(requests.slice(0, 4).map(({ kind }) => kind)).toEqual(Array(4).fill("list_committed_offsets"));
  for (const key of [...valuesOf(requests, "key"), ...valuesOf(requests, "keys").flat()])
    expect(key).toMatch(/^\d+$/);
  expect(valuesOf(requests, "keys")).toContainEqual([]);
});
