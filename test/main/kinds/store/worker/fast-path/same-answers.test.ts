/** A real node answers in the same way on the fast path as through Node's server. */
import { afterAll, beforeAll, expect, it } from "vitest";
import { TestCluster, type TestNode } from "../../../../worker/cluster.ts";
import { sendRaw } from "../../../../worker/raw.ts";

let cluster: TestCluster;
let node: TestNode;
beforeAll(async () => {
  cluster = new TestCluster();
  node = await cluster.start("node-1", { flags: ["--n=1", "--r=1", "--w=1"] });
});
afterAll(() => cluster.end());

const request = (method: string, target: string, body: string, headers: string) =>
  `${method} /api/v1/data/${target} HTTP/1.1\r\nHost: localhost\r\n${headers}Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`;

/** The numbers that grow from one request to the next: counters of the node's clock, times, and the two keys. */
const growing = /("node-1":|node-1:|"event_count":|"at":|Content-Length: |\bk)[\d.]+/g;

/** Without the parts that differ between any two answers. */
const steady = (answer: string) =>
  answer
    .replaceAll(/(Context: |Session: |"session":"|"causal_hash":"|"request_id":")[\w.-]+/g, "$1")
    .replaceAll(/Date: \w{3}, .* GMT/g, "Date:")
    .replaceAll(growing, "$1");

it.each([
  ["PUT", "", `{"value":"é 7 \\n"}`],
  ["PUT", "?consistency=causal", `\uFEFF{"value":"v"}\r\n`],
  ["PUT", "?consistency=strong", `{"value":"v","if":{"version":99}}`],
  ["GET", "", ""],
  ["GET", "/absent%20key", ""],
  ["DELETE", "", ""],
])("%s %s %j", async (method, rest, body) => {
  if (method !== "PUT") for (const key of ["k1", "k2"]) await node.put(key, "v");
  const fast = await sendRaw(node, request(method, `k1${rest}`, body, ""));
  const usual = await sendRaw(node, request(method, `k2${rest}`, body, "Content-Encoding: identity\r\n"));
  expect(fast).toMatch(/^HTTP\/1.1 (200|404|412) /);
  expect(steady(fast)).toBe(steady(usual));
  const [head, json] = fast.split("\r\n\r\n");
  expect(head).toContain(`Content-Length: ${Buffer.byteLength(json!)}\r\n`);
});
