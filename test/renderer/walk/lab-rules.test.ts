import { expect, it } from "vitest";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import type { OutlineRow } from "../../../shared/trace/outline/types.ts";
import { GuardedLab, type Sent } from "./guarded-lab.ts";
import { judgeConsent, judgeOutline } from "./lab-rules.ts";

it.each(["node.kill", "node.wipe", "node.remove"] as const)("%s needs the name of its node", (name) => {
  const sent = [{ name, params: { node: "node-1" } }];
  expect(judgeConsent(sent, ["Kill", "node-10"])).toMatchObject([{ rule: "consent" }]);
  expect(judgeConsent(sent, ["Kill node-1"])).toEqual([]);
});

function unasked(kind: string, event: object, sent: Sent[], rows = 1): number {
  const row = { kind, title: "A row", events: [1], subject: event } as unknown as OutlineRow;
  return judgeOutline(
    Array.from({ length: rows }, () => row),
    () => event as RecordedEvent,
    sent,
  ).length;
}

it("finds a request that nobody has sent", () => {
  const sent: Sent[] = [{ name: "data.get", params: { key: "cart" } }];
  expect(unasked("request", { key: "cart" }, sent)).toBe(0);
  expect(unasked("request", { key: "cart" }, sent, 2)).toBe(1);
  expect(unasked("request", { key: "" }, sent)).toBe(1);
});

it("allows one row for a restore, and no request", () => {
  const sent: Sent[] = [{ name: "snapshot.restore", params: { id: "1-a" } }];
  expect([1, 2].map((rows) => unasked("task", {}, sent, rows))).toEqual([0, 1]);
  expect(unasked("request", { key: "cart" }, sent)).toBe(1);
});

it("finds an action that nobody has taken", () => {
  const pace = { node: "lab", name: "pace" };
  expect(unasked("note", pace, [{ name: "hand.continue", params: {} }])).toBe(1);
  expect(unasked("note", pace, [{ name: "pace.set", params: {} }])).toBe(0);
});

it("joins only the walk's own node, and starts no typed program", async () => {
  const lab = new GuardedLab({ dispatch: async () => "done", on: () => () => undefined }, ["127.0.0.1:1"]);
  await expect(lab.dispatch("cluster.join", { addresses: ["127.0.0.1:1"] })).resolves.toBe("done");
  await expect(lab.dispatch("cluster.join", { addresses: ["127.0.0.1:2"] })).rejects.toThrow("own nodes");
  await expect(lab.dispatch("cluster.new", { kind: "program" })).rejects.toThrow("no other programs");
});
