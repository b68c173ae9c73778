/** A real node whose last access token is revoked, in each way that an operator may choose. */
import { once } from "node:events";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { eventually, TestCluster, type TestNode } from "../cluster.ts";
import { bearer, tokenOf, writeTokens } from "./tokens.ts";

const cluster = new TestCluster();
const file = join(cluster.root, "tokens");
let node: TestNode;

const statusWith = async (name: string): Promise<number> =>
  (await node.request("PUT", "/api/v1/data/k", { value: "v" }, bearer(name))).status;

async function admit(rights: Record<string, string>): Promise<void> {
  rmSync(file, { recursive: true, force: true });
  writeTokens(file, rights);
  for (const name of Object.keys(rights))
    await eventually(`the token of ${name} to work`, async () => (await statusWith(name)) === 200);
}

async function open(path: string): Promise<WebSocket> {
  const feed = new WebSocket(`ws://${node.address}${path}`, { headers: bearer("app") });
  onTestFinished(() => feed.terminate());
  await once(feed, "open");
  return feed;
}

beforeAll(async () => {
  node = await cluster.start("node-1", {
    flags: [writeTokens(file, { app: "write" }), "--n=1", "--r=1", "--w=1"],
  });
  await node.untilReady();
});
afterAll(() => cluster.end());

it.each<[string, () => void]>([
  ["its line is removed", () => writeFileSync(file, "# revoked\n")],
  ["the file is emptied", () => writeFileSync(file, "")],
  ["the file is deleted", () => rmSync(file)],
  [
    "the file cannot be read",
    () => {
      rmSync(file);
      mkdirSync(file);
    },
  ],
  ["a line with a mistake replaces it", () => writeFileSync(file, `next wrte ${tokenOf("next")}\n`)],
])("the last token stops working when %s, also on open connections", async (_, revoke) => {
  await admit({ app: "write" });
  const feeds = await Promise.all(["/ws", "/api/v1/subscribe?module=bank", "/lab?protocol=1"].map(open));
  // The node dismisses a lab that is silent.
  const pings = setInterval(() => feeds[2]!.send('{"kind":"ping","at":0}'), 500);
  onTestFinished(() => clearInterval(pings));
  const closed = Promise.all(feeds.map((feed) => once(feed, "close")));
  const socket = connect(node.port, "127.0.0.1");
  onTestFinished(() => void socket.destroy());
  const answerOnSocket = async (): Promise<string> => {
    socket.write(
      `GET /api/v1/data/k HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer ${tokenOf("app")}\r\n\r\n`,
    );
    return String(await once(socket, "data"));
  };
  expect(await answerOnSocket()).toMatch(/^HTTP\/1\.1 200 /);

  revoke();
  await eventually("the token to be refused", async () => (await statusWith("app")) === 401, 10_000);
  // A lab is told the reason in a message, and then its connection closes normally.
  expect((await closed).map(([code]) => code as number)).toEqual([1008, 1008, 1000]);
  expect(await answerOnSocket()).toMatch(/^HTTP\/1\.1 401 /);
  expect((await node.request("GET", "/api/v1/data/k")).status).toBe(401);
  expect((await node.request("GET", "/readyz")).status).toBe(200);
});

it("a mistake in one line neither keeps a removed token nor locks the others out", async () => {
  await admit({ app: "write", other: "write" });
  writeFileSync(file, `next wrte ${tokenOf("next")}\nother write ${tokenOf("other")}\n`);
  await eventually("the token to be refused", async () => (await statusWith("app")) === 401, 10_000);
  expect([await statusWith("other"), await statusWith("next")]).toEqual([200, 401]);
});
