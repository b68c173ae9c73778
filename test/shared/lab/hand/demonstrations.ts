/** Six demonstrations from a course. Each checks the outcome that it is there to show. */
import { expect } from "vitest";
import type { Instructor } from "./instructor.ts";

const [ann, bob] = [{ client: "client 1" }, { client: "client 2" }];

export const demonstrations: Record<string, (by: Instructor) => Promise<void>> = {
  async "figure 3 of the Dynamo paper"(by) {
    await by.begin();
    const d1 = await by.finish(await by.put(1, "D1", ann));
    const d2 = await by.finish(await by.put(1, "D2", { ...ann, context: d1.answer!.context }));
    const read = await by.finish(await by.get(3, bob));
    await by.put(2, "D3", { ...ann, context: d2.answer!.context });
    await by.finish(await by.put(3, "D4", { ...bob, context: read.answer!.context }));
    const both = await by.finish(await by.get(1, ann));
    expect(both.outcome).toEqual(["D3", "D4"]);
    await by.finish(await by.put(1, "D5", { ...ann, context: both.answer!.context }));
    expect((await by.finish(await by.get(2, bob))).outcome).toEqual(["D5"]);
  },

  async "concurrent writes that do not overlap"(by) {
    await by.begin();
    const milk = await by.put(1, "milk", ann);
    await by.deliver("copy 1>2", "ack 2>1");
    expect(milk.outcome).toEqual(["milk"]);
    await by.finish(await by.put(3, "eggs", bob));
    expect((await by.finish(await by.get(2, ann))).outcome).toEqual(["eggs", "milk"]);
  },

  async "a quorum read goes back in time"(by) {
    await by.begin();
    await by.finish(await by.put(1, "old", ann));
    await by.put(1, "new", ann);
    const first = await by.get(1, bob);
    await by.deliver("ask 1>2", "answer 2>1");
    const second = await by.get(3, bob);
    await by.deliver("ask 3>2", "answer 2>3");
    expect([first.outcome, second.outcome]).toEqual([["new"], ["old"]]);
  },

  async "an answer before its question, and a causal session"(by) {
    await by.begin({ r: 1, w: 1 });
    const consistency = "causal";
    const question = await by.put(1, "Lunch?", { ...ann, key: "q", consistency });
    await by.put(1, "Yes", { ...ann, key: "a", consistency, session: question.answer!.session! });
    await by.deliver("copy 1>3 Yes");
    const answer = await by.get(3, { ...bob, key: "a", consistency });
    const early = await by.get(3, { ...bob, key: "q" });
    const causal = await by.get(3, { ...bob, key: "q", consistency, session: answer.answer!.session! });
    expect([answer.outcome, early.outcome, causal.outcome]).toEqual([["Yes"], [], "waits"]);
    expect((await by.finish(causal)).outcome).toEqual(["Lunch?"]);
  },

  async "a fast clock wins"(by) {
    await by.begin({ replication: { conflicts: { "": "last-write-wins" } } });
    await by.lab.call("node.clock", { node: "node-1", offset: 60_000 });
    await by.put(1, "early", ann);
    await by.deliver("copy 1>2", "ack 2>1");
    await by.finish(await by.put(3, "late", bob));
    expect((await by.finish(await by.get(2, bob))).outcome).toEqual(["early"]);
  },

  async "a write survives its leader"(by) {
    await by.begin();
    const consistency = "strong";
    await by.finish(await by.put(1, "bread", { consistency }));
    const { node } = (await by.lab.call("raft.leader", {})).leader!;
    const leader = Number(node.slice(5));
    const [follower, other] = [1, 2, 3].filter((each) => each !== leader) as [number, number];
    const write = await by.put(leader, "milk", { consistency });
    await by.deliver(`entry ${leader}>${follower} milk`);
    await by.choose("drop", `entry ${leader}>${other} milk`);
    await by.lab.call("node.kill", { node });
    await by.lab.until(() => expect(write.outcome).toBe("unreachable"));
    while ((await by.lab.call("raft.leader", {})).leader === null) {
      await by.pass();
      await by.deliverAll();
    }
    expect((await by.finish(await by.get(follower, { consistency }))).outcome).toEqual(["milk"]);
  },
};
