/** Real nodes with TLS between them: who gets in, and what the others are told. */
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { peerPath, peerUpgrade } from "../../../../main/worker/peers/handshake.ts";
import { encodeFrame } from "../../../../main/worker/peers/frames.ts";
import { type Issued, TestAuthority, trust } from "../../../certificates.ts";
import { eventually, freePort, TestCluster, type TestNode } from "../cluster.ts";
import { Wire } from "../peers/wire.ts";

const cluster = new TestCluster();
const authority = new TestAuthority(cluster.root);
const foreign = new TestAuthority(cluster.root, "foreign");
const good = authority.issue("good");
const minuteMs = 60_000;
let seed: TestNode;
let second: TestNode;
beforeAll(async () => {
  trust(authority.ca);
  [seed, second] = (await cluster.startMany(2, { flags: good.flags })) as [TestNode, TestNode];
});
beforeEach(async () => {
  if (second.process.exitCode === null) return;
  second = await cluster.restart(second, { flags: [...good.flags, `--seed-node=${seed.address}`] });
  await cluster.allAlive([seed, second]);
});
afterAll(() => cluster.end());

const says = (node: TestNode, words: string) =>
  eventually(`${node.id} to say: ${words}`, () => node.said.includes(words), 20_000).catch((error: Error) => {
    throw new Error(`${error.message}\n${node.said}`);
  });
const joining = (id: string, flags: readonly string[], at = seed) =>
  cluster.start(id, { flags: [...flags, `--seed-node=${at.address}`] });

async function expectOutside(node: TestNode): Promise<void> {
  await node.signal("SIGKILL");
  expect(Object.keys(await seed.beliefs())).not.toContain(node.id);
}

it("replicates a large value", async () => {
  const value = "x".repeat(900_000);
  expect((await seed.put("k", value, undefined, "?w=2")).status).toBe(200);
  expect((await second.get("k", "?r=1")).body["values"]).toEqual([value]);
});

/** What the seed answers to a dialer with this certificate, before it reads the introduction. */
async function refusalFor(issued?: Issued): Promise<string> {
  const own = issued && { cert: readFileSync(issued.cert), key: readFileSync(issued.key) };
  const wire = new Wire(seed.port, { ...own });
  wire.send(
    `GET ${peerPath} HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: ${peerUpgrade}\r\n\r\n`,
  );
  wire.socket.write(encodeFrame({}));
  return (await wire.ended()).text;
}

it.each<[string, () => Issued | undefined]>([
  ["it has shown no certificate", () => undefined],
  ["is signed by a CA that node-1 does not know", () => foreign.issue("other")],
  ["has expired by the clock of node-1", () => authority.issue("expired", { untilMs: -10 * minuteMs })],
  ["is not valid yet by the clock of node-1", () => authority.issue("early", { fromMs: 10 * minuteMs })],
  ["needs the usages server auth and client auth", () => authority.issue("server", { usages: "serverAuth" })],
  ["it does not speak the protocol", () => good],
])("refuses a dialer, and says once: %s", async (reason, issue) => {
  const issued = issue();
  for (let attempt = 0; attempt < 3; attempt++) expect(await refusalFor(issued)).toContain(reason);
  await says(seed, reason);
  expect(seed.said.split(reason)).toHaveLength(2);
});

it("refuses a certificate whose CA only has the name of the right one", async () => {
  const namesake = new TestAuthority(join(cluster.root, "elsewhere"));
  expect(await refusalFor(namesake.issue("other"))).toContain("is signed by a CA that node-1 does not know");
});

it("refuses a node whose certificate is not for the host that it advertises", async () => {
  const node = await joining("misnamed", authority.issue("misnamed", { names: ["elsewhere.test"] }).flags);
  const reason = "its certificate is for elsewhere.test, but the node advertises 127.0.0.1";
  await says(node, `${seed.address} refused this node: ${reason}`);
  await says(seed, reason);
  const dialer = await joining("dialer", good.flags, node);
  await says(dialer, `${node.address} was refused: its certificate is for elsewhere.test, not for 127.0.0.1`);
  await dialer.signal("SIGKILL");
  await expectOutside(node);
});

it("does not dial on when it does not know the seed's CA", async () => {
  const node = await joining("outsider", foreign.issue("outsider").flags);
  await says(node, "was refused: its certificate is signed by a CA that outsider does not know");
  await says(node, "outsider is refused a connection with its seed");
  await expectOutside(node);
});

it("still asks for the secret", async () => {
  const flags = [...good.flags, `--seed-node=${seed.address}`];
  const node = await cluster.start("guesser", { flags, env: { LIGHTCONE_SECRET: "another" } });
  await says(node, "it does not know the cluster's secret");
  await says(node, "guesser is refused a connection with its seed");
  await expectOutside(node);
});

it("a node without TLS and one with it both say so, whichever dials", async () => {
  const plain = await joining("plain", []);
  await says(plain, `${seed.address} refused this node: node-1 uses TLS and the other node does not`);
  await says(seed, "was refused: node-1 uses TLS and the other node does not");
  const secure = await joining("secure", good.flags, plain);
  await says(secure, `${plain.address} was refused: secure uses TLS and the other node does not`);
  await says(plain, "A node or client at 127.0.0.1 uses TLS and this node does not");
  expect(Object.keys(await plain.beliefs())).toEqual(["plain"]);
  await secure.signal("SIGKILL");
  await expectOutside(plain);
});

it.skipIf(process.platform === "win32")("finds its namesake before it serves", async () => {
  const copy = join(cluster.root, "copy");
  second.process.kill("SIGSTOP");
  cpSync(second.dataDir, copy, { recursive: true });
  second.process.kill("SIGCONT");
  const namesake = cluster.spawn("node-2", await freePort(), { flags: good.flags }, copy);
  expect((await namesake.exit).code).toBe(1);
  expect(namesake.stderr).toContain(`Another process runs as node-2 at ${second.address}`);
  expect(namesake.stdout).toBe("");
});

it("lets a node leave", async () => {
  expect((await second.leave()).code).toBe(0);
  await eventually("the ring to shrink", async () => (await seed.ring()).length === 1);
});
