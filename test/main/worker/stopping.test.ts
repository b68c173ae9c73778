/** `--on-terminate stay`, with real processes and real signals. */
import { once } from "node:events";
import { connect } from "node:net";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { skipped } from "../../skipped.ts";
import { BalancedLoad, metricOf } from "./balanced-load.ts";
import { eventually, patient, TestCluster, type TestNode } from "./cluster.ts";

let cluster: TestCluster;
beforeEach(() => void (cluster = new TestCluster()));
afterEach(() => cluster.end());

const leaderOf = async (node: TestNode) =>
  ((await node.request("GET", "/api/v1/raft")).body["groups"] as { leader: string }[])[0]!.leader;

describe.skipIf(skipped(process.platform === "win32", "Windows has no SIGTERM"))("with stay, SIGTERM", () => {
  it("fails no write, hands the leadership over, and leaves the ring as it is", async () => {
    // No election begins by itself before the leader is checked. With four nodes, some writes are forwarded.
    const raft = '--replication={"raft": {"electionTimeout": "3s"}}';
    const flags = ["--on-terminate=stay", "--shutdown-delay=500ms", patient, raft];
    const nodes = await cluster.startMany(4, { flags });
    await eventually(
      "Raft groups",
      async () => (await nodes[0]!.put("k", "v", undefined, "?consistency=strong")).status === 200,
    );
    await Promise.all(nodes.map((node) => node.untilReady()));
    const leader = await leaderOf(nodes[0]!);
    const stopped = nodes.find(({ id }) => id === leader)!;
    const others = nodes.filter((node) => node !== stopped);
    const load = new BalancedLoad();
    for (const node of nodes) load.add(node);
    await load.moreWrites(30);

    expect(await stopped.signal("SIGTERM")).toEqual({ code: 0, signal: null });
    expect(await leaderOf(others[0]!)).not.toBe(leader);
    expect(await others[0]!.ring()).toContain(leader);
    await load.moreWrites(30);
    const again = await cluster.restart(stopped, { flags });
    await again.untilReady();
    await load.end();

    expect(load.failures).toEqual([]);
    expect(await load.missingAt(again)).toEqual([]);
    for (const node of [again, ...others])
      expect(await metricOf(node, "lightcone_keys_handed_over_total")).toBe(0);
  });

  it.each([["store"], ["register"]])(
    "lets a node of kind %s finish a request that is still arriving",
    async (kind) => {
      const node = await cluster.start("A", {
        kind,
        flags: [
          "--on-terminate=stay",
          "--shutdown-delay=0",
          ...(kind === "store" ? ["--n=1", "--r=1", "--w=1"] : []),
        ],
      });
      await node.untilReady();
      const socket = connect(node.port, "127.0.0.1").setEncoding("utf8");
      await once(socket, "connect");
      socket.write('PUT /api/v1/data/k HTTP/1.1\r\nHost: localhost\r\nContent-Length: 13\r\n\r\n{"value"');
      expect((await node.put("other", "v")).status).toBe(200);
      expect(await metricOf(node, "lightcone_flush_duration_seconds_count")).toBeGreaterThan(0);
      expect(await metricOf(node, "process_resident_memory_bytes")).toBeGreaterThan(2 ** 20);
      await eventually(
        "a sample",
        async () => (await metricOf(node, "lightcone_event_loop_delay_seconds_count")) > 0,
      );
      expect(await metricOf(node, "lightcone_ready")).toBe(1);

      node.process.kill("SIGTERM");
      await eventually("not ready", async () => (await metricOf(node, "lightcone_ready")) === 0);
      const probe = await node.request("GET", "/readyz");
      expect(probe).toMatchObject({ status: 503, body: { reasons: ["This node is stopping."] } });
      expect(probe.headers.get("connection")).toBe("close");
      expect((await node.request("GET", "/livez")).status).toBe(200);
      socket.write(':"v"}');
      expect((await socket.toArray()).join("")).toMatch(/^HTTP\/1.1 200 /);
      expect(await node.exit).toEqual({ code: 0, signal: null });
    },
  );
});
