/** Labs that are frozen, killed, cut off or slow, on real nodes. These cases wait for the protocol's own timers. */
import { spawn } from "node:child_process";
import { join } from "node:path";
import { afterAll, afterEach, expect, it, onTestFinished } from "vitest";
import { labKindOf } from "../../../../shared/kinds/labs.ts";
import { TestAuthority } from "../../../certificates.ts";
import { eventually, TestCluster } from "../cluster.ts";
import { closeLabs, relayTo, TestLab } from "./test-lab.ts";

const cluster = new TestCluster();
const flags = ["--allow-faults", "--n=1", "--r=1", "--w=1", "--sync=off"];
afterEach(closeLabs);
afterAll(() => cluster.end());

async function startNode(id: string) {
  const node = await cluster.start(id, { flags });
  await node.untilReady();
  return node;
}

it.each([
  ["SIGSTOP", "the lab was silent for 5 s"],
  ["SIGKILL", "the connection to the lab broke"],
] as const)("a paused node goes on when its lab gets %s", async (signal, because) => {
  const node = await startNode(signal);
  const lab = spawn(process.execPath, [join(import.meta.dirname, "pausing-lab.ts"), node.address]);
  onTestFinished(() => void lab.kill("SIGKILL"));
  let printed = "";
  lab.stdout.on("data", (chunk) => (printed += String(chunk)));
  await eventually("the pause", () => printed.includes("paused"));
  lab.kill(signal);
  expect((await node.put("x", "1")).status).toBe(200);
  await eventually("the notice", () => node.said.includes(`have ended, because ${because}: a pause.`));
  if (signal === "SIGKILL") return;
  lab.kill("SIGCONT");
  await eventually("the lab to notice", () => printed.includes("closed"));
});

it("both sides notice a network that is cut, and slow motion ends", async () => {
  const node = await startNode("cut");
  await eventually(
    "Raft",
    async () => (await node.put("x", "1", undefined, "?consistency=strong")).status === 200,
  );
  const watcher = await TestLab.join(node.address);
  const timeout = () =>
    watcher.events.findLast(({ name }) => name === "raft-role")?.detail?.["timeout"] as number;
  await eventually("a role", () => timeout() > 0);
  const relay = await relayTo(node.port);
  const lab = await TestLab.join(relay.address);
  await lab.tell(labKindOf(lab.connection.settings).timers!.slow);
  await eventually("slow timers", () => timeout() > 3_000);
  relay.cut();
  expect(await lab.closed).toEqual({ reason: "silent", message: "Nothing has come from cut for 8 s." });
  await eventually("the usual timers", () => timeout() < 3_000);
});

it("a slow lab gets an exact gap and the present state, while another lab misses nothing", async () => {
  const node = await startNode("busy");
  const relay = await relayTo(node.port);
  const slow = await (await TestLab.join(relay.address)).tell();
  const quick = await (await TestLab.join(node.address)).tell();
  const release = relay.throttle(10_000);
  // About 40 MB of events.
  const write = async (client: number) => {
    for (let count = 0; count < 500; count++)
      expect((await node.put(`${client} ${count} `.padEnd(1_000, "k"), "1")).status).toBe(200);
  };
  await Promise.all(Array.from({ length: 20 }, (_, client) => write(client)));
  release();
  await slow.tell();
  await quick.tell();
  expect(quick.all("gap")).toHaveLength(1);
  const [, gap] = slow.all("gap");
  const missed = quick.events.filter(({ seq }) => seq >= gap!.from && seq <= gap!.to);
  expect(gap!.events).toBe(missed.length);
  const present = slow.events.find(({ seq }) => seq === gap!.to + 1)!;
  expect(present).toMatchObject({ name: "present", detail: { keys: 10_000, more: expect.any(Number) } });
});

it("a node stops tracing some time after a connection broke", async () => {
  const node = await startNode("alone");
  const relay = await relayTo(node.port);
  const before = await (await TestLab.join(relay.address)).tell();
  const feed = new WebSocket(`ws://${node.address}/ws`);
  const ended = new Promise((done) =>
    feed.addEventListener("message", ({ data }) => void (String(data).includes("trace-ended") && done(data))),
  );
  relay.breakAll();
  await ended;
  feed.close();
  const after = await (await TestLab.join(node.address, before.seq)).tell();
  expect(after.all("gap")).toMatchObject([{ from: before.seq + 1, events: null }]);
}, 90_000);

it("a lab joins over TLS, and only a node whose certificate it trusts", async () => {
  const authority = new TestAuthority(cluster.root);
  const node = await cluster.start("secure", { flags: authority.issue("secure").flags });
  await expect(TestLab.join(`https://${node.address}`)).rejects.toThrow(
    "is signed by a CA that this machine does not know",
  );
  await expect(TestLab.join(node.address)).rejects.toThrow("uses TLS");
  const lab = await (await TestLab.join(node.address, 0, { ca: authority.pem })).tell();
  expect(lab.events[0]!.name).toBe("present");
});
