/** The values of a live lab's load and of requests by hand. */
import { expect, it } from "vitest";
import { asNodeId } from "../../../../shared/ids.ts";
import { LiveRequests } from "../../../../shared/kinds/program/live-requests.ts";
import { programSettingsSchema } from "../../../../shared/kinds/program/settings.ts";
import type { ProgramRequest } from "../../../../shared/kinds/program/types.ts";
import { protocols } from "../../../../shared/kinds/program/protocols/all.ts";
import { createRandom } from "../../../../shared/random.ts";
import { workloadNames, type WorkloadName } from "../../../../shared/workloads/all.ts";

const contextOf = (workload: WorkloadName) => ({
  settings: programSettingsSchema.parse({ command: ["x"], workload }),
  nodes: ["n0", "n1"].map(asNodeId),
});
const requestsOf = (workload: WorkloadName) => new LiveRequests(contextOf(workload), createRandom(7));

it.each(workloadNames)("each button of %s gives a request that the workload's client sends", async (name) => {
  const requests = requestsOf(name);
  const sent: unknown[] = [];
  const client = protocols[name].clients(contextOf(name))({
    node: asNodeId("n0"),
    ask: async ({ type }) => (sent.push(type), { body: null }),
    now: () => 0,
    wait: async () => undefined,
    complain: () => undefined,
  });
  for (const kind of protocols[name].byHand) await client.invoke(requests.byHand({ kind }));
  expect(sent).toEqual(protocols[name].byHand);
});

const writesOf = (request: ProgramRequest): string[] => {
  if (request.kind === "txn")
    return (request["txn"] as string[][]).filter(([f]) => f !== "r").map((step) => step.join());
  return ["broadcast", "add", "send"].includes(request.kind) ? [JSON.stringify(request)] : [];
};

it.each<[WorkloadName, ProgramRequest]>([
  ["broadcast", { kind: "broadcast", message: 5 }],
  ["g-set", { kind: "add", element: 5 }],
  ["kafka", { kind: "send", key: "0", msg: 2 }],
  ["txn-list-append", { kind: "txn", txn: [["append", 0, 2]] }],
])("the load, the buttons and a typed request of %s never write the same value", (name, typed) => {
  const requests = requestsOf(name);
  expect(requests.byHand(typed)).toBe(typed);
  const later = Array.from({ length: 400 }, (_, turn) =>
    turn % 3 === 0 ? requests.byHand({ kind: typed.kind }) : requests.next(turn % 2),
  );
  const writes = [typed, ...later].flatMap(writesOf);
  expect(writes.length).toBeGreaterThan(100);
  expect(new Set(writes).size).toBe(writes.length);
});

it("a compare-and-set expects the last write, and a poll reads the key of the last send", () => {
  const register = requestsOf("lin-kv");
  const { value } = register.byHand({ kind: "write" });
  expect(register.byHand({ kind: "cas" })).toMatchObject({ from: value, to: 2 });
  const log = requestsOf("kafka");
  log.byHand({ kind: "send", key: "7", msg: 1 });
  expect(log.byHand({ kind: "poll" })).toEqual({ kind: "poll", offsets: { 7: 0 } });
});
