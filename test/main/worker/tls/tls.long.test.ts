/** TLS over the life of a real cluster: turned on, renewed under load, expired. */
import { once } from "node:events";
import { mkdtempSync, readFileSync, renameSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { type Issued, TestAuthority, trust } from "../../../certificates.ts";
import { eventually, freePort, TestCluster, type TestNode } from "../cluster.ts";
import { Wire } from "../peers/wire.ts";

const cluster = new TestCluster();
const [oldCa, newCa] = [new TestAuthority(cluster.root, "old"), new TestAuthority(cluster.root, "new")];
trust(oldCa.ca, newCa.ca);
afterAll(() => cluster.end());

/** A Secret as the kubelet mounts it: each file is a link through `..data`, which a renewal swaps. */
class MountedSecret {
  readonly #folder = mkdtempSync(join(cluster.root, "secret-"));
  readonly flags = Object.entries({ cert: "tls.crt", key: "tls.key", ca: "ca.crt" }).map(([flag, name]) => {
    symlinkSync(join("..data", name), join(this.#folder, name));
    return `--tls-${flag}=${join(this.#folder, name)}`;
  });

  set({ cert, key }: Issued, ...cas: TestAuthority[]): this {
    const version = mkdtempSync(join(this.#folder, "..version-"));
    writeFileSync(join(version, "tls.crt"), readFileSync(cert));
    writeFileSync(join(version, "tls.key"), readFileSync(key));
    writeFileSync(join(version, "ca.crt"), cas.map(({ pem }) => pem).join(""));
    symlinkSync(version, join(this.#folder, "..data_tmp"));
    renameSync(join(this.#folder, "..data_tmp"), join(this.#folder, "..data"));
    return this;
  }
}

const isClosed = ({ socket }: Wire) => socket.readableEnded || socket.destroyed;
const renewals = (node: TestNode) => node.said.split("The TLS files were read again").length - 1;

it("is turned on by a stop, and gets a new CA under load, without a failed write", async () => {
  const stay = ["--on-terminate=stay", "--shutdown-delay=0"];
  const plain = await cluster.startMany(3, { flags: stay });
  expect((await plain[0]!.put("before", "TLS")).status).toBe(200);
  await Promise.all(plain.map((node) => node.signal("SIGTERM")));
  const [first, second] = [oldCa.issue("first"), newCa.issue("second")];
  const secret = new MountedSecret().set(first, oldCa);
  const settings = { flags: [...stay, ...secret.flags, `--seed-node=${plain[0]!.address}`] };
  const nodes = await Promise.all(plain.map((node) => cluster.restart(node, settings)));
  await cluster.allAlive(nodes);
  await Promise.all(nodes.map((node) => node.untilReady()));
  expect((await nodes[1]!.get("before")).body["values"]).toEqual(["TLS"]);

  const statuses: number[] = [];
  const loading = new AbortController();
  const load = (async () => {
    while (!loading.signal.aborted) statuses.push((await nodes[0]!.put(`k${statuses.length}`, "v")).status);
  })();
  const steps: Parameters<MountedSecret["set"]>[] = [
    [first, oldCa, newCa],
    [second, oldCa, newCa],
    [second, newCa],
  ];
  for (const [index, step] of steps.entries()) {
    secret.set(...step);
    await eventually("all nodes to renew", () => nodes.every((node) => renewals(node) === index + 1));
  }
  // The node that comes back has never known the old CA, so the others must dial and accept with their new files.
  expect((await nodes[2]!.signal("SIGTERM")).code).toBe(0);
  nodes[2] = await cluster.restart(nodes[2]!, settings);
  await cluster.allAlive(nodes);
  await eventually(
    "a write to all three",
    async () => (await nodes[2]!.put("all", "v", undefined, "?w=3")).status === 200,
  );
  loading.abort();
  await load;
  expect(new Set(statuses)).toEqual(new Set([200]));
  for (const node of nodes) expect(node.said).not.toMatch(/refused|keeps its old/);
  await Promise.all(nodes.map((node) => node.signal("SIGKILL")));
});

it.concurrent("says when its certificate expires, and serves again after a renewal", async () => {
  const secret = new MountedSecret().set(oldCa.issue("brief", { untilMs: 15_000 }), oldCa);
  const node = await cluster.start("brief", { flags: secret.flags });
  await eventually("both notices", () => /renew it before then.*so new connections fail/s.test(node.said));
  const handshake = () => once(new Wire(node.port, {}).socket, "secureConnect");
  await eventually("clients to refuse it", () =>
    handshake().then(
      () => false,
      ({ code }: NodeJS.ErrnoException) => code === "CERT_HAS_EXPIRED",
    ),
  );
  secret.set(oldCa.issue("lasting"), oldCa);
  await eventually("a good handshake", handshake);
  expect(node.said.split("so new connections fail")).toHaveLength(2);
});

it.concurrent("closes a connection whose handshake never ends, even while bytes arrive", async () => {
  const node = await cluster.start("patient", { flags: oldCa.issue("patient").flags });
  const finished = new Wire(node.port, {});
  const [silent, slow] = [new Wire(node.port), new Wire(node.port).send("\x16\x03\x01\x10\x00")];
  const drip = setInterval(() => slow.send("\x01"), 3_000);
  await eventually("both to be closed", () => isClosed(silent) && isClosed(slow), 25_000).finally(() =>
    clearInterval(drip),
  );
  await finished.send("GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n").answered(1);
});

it.concurrent("speaks TLS while it still starts", async () => {
  const { flags } = oldCa.issue("starting");
  const before = await cluster.start("starting", { flags });
  await before.signal("SIGKILL");
  // The node asks its last address for a namesake, and waits there.
  const silent = createServer((socket) => socket.on("error", () => undefined).resume()).listen(
    before.port,
    "127.0.0.1",
  );
  const node = cluster.spawn("starting", await freePort(), { flags }, before.dataDir);
  await eventually(
    "an answer from the start",
    async () => (await node.request("GET", "/api/v1/health")).body["status"] === "replaying",
  );
  expect((await node.request("GET", "/api/v1/status")).status).toBe(200);
  silent.close();
});
