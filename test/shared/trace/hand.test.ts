/** What the readers say about sessions in which ten minutes pass after each act by hand. */
import { describe, expect, it } from "vitest";
import type { CommandName, CommandParams } from "../../../shared/contract/contract.ts";
import { explainRow } from "../../../shared/explain/causes/rows.ts";
import { describeRow } from "../../../shared/explain/episodes/groups.ts";
import { Inquiry } from "../../../shared/explain/explanation.ts";
import { groupsOf } from "../../../shared/kinds/store/trace/raft/groups.ts";
import { passedMs } from "../../../shared/trace/hand.ts";
import { modelAt } from "../../../shared/trace/state/model.ts";
import { outlineOf } from "../../../shared/trace/outline/outline.ts";
import type { RowKind } from "../../../shared/trace/outline/types.ts";
import { pictureOfRow } from "../improvised/picture.ts";
import { DrivenLab } from "../simulation/lab/driven-lab.ts";
import { recorded } from "./events.ts";

const key = "cart";
const strong = { key, consistency: "strong" } as const;

async function byHand(cluster: CommandParams<"cluster.new"> = { nodes: 3 }, isStrong = false) {
  const lab = new DrivenLab();
  const quiet = cluster.kind === undefined && {
    replication: { ...cluster.replication, antiEntropyInterval: 0 },
  };
  await lab.call("cluster.new", { ...cluster, ...quiet });
  await lab.call("data.put", { node: "node-1", key, value: "bread", ...(isStrong && strong) });
  await lab.pass(500);
  const log = () => recorded(lab.recorded()).eventLog;
  const rows = () => outlineOf(log()).rows;
  const row = (kind: RowKind = "request") => rows().findLast((each) => each.kind === kind)!;
  const story = () => pictureOfRow(log(), { ...row(), subject: { ...row().subject, span: null } }).story;
  const act = async <Name extends CommandName>(name: Name, params: CommandParams<Name>) => {
    if (name.startsWith("data.")) void Promise.allSettled([lab.send(name, params)]);
    else await lab.call(name, params);
    await lab.pass(100);
    lab.lab.advance(600_000);
  };
  const choose = (choice: "deliver" | "drop" | "duplicate", message: string, to?: string) => {
    const { id } = lab
      .state()
      .byHand!.waiting.find((each) => each.message === message && each.to === (to ?? each.to))!;
    return act(`hand.${choice}`, { id });
  };
  const deliver = async (...messages: string[]) => {
    for (const message of messages) await choose("deliver", message);
  };
  const why = (kind?: RowKind) => {
    const { eventLog, causality } = recorded(lab.recorded());
    const inquiry = new Inquiry(eventLog, causality);
    const { answer } = explainRow(inquiry, row(kind))!;
    expect(inquiry.refuted).toEqual([]);
    return answer;
  };
  await act("hand.set", { on: true });
  return { lab, log, rows, row, story, act, choose, deliver, why, bar: () => story().bars.at(-1)!.text };
}

const eggs = { node: "node-1", key, value: "eggs" };

describe("an eventual request", () => {
  it("waits with its count, and each choice is a row", async () => {
    const { lab, act, choose, deliver, bar, row, rows, why, log } = await byHand();
    await act("data.put", eggs);
    await choose("duplicate", "REPLICATE", "node-3");
    await choose("deliver", "REPLICATE", "node-2");
    expect(row()).toMatchObject({ status: "pending", outcome: "waits" });
    expect(bar()).toBe("write eggs: waits, 1 of 2 acks (W = 2)");
    expect(why()).toMatchInlineSnapshot(
      `"The message from node-1 to node-3 is held back by hand, and the message from node-2 to node-1 is held back by hand. node-1 has counted 1 of 2 acks (W = 2): its own."`,
    );
    await deliver("REPLICATE_ACK");
    await choose("drop", "REPLICATE");
    await act("hand.deliverAll", {});
    await act("hand.passTime", { ms: 500 });
    await lab.call("hand.set", { on: false });
    expect(rows().map(describeRow)).toMatchInlineSnapshot(`
      [
        "write cart = bread, at node-1: ok",
        "Delivery by hand begins",
        "write cart = eggs, at node-1: ok",
        "duplicate eggs, node-1 to node-3",
        "deliver eggs, node-1 to node-2",
        "deliver ack, node-2 to node-1",
        "drop eggs, node-1 to node-3",
        "deliver all",
        "let time pass: 500 ms",
        "Delivery by hand ends",
      ]
    `);
    expect(outlineOf(log()).counts).toEqual({ requests: 2, failed: 0, losses: 0, faults: 0 });
  });

  it("needs time when all is dropped, and fails for that reason", async () => {
    const { act, choose, bar, why, log, row } = await byHand();
    await act("data.put", eggs);
    for (const to of ["node-2", "node-3"]) await choose("drop", "REPLICATE", to);
    expect(bar()).toBe("write eggs: waits, 1 of 2 acks (W = 2); time must pass");
    await act("hand.passTime", {});
    expect(why()).toMatchInlineSnapshot(
      `"The messages from node-1 to node-2 and node-3 were dropped by hand. Only node-1 responded in time, which was not a quorum. node-1 stored the write anyway, so later reads may see it."`,
    );
    expect(passedMs(log(), row().at, log().last)).toBeLessThan(10_000);
  });

  it("is followed to its coordinator and back", async () => {
    const { act, deliver, bar } = await byHand({ nodes: 5 });
    await act("data.get", { node: "node-1", key: "room" });
    const bars = [bar()];
    for (const message of ["FORWARD", "READ", "READ_REPLY"]) {
      await deliver(message);
      bars.push(bar());
    }
    expect(bars).toMatchInlineSnapshot(`
      [
        "read: waits, forwarded to node-2",
        "read: waits, 1 of 2 responses (R = 2)",
        "read: waits, 1 of 2 responses (R = 2)",
        "read: waits for the result from node-2",
      ]
    `);
  });

  it.each(["held back", "dropped"])("is stale, or in conflict, because a copy was %s", async (fate) => {
    const { act, choose, why } = await byHand();
    await act("data.put", { ...eggs, w: 1 });
    if (fate === "dropped") await choose("drop", "REPLICATE", "node-3");
    await act("data.get", { node: "node-3", key, r: 1 });
    await act("data.put", { node: "node-3", key, value: "milk" });
    await act("hand.deliverAll", {});
    for (const kind of ["stale read", "conflict"] as const)
      expect(why(kind)).toContain(`The message from node-1 to node-3 was ${fate} by hand`);
  });

  it.each([
    ["before", "The second write did not have “eggs” in its context"],
    ["after", "The message from node-1 to node-3 was held back by hand"],
  ])("names the cause of a conflict whose client read %s the other write", async (when, cause) => {
    const { lab, act, why } = await byHand();
    const second = { node: "node-3", key, client: "client 2" };
    if (when === "after") await act("data.put", { ...eggs, w: 1 });
    const { context } = await lab.call("data.get", { ...second, r: 1 });
    if (when === "before") await act("data.put", { ...eggs, w: 1 });
    await act("data.put", { ...second, value: "milk", context });
    await act("hand.deliverAll", {});
    expect(why("conflict")).toContain(cause);
  });

  it("waits for what its causal session has seen", async () => {
    const { lab, act, deliver, choose, bar, why, row } = await byHand();
    const { session } = await lab.call("data.put", { ...eggs, w: 1, consistency: "causal" });
    await act("data.get", { node: "node-3", key, consistency: "causal", session });
    expect(row().title).toBe("read cart, causal, at node-3");
    await choose("drop", "READ", "node-1");
    await deliver("READ", "READ_REPLY");
    expect(bar()).toMatchInlineSnapshot(`"read: waits for its session's writes; time must pass"`);
    for (let left = 40; left > 0 && row().status === "pending"; left--) await act("hand.passTime", {});
    expect(why()).toMatchInlineSnapshot(
      `"The messages from node-1 to node-2 and node-3 were held back by hand. No replica that responded had all the writes that the client had already seen."`,
    );
  });

  it("is not lost while a copy outlives its sender", async () => {
    const { act, choose, story, row } = await byHand();
    await act("data.put", { ...eggs, w: 1 });
    for (const node of ["node-1", "node-3"]) await act("node.kill", { node });
    await act("node.wipe", { node: "node-1" });
    await choose("duplicate", "REPLICATE", "node-3");
    for (const to of ["node-2", "node-3"]) await choose("drop", "REPLICATE", to);
    expect(row("loss")).toBeUndefined();
    expect(story().stubs.find(({ receivers }) => receivers.join() === "node-3")?.fate).toBe("under way");
    await choose("drop", "REPLICATE");
    expect(row("loss")).toBeDefined();
  });
});

it("a strong request names its stage, and election timers stand", async () => {
  const { act, deliver, bar, log, row } = await byHand({ nodes: 3 }, true);
  const { leader, members } = groupsOf(modelAt(log(), null))[0]!;
  const { node } = members.find((each) => each !== leader)!;
  await act("data.put", { ...eggs, ...strong, node });
  const bars = [bar()];
  for (const message of ["PROPOSE", "APPEND", "APPEND_ACK"]) {
    await deliver(message);
    bars.push(bar());
  }
  expect(row("hand").subject.request).toBe(row().subject.request);
  await act("hand.deliverAll", {});
  await act("data.get", { ...strong, node });
  await deliver("READ_INDEX");
  bars.push(bar());
  await act("node.kill", { node: leader!.node });
  expect([...bars, bar()].map((text) => text.replace(leader!.node, "L"))).toMatchInlineSnapshot(`
    [
      "write eggs: waits for the leader L",
      "write eggs: waits, 1 of 2 acks for a majority",
      "write eggs: waits, 1 of 2 acks for a majority",
      "write eggs: waits to hear of the commit",
      "read: waits for a round of heartbeats; time must pass",
      "read: waits for a leader; time must pass",
    ]
  `);

  const leftMs = () => {
    const { raft } = modelAt(log(), null);
    return raft.members.find((each) => each.node === node)!.dueAt - raft.stoppedAt!;
  };
  await act("hand.passTime", { ms: 1 });
  const before = leftMs();
  await act("hand.passTime", { ms: 50 });
  expect(leftMs()).toBeGreaterThan(0);
  expect(before - leftMs()).toBeCloseTo(50);
});

it("with manual elections, a request asks for another election when the candidate is beaten", async () => {
  const raft = { elections: "manual", preVote: false } as const;
  const { act, choose, bar, log, why } = await byHand({ nodes: 3, replication: { raft } }, true);
  const { leader, members } = groupsOf(modelAt(log(), null))[0]!;
  const [ahead, behind] = members.filter((each) => each !== leader).map(({ node }) => node);
  await act("data.put", { ...eggs, ...strong, node: leader!.node });
  await choose("deliver", "APPEND", ahead);
  await act("raft.campaign", { node: behind! });
  await choose("deliver", "VOTE", leader!.node);
  expect(bar()).toBe("write eggs: waits for a leader");
  await act("hand.deliverAll", {});
  expect(bar()).toBe("write eggs: waits for a leader: start an election");
  expect(why()).not.toContain("time must pass");
  await act("raft.campaign", { node: ahead! });
  await act("hand.deliverAll", {});
  expect(bar()).toMatch(/^write eggs: ok/);
});

it("a request to the register names its round", async () => {
  const { act, deliver, choose, bar, why } = await byHand({
    nodes: 3,
    kind: "register",
    settings: { writeBack: false },
  });
  await act("data.put", eggs);
  expect(bar()).toBe("write eggs: waits, 1 of 2 responses in round 1");
  await deliver("READ", "READ", "READ_REPLY", "READ_REPLY");
  expect(bar()).toBe("write eggs: waits, 1 of 2 acks in round 2");
  expect(why()).toMatchInlineSnapshot(
    `"The messages from node-1 to node-2 and node-3 are held back by hand. In round 2, node-1 writes. It has 1 of the 2 acks that make a majority."`,
  );
  for (const node of ["node-1", "node-3"]) {
    await act("data.get", { node, key });
    await choose("deliver", "READ", "node-2");
    await deliver("READ_REPLY");
  }
  expect(why()).toMatchInlineSnapshot(
    `"The messages from node-1 to node-2 and node-3 were held back by hand. node-1 had given a client “eggs” before this read began, but the read ended with an older version."`,
  );
});
