/**
 * The procedures of docs/security.md, step by step and one after the other, on three real nodes that get eventual and
 * strong writes all the time. No acknowledged write is lost, and only SIGKILL makes a write fail.
 */
import { X509Certificate } from "node:crypto";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { type IncomingMessage, request as plainRequest } from "node:http";
import { request as secureRequest } from "node:https";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import type { TLSSocket } from "node:tls";
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import { type Issued, TestAuthority } from "../../../certificates.ts";
import { BalancedLoad } from "../balanced-load.ts";
import { type Answer, eventually, freePort, patient, TestCluster, type TestNode } from "../cluster.ts";
import { bearer, writeTokens } from "./tokens.ts";

const names = ["node-1", "node-2", "node-3"];
const cluster = new TestCluster();
const [oldCa, newCa] = [new TestAuthority(cluster.root, "old"), new TestAuthority(cluster.root, "new")];
const load = new BalancedLoad(100);
const nodes = new Map<string, TestNode>();
const ports: number[] = [];
let hasTls = false;
/** What the clients have at present. */
const clients = { token: "app", ca: oldCa.pem };
let puts = 0;

/** Each node has its own files, as on a machine of its own. */
const fileOf = (name: string, kind: "cert" | "key" | "ca" | "tokens" | "secret") =>
  join(cluster.root, `${name}.${kind}`);

interface Asking extends Partial<typeof clients> {
  readonly headers?: Record<string, string>;
}

async function ask(node: TestNode, method: string, path: string, body?: unknown, asking: Asking = {}) {
  const { token, ca, headers } = { ...clients, ...asking };
  // Certificates are checked only when a connection opens, so some writes open their own.
  const isAlone = asking.ca !== undefined || (method === "PUT" && ++puts % 4 === 0);
  const options = { method, ca, headers: { ...bearer(token), ...headers }, ...(isAlone && { agent: false }) };
  const response = await new Promise<IncomingMessage>((resolve, reject) =>
    (node.url.startsWith("https") ? secureRequest : plainRequest)(node.url + path, options, resolve)
      .on("error", reject)
      .end(JSON.stringify(body)),
  );
  const certificate = (response.socket as Partial<TLSSocket>).getPeerX509Certificate?.();
  const answer = (await json(response)) as Answer["body"];
  return { status: response.statusCode!, headers: response.headers, body: answer, certificate };
}

const served = (node: TestNode) => ({ id: node.id, process: node.process, request: ask.bind(null, node) });

async function start(name: string): Promise<TestNode> {
  const tls = (["cert", "key", "ca"] as const).map((kind) => `--tls-${kind}=${fileOf(name, kind)}`);
  const flags = [
    patient,
    "--on-terminate=stay",
    "--shutdown-delay=1s",
    `--secret-file=${fileOf(name, "secret")}`,
    `--tokens-file=${fileOf(name, "tokens")}`,
    ...ports.map((port) => `--seed-node=127.0.0.1:${port}`),
    ...(hasTls ? tls : []),
  ];
  const node = await cluster.spawn(name, ports[names.indexOf(name)]!, { flags }).ready();
  nodes.set(name, node);
  load.add(served(node));
  return node;
}

/** A write to all three replicas shows that each node reaches the others. */
async function allServe(): Promise<void> {
  for (const node of nodes.values()) {
    await eventually(
      `${node.id} to be ready`,
      async () => (await ask(node, "GET", "/readyz")).status === 200,
    );
    await eventually(
      `${node.id} to reach all nodes`,
      async () => (await ask(node, "PUT", "/api/v1/data/all?w=3", { value: "v" })).status === 200,
    );
  }
  await load.moreWrites(20);
}

async function startAll(): Promise<void> {
  await Promise.all(names.map(start));
  await allServe();
}

async function stop(node: TestNode, signal: "SIGTERM" | "SIGKILL" = "SIGTERM"): Promise<void> {
  expect((await node.signal(signal)).code, node.stderr).toBe(signal === "SIGTERM" ? 0 : null);
}

async function restart(name: string): Promise<void> {
  await stop(nodes.get(name)!);
  await start(name);
  await allServe();
}

/** Changes files of a running node, and waits for what it says about them. */
async function change(name: string, words: string, replace: () => void): Promise<void> {
  const node = nodes.get(name)!;
  const before = node.stderr.length;
  replace();
  // The other nodes find the change by themselves.
  if (name === "node-3") node.process.kill("SIGHUP");
  await eventually(`${name} to say "${words}"`, () => node.stderr.includes(words, before));
  await load.moreWrites(10);
}

const renewed = "The TLS files were read again";
const install = (name: string, issued: Issued, ...kinds: ("cert" | "key" | "ca")[]) =>
  kinds.forEach((kind) => copyFileSync(issued[kind], fileOf(name, kind)));
const setCas = (name: string, pem: string) =>
  change(name, renewed, () => writeFileSync(fileOf(name, "ca"), pem));
const setTokens = (name: string, rights: Record<string, string>) =>
  change(name, "was read again", () => writeTokens(fileOf(name, "tokens"), rights));
const setSecret = (name: string, word: string) =>
  writeFileSync(fileOf(name, "secret"), `${word.padEnd(64, "0")}\n`);

beforeAll(async () => {
  for (const name of names) {
    ports.push(await freePort());
    setSecret(name, "first");
    writeTokens(fileOf(name, "tokens"), { app: "read,write" });
  }
  await startAll();
});
afterEach(() => expect(load.failures.splice(0)).toEqual([]));
afterAll(() => Promise.all([load.end(), cluster.end()]));

it("TLS is turned on by a stop of all nodes", async () => {
  for (const name of names) install(name, oldCa.issue(name), "cert", "key", "ca");
  await Promise.all(nodes.values().map((node) => stop(node)));
  hasTls = true;
  await startAll();
});

it.each([
  ["node-1", "cert", "key"],
  ["node-2", "key", "cert"],
] as const)("%s renews its certificate, with the %s first", async (name, first, second) => {
  const issued = oldCa.issue(name);
  await change(name, "keeps its old TLS files", () => install(name, issued, first));
  await change(name, renewed, () => install(name, issued, second));
  const { certificate } = await ask(nodes.get(name)!, "GET", "/livez", undefined, { ca: clients.ca });
  expect(certificate!.serialNumber).toBe(new X509Certificate(readFileSync(issued.cert)).serialNumber);
});

it("the CA is changed in three steps", async () => {
  for (const name of names) await setCas(name, oldCa.pem + newCa.pem);
  clients.ca = oldCa.pem + newCa.pem;
  for (const name of names) {
    const issued = newCa.issue(name);
    await change(name, renewed, () => install(name, issued, "cert", "key"));
    // Open connections would hide a refusal, so nodes of both CAs must meet anew.
    if (name === "node-1") await restart("node-2");
  }
  for (const name of names) await setCas(name, newCa.pem);
  clients.ca = newCa.pem;
  for (const name of names) await restart(name);
  for (const node of nodes.values())
    await expect(ask(node, "GET", "/livez", undefined, { ca: oldCa.pem })).rejects.toThrow("certificate");
});

it("a token is replaced in three steps", async () => {
  for (const name of names) await setTokens(name, { app: "read,write", next: "read,write" });
  clients.token = "next";
  await allServe();
  for (const name of names) await setTokens(name, { next: "read,write" });
  for (const node of nodes.values())
    expect((await ask(node, "GET", "/api/v1/data/all", undefined, { token: "app" })).status).toBe(401);
});

it("no node has refused another so far", () => {
  for (const { said } of cluster.started) expect(said).not.toMatch(/^(?!A request).*refused/m);
});

it.each(["SIGTERM", "SIGKILL"] as const)("the secret is changed after %s to all nodes", async (signal) => {
  const { headers } = await ask(nodes.get("node-1")!, "GET", "/api/v1/data/all?consistency=causal");
  await Promise.all(nodes.values().map((node) => stop(node, signal)));
  for (const name of names) setSecret(name, signal);
  await startAll();
  for (const header of ["x-lightcone-context", "x-lightcone-session"]) {
    const older = { headers: { [header]: headers[header] as string } };
    const path = "/api/v1/data/all?consistency=causal";
    const { body } = await ask(nodes.get("node-2")!, "PUT", path, { value: "late" }, older);
    expect(body, header).toMatchObject({ error: { code: "bad_context", definite: true } });
  }
  // Each of the nine writers may have had one write in flight.
  if (signal === "SIGKILL") expect(load.failures.splice(0).length).toBeLessThanOrEqual(9);
});

it("every acknowledged write is read through every node", async () => {
  await load.end();
  for (const node of nodes.values()) expect(await load.missingAt(served(node)), node.id).toEqual([]);
});
