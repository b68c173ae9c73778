/** The same commands give the same answers, refusals, states and recorded acts on real and on simulated nodes. */
import { describe, expect, it } from "vitest";
import type { LabConnection } from "../../../shared/contract/contract.ts";
import type { ClusterState } from "../../../shared/simulation/lab/cluster.ts";
import { Readiness } from "../../../shared/kinds/store/lab/readiness.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { eventually, RunningLab } from "./running-lab.ts";
import { DrivenLab } from "../../shared/simulation/lab/driven-lab.ts";
import { sharedSetup } from "../../shared-setup.ts";
import { isClientNote } from "../../../shared/trace/clients/requests.ts";

interface Subject {
  call: LabConnection["call"];
  state(): ClusterState | Promise<ClusterState>;
  recorded(): readonly RecordedEvent[] | Promise<readonly RecordedEvent[]>;
  until(check: () => Promise<void>): Promise<unknown>;
  close?(): Promise<void>;
}

const subjects: Record<string, () => Promise<Subject>> = {
  real: async () => Object.assign(await RunningLab.start(), { until: eventually }),
  async simulated() {
    const lab = new DrivenLab();
    await lab.call("cluster.new", { nodes: 3, preset: "lab" });
    return lab;
  },
};

const refusal = (answer: Promise<unknown>) =>
  answer.then(
    () => "not refused",
    ({ code, message }) => `${code}: ${message}`,
  );

describe.each(Object.keys(subjects))("a %s lab", (kind) => {
  let lab: Subject;
  const setup = sharedSetup(
    async () => void (lab = await subjects[kind]!()),
    () => lab.close?.(),
  );

  const statuses = async () => (await lab.state()).nodes.map(({ status }) => status);
  const valuesAt = async (node: string, key: string, r: number) =>
    (await lab.call("data.get", { node, key, r })).values.map(({ value }) => value).sort();
  const put = (more: object) =>
    refusal(lab.call("data.put", { node: "node-1", key: "a", value: "1", ...more }));
  const untilReady = () =>
    lab.until(async () => {
      const readiness = new Readiness({ gossip: true, replication: {} });
      readiness.observe(await lab.recorded());
      expect(readiness.isReady((await lab.state()).nodes)).toBe(true);
    });
  /** Waits until these are the lab's newest acts. */
  const expectActs = (...names: string[]) =>
    lab.until(async () => {
      const acts = (await lab.recorded()).filter(
        (event) => event.node === "lab" && event.name !== "effect" && !isClientNote(event),
      );
      expect(acts.slice(-names.length).map(({ name }) => name)).toEqual(names);
    });

  it("is ready for a first write, and records how the client asked", async () => {
    await setup.fresh();
    const request = { node: "node-1", key: "cart", value: "bread", w: 3, token: "first" };
    const answer = await lab.call("data.put", request);
    expect(answer).toMatchObject({
      key: "cart",
      coordinator: "node-1",
      values: [{ value: "bread" }],
      failed: [],
    });
    expect(answer.successful.toSorted()).toEqual(["node-1", "node-2", "node-3"]);
    expect(await lab.call("data.put", request)).toMatchObject({ repeated: true, values: answer.values });
    await lab.until(async () =>
      expect((await lab.recorded()).find(({ name }) => name === "request")?.detail).toMatchObject({
        options: { w: 3, token: "first" },
      }),
    );
  });

  it("refuses the faults that only real servers have, and leaves the links as they are", async () => {
    const [link, settings] = [
      { from: "node-1", to: "node-2" },
      { bandwidth: 1_000, blocked: true },
    ];
    const asked = [
      lab.call("link.reset", link),
      lab.call("link.set", { ...link, settings }),
      lab.call("links.set", { links: [link], settings }),
    ];
    for (const answer of await Promise.all(asked.map(refusal)))
      expect(answer).toMatch(/^refused: Only real servers have .*: block or delay the link instead\.$/);
    expect((await lab.state()).links.filter((each) => each.settings.blocked)).toEqual([]);
  });

  it("keeps the writes of both sides of a partition, until a write with their context replaces them", async () => {
    await lab.call("partition.make", { kind: "isolate", node: "node-3" });
    await lab.call("data.put", { node: "node-1", key: "cart", value: "milk" });
    await lab.call("data.put", { node: "node-3", key: "cart", value: "eggs", w: 1 });
    await lab.until(async () => {
      const link = (await lab.state()).links.find(({ from, to }) => from === "node-1" && to === "node-3")!;
      expect([link.settings.blocked, link.counts.blocked > 0]).toEqual([true, true]);
    });
    expect(await lab.call("undo", {})).toEqual({
      undone: "Heal the partition",
      now: "the partition is healed",
    });
    await expectActs("partition", "heal");
    await lab.until(async () => expect(await valuesAt("node-2", "cart", 3)).toEqual(["eggs", "milk"]));
    await untilReady();
    const { context } = await lab.call("data.get", { node: "node-2", key: "cart", r: 3 });
    await lab.call("data.delete", { node: "node-2", key: "cart", context });
    expect(await valuesAt("node-1", "cart", 2)).toEqual([]);
  });

  it("carries a causal session from one node to another", async () => {
    const causal = { key: "photo", consistency: "causal" } as const;
    const { session } = await lab.call("data.put", { node: "node-1", ...causal, value: "beach", w: 1 });
    expect(session).toBeDefined();
    const read = await lab.call("data.get", { node: "node-3", ...causal, session, r: 1 });
    expect(read.values).toMatchObject([{ value: "beach" }]);
  });

  it("refuses requests that make no sense", async () => {
    expect(await put({ node: "node-9" })).toBe(
      'unknown_node: There is no node "node-9" here: the nodes are node-1, node-2, node-3.',
    );
    expect(await put({ key: "é".repeat(600) })).toMatch(/^bad_input: A key has 1 to \d+ bytes.*has 1200\.$/);
    expect(await put({ w: 4 })).toMatch(/^bad_input: /);
    expect(await put({ w: 0 })).toMatch(/^bad_input: /);
    expect(await put({ if: { version: 0 } })).toMatch(/^bad_input: "if" is for consistency=strong/);
    expect(await put({ consistency: "strong", w: 1 })).toMatch(/^bad_input: A strong request always uses/);
    expect(await put({ context: { "node-1": 1e9 } })).toMatch(
      /^bad_input: This context is of another cluster/,
    );
    expect(await put({ session: "made-up" })).toMatch(/^bad_input: /);
  });

  it("pauses, kills and restarts a node, each only when that is possible", async () => {
    const node = { node: "node-2" };
    expect(await refusal(lab.call("node.resume", node))).toBe("wrong_state: node-2 is not paused.");
    expect(await refusal(lab.call("node.wipe", node))).toMatch(
      /^wrong_state: node-2 is running: stop or kill/,
    );
    await lab.call("node.pause", node);
    expect(await refusal(lab.call("node.stop", node))).toMatch(
      /^wrong_state: node-2 is paused and cannot stop/,
    );
    await lab.call("node.resume", node);
    await lab.call("node.kill", node);
    expect(await statuses()).toEqual(["running", "killed", "running"]);
    expect((await lab.state()).undo).toBe("Restart node-2");
    expect(await refusal(lab.call("node.pause", node))).toMatch(
      /^wrong_state: node-2 is not running \(killed\)/,
    );
    expect(await refusal(lab.call("data.get", { ...node, key: "a" }))).toMatch(/choose another node/);
    await Promise.all([lab.call("node.restart", node), lab.call("node.restart", node)]);
    await expectActs("pause", "resume", "kill", "exited", "restart", "node-started");
    await untilReady();
  });

  it("ends a node whose flush fails, and the fault with it", async () => {
    const fault = { kind: "fail", operation: "sync", nth: 1, lasts: "always" } as const;
    await lab.call("disk.fault", { node: "node-3", fault });
    await lab.call("data.put", { node: "node-1", key: "disk", value: "kept" });
    await lab.until(async () => expect(await statuses()).toEqual(["running", "running", "failed"]));
    expect((await lab.state()).nodes[2]!.error).toEqual(expect.any(String));
    await lab.call("node.restart", { node: "node-3" });
    await lab.call("disk.fault", { node: "node-3", fault: { kind: "power-cut" } });
    await expectActs("disk", "exited", "restart", "node-started", "disk", "exited");
    expect(await lab.call("undo", {})).toMatchObject({ undone: "Restart node-3" });
    await untilReady();
    expect(await valuesAt("node-3", "disk", 3)).toEqual(["kept"]);
  });

  it("makes two replicas differ, and repairs that in a comparison", async () => {
    const pair = { from: "node-1", to: "node-2" };
    const { key } = await lab.call("merkle.differ", pair);
    const { exchange } = await lab.call("merkle.compare", pair);
    await expectActs("rule", "rule", "rule", "end-rule");
    await lab.until(async () => {
      const events = await lab.recorded();
      const told = events
        .filter(({ detail }) => detail?.["exchange"] === exchange)
        .map((event) => JSON.stringify(event.detail));
      expect(told.join()).toContain(`"${key}"`);
    });
  });

  it("has strong keys, and steers their leader", async () => {
    const strong = { key: "lock", consistency: "strong" } as const;
    const take = (node: string) => lab.call("data.put", { node, ...strong, value: node, if: { version: 0 } });
    expect((await take("node-1")).raft).toMatchObject({ group: 0 });
    expect(await refusal(take("node-2"))).toMatch(/^compare_failed: /);
    const { leader } = await lab.call("raft.leader", {});
    const next = leader!.node === "node-1" ? "node-2" : "node-1";
    await lab.until(async () => void (await lab.call("raft.transfer", { node: next })));
    expect(await lab.call("raft.isolateLeader", {})).toMatchObject({ node: next });
    await lab.until(async () =>
      expect((await lab.call("raft.leader", {})).leader?.node ?? next).not.toBe(next),
    );
    await lab.call("partition.heal", {});
    await untilReady();
  });

  it("grows and shrinks, with the links of its nodes", async () => {
    expect(await lab.call("node.add", {})).toEqual({ node: "node-4" });
    expect((await lab.state()).links).toHaveLength(12);
    await untilReady();
    await lab.call("node.remove", { node: "node-4" });
    await expectActs("node-added", "node-started", "stop", "exited", "node-removed");
    expect((await lab.state()).links).toHaveLength(6);
    await untilReady();
  });

  it("runs a load that is marked as one, and checks the session", async () => {
    setup.spoil();
    await lab.call("load.set", { running: true, opsPerSecond: 100 });
    await lab.until(async () => {
      expect((await lab.state()).load.ok).toBeGreaterThan(5);
      expect((await lab.recorded()).findLast(({ name }) => name === "request")?.detail).toMatchObject({
        load: true,
      });
    });
    await lab.call("node.kill", { node: "node-2" });
    const { result } = await lab.call("check.run", {});
    expect(result, JSON.stringify(result)).toMatchObject({ verdict: "holds", unchecked: [] });
  });
});
