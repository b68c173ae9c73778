/** A node as clients speak to it: what curl, Java, monitors, proxies, editors and shells do by themselves. */
import { execFileSync } from "node:child_process";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { skipped } from "../../../skipped.ts";
import { ask as askAt } from "../../http/ask.ts";
import { TestCluster, type TestNode } from "../cluster.ts";

let cluster: TestCluster;
let node: TestNode;
beforeAll(async () => {
  cluster = new TestCluster();
  node = await cluster.start("node-1", { flags: ["--n=1", "--r=1", "--w=1"] });
  await node.put("k", "v");
});
afterAll(() => cluster.end());

const ask = (line: string, ...headers: string[]) => askAt(node.port, line, ...headers);

const h2c = ["Connection: Upgrade, HTTP2-Settings", "Upgrade: h2c", "HTTP2-Settings: AAMAAABkAAQAAP__"];

const hasCurl = () => {
  try {
    return execFileSync("curl", ["--version"], { encoding: "utf8" }).includes("HTTP2");
  } catch {
    return false;
  }
};
const curl = (...args: string[]) =>
  execFileSync("curl", ["-sS", "--http2", "-w", " %{http_code}", ...args], { encoding: "utf8" });

/** The head of an answer, with the names of its headers alone. */
const withoutValues = (answer: string) =>
  answer.slice(0, answer.indexOf("\r\n\r\n") + 4).replaceAll(/^([\w-]+): .*$/gm, "$1");

/** Asked by a page. */
const from = (origin: string) => ask("GET /api/v1/health", `Host: LOCALHOST:81`, `Origin: ${origin}`);

const send = async (body: Buffer, headers: Record<string, string> = {}, path = "/api/v1/data/body") => {
  const response = await fetch(`http://${node.address}${path}`, {
    method: path.includes("/data/") ? "PUT" : "POST",
    body: new Uint8Array(body),
    headers,
  });
  return { status: response.status, headers: response.headers, text: await response.text() };
};

const marked = (body: object) => Buffer.from(`\ufeff${JSON.stringify(body)}`);

describe("an offer to upgrade", () => {
  it("to HTTP/2 is passed over: reads, writes and errors are answered as without it", async () => {
    expect(await ask("GET /api/v1/data/k", ...h2c)).toMatch(/^HTTP\/1\.1 200 .*"value":"v"/s);
    const body = '{"value": "x"}';
    const put = await ask("PUT /api/v1/data/up", ...h2c, `Content-Length: ${body.length}`, "", body);
    expect(put).toMatch(/^HTTP\/1\.1 200 /);
    expect((await node.get("up")).body["value"]).toBe("x");
    expect(await ask("GET /nowhere", ...h2c)).toMatch(/^HTTP\/1\.1 404 .*nothing at \/nowhere/s);
    expect(await ask("GET /api/v1/health", "Connection: upgrade", "Upgrade: websocket")).toMatch(
      /^HTTP\/1\.1 200 /,
    );
  });

  it("does not open the node to pages from elsewhere", async () => {
    expect(await ask("GET /api/v1/data/k", ...h2c, "Origin: http://evil.example")).toMatch(
      /^HTTP\/1\.1 403 /,
    );
    expect(await ask("GET /api/v1/data/k", ...h2c, "Host: evil.example")).toMatch(/^HTTP\/1\.1 403 /);
  });

  it("to a WebSocket beside others is taken where there is one", async () => {
    const key = ["Sec-WebSocket-Version: 13", "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="];
    const offer = ["Connection: keep-alive, Upgrade", "Upgrade: h2c, WebSocket"];
    expect(await ask("GET /ws", ...offer, ...key)).toMatch(/^HTTP\/1\.1 101 /);
    expect(await ask("GET /ws")).toMatch(/^HTTP\/1\.1 426 .*\r\nUpgrade: websocket\r\n.*ws:\/\//s);
  });

  it.skipIf(skipped(!hasCurl(), "curl with HTTP/2 is not installed"))("as curl makes it", () => {
    const url = `http://${node.address}/api/v1/data/curl`;
    expect(curl("-X", "PUT", url, "-d", '{"value": "by curl"}')).toMatch(/ 200$/);
    // The second request goes over the connection of the first.
    expect(curl(url, url)).toMatch(/"by curl".* 200.*"by curl".* 200$/s);
    expect(curl("-I", url)).toMatch(/^HTTP\/1\.1 200 /);
  });
});

describe("methods", () => {
  it.each([
    "/api/v1/health",
    "/metrics",
    "/api/v1/data/k",
    "/api/v1/data/nothing",
    "/api/v1/data/k?r=none",
    "/api/v1/keys/k",
    "/api/v1/tables/bank/accounts",
    "/gossip/members",
    "/nowhere",
  ])("HEAD %s is answered as GET, without the body", async (path) => {
    const [head, get] = [await ask(`HEAD ${path}`), await ask(`GET ${path}`)];
    expect(head).toMatch(/\r\n\r\n$/);
    expect(withoutValues(head)).toBe(withoutValues(get));
  });

  it.each([
    ["/api/v1/data/k", "GET, HEAD, PUT, DELETE, OPTIONS"],
    ["/api/v1/health", "GET, HEAD, OPTIONS"],
    ["/gossip/join", "POST, OPTIONS"],
    ["/api/v1/call/counter/add", "POST, OPTIONS"],
    ["*", "GET, HEAD, PUT, POST, DELETE, OPTIONS"],
  ])("OPTIONS %s and a refusal both say what there is", async (path, allow) => {
    expect(await ask(`OPTIONS ${path}`)).toMatch(/^HTTP\/1\.1 204 /);
    expect(await ask(`OPTIONS ${path}`)).toContain(`\r\nAllow: ${allow}\r\n`);
    if (path === "*") return;
    const refused = await ask(`PATCH ${path}`);
    expect(refused).toMatch(/^HTTP\/1\.1 405 /);
    expect(refused).toContain(`\r\nAllow: ${allow}\r\n`);
  });

  it("OPTIONS gives a page from elsewhere no leave", async () => {
    const preflight = ["Origin: http://evil.example", "Access-Control-Request-Method: PUT"];
    const answer = await ask("OPTIONS /api/v1/data/k", ...preflight);
    expect(answer).toMatch(/^HTTP\/1\.1 403 /);
    expect(answer).not.toMatch(/access-control-allow/i);
  });
});

describe("the node's name", () => {
  it.each(["LOCALHOST", "localhost.", "LocalHost.:8081", "localhost:1", "127.0.0.1", "[::1]:8081"])(
    "is known as %s",
    async (host) => {
      expect(await ask("GET /api/v1/health", `Host: ${host}`)).toMatch(/^HTTP\/1\.1 200 /);
    },
  );

  it.each(["evil.example", "localhost.evil.example", "localhost@evil.example", "evil.example:80", "a b"])(
    "is not %s",
    async (host) => {
      expect(await ask("GET /api/v1/health", `Host: ${host}`)).toMatch(/^HTTP\/1\.1 40[03] /);
      expect(await ask(`GET http://${host.replace(" ", "")}/api/v1/health`)).toMatch(/^HTTP\/1\.1 403 /);
    },
  );

  it("in the Origin of its own pages is compared likewise", async () => {
    expect(await from("http://localhost:81")).toMatch(/^HTTP\/1\.1 200 /);
    for (const other of ["http://localhost", "http://localhost:82", "http://127.0.0.1:81", "null"])
      expect(await from(other), other).toMatch(/^HTTP\/1\.1 403 /);
  });
});

describe("a path", () => {
  it.each([
    "http://localhost:8081/api/v1/data/k",
    "//api/v1/data/k",
    "/api//v1/%64ata/k",
    "/api/v1/data/%6B",
  ])("%s is that of the key k", async (path) => {
    expect(await ask(`GET ${path}`)).toMatch(/^HTTP\/1\.1 200 .*"key":"k"/s);
  });

  it.each(["/gossip/members/", "//gossip/members", "/api/v1/keys/", "/api/v1/tables/bank/accounts/?limit=1"])(
    "%s leads where it would without the slash",
    async (path) => {
      expect(await ask(`GET ${path}`)).toMatch(/^HTTP\/1\.1 200 /);
    },
  );

  it("has the key's own slashes as they are", async () => {
    for (const key of ["/k", "k/", "a//b", "/"]) {
      expect((await node.put(key, `of ${key}`)).status).toBe(200);
      expect(await ask(`GET /api/v1/data/${key}`)).toContain(`"value":"of ${key}"`);
      expect(await ask(`GET /api/v1/keys/${key === "/" ? "%2F" : key}`)).toContain(`"value":"of ${key}"`);
    }
  });
});

describe("a body", () => {
  const text = '{"value": "thè €"}';
  const utf16 = Buffer.from(text, "utf16le");
  it.each([
    ["with a byte order mark", Buffer.from(`\ufeff${text}`), {}],
    ["in UTF-16 with its mark", Buffer.from(`\ufeff${text}`, "utf16le"), {}],
    ["in the other UTF-16", Buffer.from(`\ufeff${text}`, "utf16le").swap16(), {}],
    ["with CR between its tokens", Buffer.from(text.replace(" ", "\r")), {}],
    ["packed with gzip", gzipSync(text), { "Content-Encoding": "gzip" }],
    ["as curl -d sends it", Buffer.from(text), { "Content-Type": "application/x-www-form-urlencoded" }],
    [
      "in UTF-8, whatever its charset",
      Buffer.from(text),
      { "Content-Type": "text/plain; charset=ISO-8859-1" },
    ],
  ])("%s is read", async (_, body, headers) => {
    await node.request("DELETE", "/api/v1/data/body");
    expect(await send(body, headers)).toMatchObject({ status: 200 });
    expect((await node.get("body")).body["value"]).toBe("thè €");
  });

  it.each([
    ["in Latin-1", Buffer.from('{"value": "thè"}', "latin1"), {}, 400, /The body is not UTF-8 text/],
    ["in UTF-16 without its mark", utf16.subarray(0, 20), {}, 400, /is not UTF-8 text/],
    ["packed and not said so", gzipSync(text), {}, 400, /decompress it/],
    ["said to be packed", Buffer.from(text), { "Content-Encoding": "gzip" }, 400, /cannot be decompressed/],
    ["encoded as br", Buffer.from(text), { "Content-Encoding": "br" }, 415, /encoded as br/],
    [
      "that unpacks to more than a body may have",
      gzipSync(Buffer.alloc(32 * 1024 * 1024)),
      { "Content-Encoding": "gzip" },
      413,
      /over the limit/,
    ],
  ])("%s is refused by name", async (_, body, headers, status, sentence) => {
    const answer = await send(body, headers);
    expect(answer.status).toBe(status);
    expect(answer.text).toMatch(sentence);
    expect(answer.text).toContain('"definite":true');
  });

  it("is read the same way wherever there is one", async () => {
    for (const [path, body] of [
      ["/api/v1/call/counter/increment", { name: "a" }],
      ["/api/v1/query/counter/value", { name: "a" }],
      ["/api/v1/act", { kind: "mint" }],
      ["/gossip/join", { address: node.address }],
    ] as const) {
      expect(await send(marked(body), {}, path), path).toMatchObject({ status: 200 });
    }
  });
});
