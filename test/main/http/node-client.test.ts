/** The client for programs that call a node, against real servers. */
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import { createServer as createSecureServer } from "node:https";
import { type AddressInfo, Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { readCredentials } from "../../../main/http/credentials.ts";
import { NodeClient } from "../../../main/http/node-client.ts";
import { type Issued, TestAuthority } from "../../certificates.ts";

const root = mkdtempSync(join(tmpdir(), "lightcone-client-"));
const authority = new TestAuthority(root);
const credentials = { ca: authority.pem, token: "t0ken" };
afterAll(() => rmSync(root, { recursive: true }));

/** Resolves with the server's host:port. */
async function serving(issued: Issued | null, listener: RequestListener): Promise<string> {
  const server =
    issued === null
      ? createServer(listener)
      : createSecureServer({ cert: readFileSync(issued.cert), key: readFileSync(issued.key) }, listener);
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

it.each([
  ["localhost:8081", {}, "http://localhost:8081"],
  ["localhost:8081", credentials, "https://localhost:8081"],
  ["HTTPS://Node-1.example/", {}, "https://node-1.example:443"],
  ["http://[::1]:8081/api", {}, "http://[::1]:8081"],
])("reads the address %s", (written, given, url) => {
  expect(new NodeClient(written, given).url).toBe(url);
});

it.each([
  ["localhost:0", /is not an address/],
  ["ftp://localhost:8081", /is not an address/],
  ["https://me:t0ken@localhost:8081", /^An address holds no token[^0]*$/],
  ["http://localhost:8081", /has no TLS/],
])("refuses the address %s", (written, sentence) => {
  expect(() => new NodeClient(written, credentials)).toThrow(sentence);
});

it.each([
  ["darwin", "EHOSTUNREACH", true],
  ["darwin", "ECONNREFUSED", false],
  ["linux", "EHOSTUNREACH", false],
] as const)("on %s, %s names the permission for the local network: %s", async (platform, code, isNamed) => {
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(process, "platform", "get").mockReturnValue(platform);
  vi.spyOn(Socket.prototype, "connect").mockImplementation(function (this: Socket) {
    Object.assign(this, { connecting: true });
    setImmediate(() => this.destroy(Object.assign(new Error(code), { code })));
    return this;
  });
  const said = await new NodeClient("127.0.0.1:8081", {}).request({ path: "/" }).catch(String);
  expect(said).toContain("No node responds");
  expect((said as string).includes("Local Network")).toBe(isNamed);
});

it("sends the token over TLS", async () => {
  const address = await serving(authority.issue("good"), ({ headers }, response) =>
    response.end(headers.authorization),
  );
  expect(String((await new NodeClient(address, credentials).request({ path: "/" })).body)).toBe(
    "Bearer t0ken",
  );
});

it.each<[string, () => Issued | null]>([
  ["does not use TLS", () => null],
  ["is signed by a CA that this machine does not know", () => new TestAuthority(root, "foreign").issue("a")],
  ["is for a.test, not for 127.0.0.1", () => authority.issue("b", { names: ["a.test"] })],
  ["has expired", () => authority.issue("c", { untilMs: -600_000 })],
  ["is not valid yet", () => authority.issue("d", { fromMs: 600_000 })],
])("sends nothing when it says: %s", async (words, issue) => {
  let requests = 0;
  const client = new NodeClient(await serving(issue(), () => requests++), credentials);
  const failure = { kind: "tls", definite: true, message: expect.stringContaining(words) };
  await expect(client.request({ method: "POST", path: "/" })).rejects.toMatchObject(failure);
  await expect(client.webSocket("/ws", 100)).rejects.toMatchObject(failure);
  expect(requests).toBe(0);
});

it("says whether a request that failed may have had an effect", async () => {
  const client = new NodeClient(
    await serving(null, ({ url, socket }) => url === "/break" && socket.destroy()),
  );
  const failureOf = (method: string, path: string, timeoutMs = 60_000) =>
    client.request({ method, path, timeoutMs }).catch((error: unknown) => error);
  expect(await failureOf("POST", "/break")).toMatchObject({ kind: "broken", definite: false });
  expect(await failureOf("GET", "/break")).toMatchObject({ kind: "broken", definite: true });
  expect(await failureOf("GET", "/wait", 20)).toMatchObject({ kind: "timed_out" });
});

it("takes the token from the file, else from the environment, and never quotes it", () => {
  const tokenFile = join(root, "token");
  const environment = { LIGHTCONE_TOKEN: "second" };
  writeFileSync(tokenFile, "\uFEFFfirst\r\n");
  expect([{ tokenFile }, {}].map((flags) => readCredentials(flags, environment).token)).toEqual([
    "first",
    "second",
  ]);
  writeFileSync(tokenFile, "app read hidden\n");
  expect(() => readCredentials({ tokenFile })).toThrow(/^(?!.*hidden).*must hold only the token/);
});
