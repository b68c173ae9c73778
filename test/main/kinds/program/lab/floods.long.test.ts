/** Floods and storms at their real sizes: the lab goes on, names a storm, and lets a heavy load pass. */
import { join } from "node:path";
import { expect, it } from "vitest";
import { eventually } from "../../../../eventually.ts";
import { flawsOf, ProgramCluster } from "./cluster.ts";

const stormOf = (cluster: ProgramCluster) =>
  eventually(() => {
    expect(cluster.misbehaviour("storm")).toBeDefined();
    return cluster.misbehaviour("storm")!.text;
  });

it.each([3, 25])("%i nodes that pass a value on for ever are a storm, which the lab ends", async (nodes) => {
  await using cluster = await ProgramCluster.start({}, { nodes, isRun: true });
  for (let node = 0; node < nodes; node++) {
    const others = [1, 2].map((step) => `send("n${(node + step) % nodes}", { type: "gossip" })`).join("; ");
    await cluster.do(`n${node}`, `handlers.gossip = () => { seen.length = 0; ${others} }`);
  }
  await cluster.do("n0", "handlers.gossip()");
  expect(await stormOf(cluster)).toMatch(
    /^A storm of messages: (n0, n1 and n2|25 nodes) sent [\d,]{6,} GOSSIP messages in/,
  );
  await eventually(async () => expect(await cluster.call("n1", { kind: "echo", echo: 1 })).toBe(1));
  expect(flawsOf(cluster.events)).toEqual([]);
});

it("a client's request that is forwarded in a circle is a storm", async () => {
  await using cluster = await ProgramCluster.start({}, { nodes: 2 });
  for (const [node, other] of [
    ["n0", "n1"],
    ["n1", "n0"],
  ] as const)
    await cluster.do(node, `handlers.cas = ({ src, body }) => send("${other}", body, src)`);
  for (let request = 0; request < 12; request++)
    void cluster.call("n0", { kind: "cas" }).catch(() => undefined);
  expect(await stormOf(cluster)).toMatch(/n0 and n1 sent [\d,]+ CAS messages .* forwarded in a circle/);
});

it("25 nodes that flood the total topology are not a storm, and all their messages are counted", async () => {
  const command = [
    process.execPath,
    join(import.meta.dirname, "../../../../programs/wrong/broadcast-flood.mjs"),
  ];
  const settings = { command, workload: "broadcast", topology: "total", latency: 100 } as const;
  await using cluster = await ProgramCluster.start(settings, { nodes: 25, isRun: true });
  for (let message = 0; message < 1_000; message++) {
    await cluster.call(`n${message % 25}`, { kind: "broadcast", message });
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
  const sent = 1_000 * (24 + 24 * 23);
  await eventually(() => expect(cluster.backend.counts!.servers).toEqual({ sent, received: sent }));
  expect(cluster.backend.counts).toMatchObject({ misbehaviours: [], unrecorded: sent - 300_000 });
  expect(flawsOf(cluster.events)).toEqual([]);
});

it("a node that stops reading is named, and its messages do not pile up for ever", async () => {
  await using cluster = await ProgramCluster.start({}, { nodes: 2 });
  await cluster.do(
    "n1",
    "setImmediate(() => { print('{'); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0) })",
  );
  // In parts, so that a busy machine answers each within the client's time-out.
  const burst = async () => {
    for (let part = 0; part < 30; part++)
      await cluster.do("n0", 'for (let i = 0; i < 1000; i++) send("n1", { type: "unread" })');
  };
  await burst();
  await eventually(() => expect(cluster.misbehaviour("not-reading")).toMatchObject({ node: "n1", count: 1 }));
  const lostBefore = cluster.backend.counts!.lost.unreachable;
  await burst();
  expect(cluster.backend.counts!.lost.unreachable).toBe(lostBefore + 30_000);
  expect(cluster.misbehaviour("no-newline")!.text).toContain("n1 printed `{` without a newline");
});

it("a late reply is only counted", async () => {
  await using cluster = await ProgramCluster.start();
  const late = cluster.do("n0", "return new Promise((resolve) => (handlers.answer = resolve))");
  await expect(late).rejects.toMatchObject({ code: "timed_out" });
  await cluster.do("n0", "handlers.answer()");
  await eventually(() => expect(cluster.backend.counts).toMatchObject({ lateReplies: 1, misbehaviours: [] }));
  expect((await cluster.recorded("reply"))[1]!.detail).toMatchObject({ ok: false, error: "timeout" });
});

it.skipIf(process.platform === "win32")(
  "endless text on stdout and stderr keeps no other node waiting",
  async () => {
    await using cluster = await ProgramCluster.start({}, { nodes: 2, isRun: true });
    await cluster
      .do(
        "n0",
        'for (const fd of [1, 2]) require("child_process").spawn("yes", ["debug"], { stdio: ["ignore", fd, "ignore"] })',
      )
      .catch(() => undefined);
    await eventually(async () =>
      expect(await cluster.recorded("limited")).toMatchObject([{ detail: { what: "log" } }]),
    );
    for (let echo = 0; echo < 200; echo++)
      expect(await cluster.call("n1", { kind: "echo", echo })).toBe(echo);
    await eventually(() => expect(cluster.backend.stderrOf("n0")).toContain("[Lightcone has left out "));
    expect(cluster.backend.stderrOf("n0").length).toBeLessThan(33 * 2 ** 20);
    expect(cluster.misbehaviour("not-json")!.count).toBeGreaterThan(100_000);
  },
);
