/** Message rules and clogs in real processes over the lab's line. */
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { restingLink } from "../../../../shared/contract/state.ts";
import type { ActiveRule } from "../../../../shared/lab/network/rules.ts";
import type { MessageRule } from "../../../../shared/faults/network.ts";
import { eventually, patient, TestCluster, type TestNode } from "../cluster.ts";

const active = (id: number, rule: object, seen: Record<string, number> = {}): ActiveRule => ({
  id,
  rule: rule as MessageRule,
  seen,
});

describe("real nodes", () => {
  let cluster: TestCluster;
  beforeEach(() => {
    cluster = new TestCluster();
  });
  afterEach(() => cluster.end());

  it("drops the second REPLICATE for key k from node-1, and the trace says by which rule", async () => {
    const [one, two] = await startTwo(cluster);
    const rule = { do: "drop", message: "REPLICATE", from: "node-1", key: "k", nth: 2, name: "the second" };
    one.tell({ kind: "rules", rules: [active(1, rule)] });
    await one.fence();
    expect((await one.put("k", "first")).status).toBe(200);
    expect((await one.put("other", "x")).status).toBe(200);
    await one.put("k", "second");
    const lost = await eventually("the loss", () => one.events.find(({ type }) => type === "lost"));
    expect(lost).toMatchObject({
      name: "REPLICATE",
      peer: "node-2",
      key: "k",
      clock: null,
      detail: { reason: "rule", rule: "the second" },
    });
    const arrived = () => two.events.filter(({ type, key }) => type === "receive" && key === "k");
    expect(arrived().some(({ message }) => message === lost.message)).toBe(false);
    const seen = one.received.flatMap((message) => (message.kind === "seen" ? [message.seen[1]] : []));
    expect(seen.slice(0, 2)).toEqual([1, 2]);
  });

  it("a held message and a clogged link: nothing arrives until the lab lets go", async () => {
    const [one, two] = await startTwo(cluster);
    const received = (key: string) =>
      two.events.filter(
        (event) => event.type === "receive" && event.name === "REPLICATE" && event.key === key,
      );
    const hold = active(1, { do: "hold", message: "REPLICATE", key: "k" });
    one.tell({ kind: "rules", rules: [hold] });
    await one.fence();
    expect((await one.put("k", "held")).status).toBe(200);
    expect((await one.put("other", "passes")).status).toBe(200);
    await eventually("the other key", () => received("other").length === 1);
    expect(received("k")).toEqual([]);
    one.tell({ kind: "rules", rules: [] });
    await eventually("the held message", () => received("k").length === 1);

    one.tell({ kind: "links", links: { "node-2": { ...restingLink, clogged: true } } });
    await one.fence();
    const put = one.put("late", "x", undefined, "?w=2&r=1");
    await eventually("the write to have been sent", () =>
      one.events.some(({ type, key }) => type === "send" && key === "late"),
    );
    one.tell({ kind: "links", links: {} });
    expect((await put).status).toBe(200);
    await two.fence();
    expect(received("late")).toHaveLength(1);
  });
});

async function startTwo(cluster: TestCluster): Promise<[TestNode, TestNode]> {
  const flags = ["--n=2", "--r=2", "--w=1", patient];
  return (await cluster.startMany(2, { control: true, flags })) as [TestNode, TestNode];
}
