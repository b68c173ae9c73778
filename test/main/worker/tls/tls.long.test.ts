/** TLS over the life of a real node: its start, slow handshakes, and a certificate that expires. */
import { once } from "node:events";
import { mkdtempSync, readFileSync, renameSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { type Issued, TestAuthority, trust } from "../../../certificates.ts";
import { eventually, freePort, TestCluster } from "../cluster.ts";
import { Wire } from "../peers/wire.ts";

const cluster = new TestCluster();
const authority = new TestAuthority(cluster.root);
trust(authority.ca);
afterAll(() => cluster.end());

/** A Secret as the kubelet mounts it: each file is a link through `..data`, which a renewal swaps. */
class MountedSecret {
  readonly #folder = mkdtempSync(join(cluster.root, "secret-"));
  readonly flags = Object.entries({ cert: "tls.crt", key: "tls.key", ca: "ca.crt" }).map(([flag, name]) => {
    symlinkSync(join("..data", name), join(this.#folder, name));
    return `--tls-${flag}=${join(this.#folder, name)}`;
  });

  set({ cert, key, ca }: Issued): this {
    const version = mkdtempSync(join(this.#folder, "..version-"));
    writeFileSync(join(version, "tls.crt"), readFileSync(cert));
    writeFileSync(join(version, "tls.key"), readFileSync(key));
    writeFileSync(join(version, "ca.crt"), readFileSync(ca));
    symlinkSync(version, join(this.#folder, "..data_tmp"));
    renameSync(join(this.#folder, "..data_tmp"), join(this.#folder, "..data"));
    return this;
  }
}

const isClosed = ({ socket }: Wire) => socket.readableEnded || socket.destroyed;

it.concurrent("says when its certificate expires, and serves again after a renewal", async () => {
  const secret = new MountedSecret().set(authority.issue("brief", { untilMs: 15_000 }));
  const node = await cluster.start("brief", { flags: secret.flags });
  await eventually("both notices", () => /renew it before then.*so new connections fail/s.test(node.said));
  const handshake = () => once(new Wire(node.port, {}).socket, "secureConnect");
  await eventually("clients to refuse it", () =>
    handshake().then(
      () => false,
      ({ code }: NodeJS.ErrnoException) => code === "CERT_HAS_EXPIRED",
    ),
  );
  secret.set(authority.issue("lasting"));
  await eventually("a good handshake", handshake);
  expect(node.said.split("so new connections fail")).toHaveLength(2);
});

it.concurrent("closes a connection whose handshake never ends, even while bytes arrive", async () => {
  const node = await cluster.start("patient", { flags: authority.issue("patient").flags });
  const finished = new Wire(node.port, {});
  const [silent, slow] = [new Wire(node.port), new Wire(node.port).send("\x16\x03\x01\x10\x00")];
  const drip = setInterval(() => slow.send("\x01"), 3_000);
  await eventually("both to be closed", () => isClosed(silent) && isClosed(slow), 25_000).finally(() =>
    clearInterval(drip),
  );
  await finished.send("GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n").answered(1);
});

it.concurrent("speaks TLS while it still starts", async () => {
  const { flags } = authority.issue("starting");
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
