/** The variant of docs/containers.md with TLS: who gets in, renewals, and the lab. */
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { appendFileSync } from "node:fs";
import { connect } from "node:tls";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { eventually } from "../../eventually.ts";
import { Kubernetes, zoneOf } from "../kubernetes/kubernetes.ts";
import { run } from "../programs.ts";
import { ask, type Credentials, serviceName } from "./caller.ts";
import { missingOf } from "./clients.ts";
import { Installation } from "./installation.ts";
import { labShowing } from "./joined-lab.ts";
import { itRunsItsBlocks } from "../../docs/runs-its-blocks.ts";

const three = ["lightcone-0", "lightcone-1", "lightcone-2"];

let kubernetes: Kubernetes;
let store: Installation;

beforeAll(async () => {
  kubernetes = await Kubernetes.start();
  store = await Installation.install(kubernetes, { hasTls: true });
});
afterAll(() => kubernetes.stop());

async function statusWith(credentials: Partial<Credentials>, value?: string): Promise<number> {
  const path = value === undefined ? "/api/v1/status" : "/api/v1/data/key";
  return (await ask(store.endpoints()[0]!, { ...store.credentials, ...credentials }, path, value)).status;
}

async function serialAt(host: string): Promise<string> {
  const socket = connect({ host, port: 8081, servername: serviceName, ca: store.credentials.ca });
  await once(socket, "secureConnect");
  const { serialNumber } = socket.getPeerX509Certificate()!;
  socket.destroy();
  return serialNumber;
}

it("only a client with TLS and a token gets in", async () => {
  expect(await statusWith({})).toBe(200);
  expect(await statusWith({ token: "0".repeat(64) })).toBe(401);
  expect(await statusWith({ ca: undefined }).catch(() => 400)).toBe(400);
  expect(await kubernetes.pod("lightcone-0").isHealthy()).toBe(true);
});

it("a renewed certificate and a new token take effect without a restart or a refusal", async () => {
  const pods = kubernetes.pods();
  const serialBefore = await serialAt(store.endpoints()[0]!);
  const verdict = await store.underLoad("renewal", async () => {
    await store.reader.follow("Renew the certificate", "Change tokens");
    const { serialNumber } = new X509Certificate(store.reader.read("secrets/tls.crt"));
    expect(serialNumber).not.toBe(serialBefore);
    for (const host of store.endpoints())
      await eventually(async () => expect(await serialAt(host)).toBe(serialNumber));
    const token = store.reader.read("secrets/viewer-token");
    await eventually(async () => expect(await statusWith({ token })).toBe(200));
    expect(await statusWith({ token }, "value")).toBe(403);
  });
  expect(three.map((name) => pods.includes(kubernetes.pod(name)) && kubernetes.pod(name).restarts)).toEqual([
    0, 0, 0,
  ]);
  expect(verdict).toMatchObject({ refused: [], lost: [] });
});

it("the lab joins through forwarded ports, and may cause no faults", async () => {
  const forwards = store.reader.begin("Watch it with the lab", 0);
  onTestFinished(() => forwards.interrupt());
  await eventually(() => expect(forwards.printed().match(/Forwarding/g)).toHaveLength(3));
  const terminal = store.reader.begin("Watch it with the lab", 1);
  onTestFinished(() => terminal.interrupt());
  const lab = await labShowing(three, () => terminal.printed());
  await lab.call("data.put", { node: "lightcone-2", key: "eventual:lab", value: "eventual:lab" });
  expect(await missingOf(store, ["eventual:lab"])).toEqual([]);
  await expect(lab.call("node.pause", { node: "lightcone-1" })).rejects.toThrow("--allow-faults");
});

it("all nodes stop and start again with their data", async () => {
  const key = "strong:kept";
  await ask(store.endpoints()[0]!, store.credentials, `/api/v1/data/${key}?consistency=strong`, key);
  await store.reader.follow("Stop all nodes");
  await store.servesFrom(3);
  expect(await missingOf(store, [key])).toEqual([]);
  expect(await store.serving()).toEqual(three);
});

const machineOf = (pod: string) => kubernetes.pod(pod).pod.spec.nodeName!;

it("a running cluster adopts the zones of its machines, and keeps its data", async () => {
  const keys = ["eventual:zoned", "strong:zoned"];
  for (const key of keys) {
    const path = `/api/v1/data/${key}?consistency=${key.split(":")[0]}`;
    await ask(store.endpoints()[0]!, store.credentials, path, key);
  }
  const [line] = store.reader.blocksOf("Use zones");
  const patch = { target: { kind: "StatefulSet", name: "lightcone" }, patch: line!.text };
  appendFileSync(store.reader.path("kustomization.yaml"), `patches: ${JSON.stringify([patch])}\n`);
  await store.reader.follow("Stop all nodes");
  await store.servesFrom(3);
  const status = await store.reader.run("./lc cluster status --wait 2m --json");
  expect(JSON.parse(status).zones).toEqual({ ...Object.groupBy(three, (pod) => zoneOf(machineOf(pod))) });
  expect(await missingOf(store, keys)).toEqual([]);
});

it("the pods log JSON, and no secret", async () => {
  const logs = three.map((pod) => kubernetes.logOf(pod)).join("");
  await run("jq", ["--exit-status", "objects"], logs);
  for (const file of ["cluster/secret", "cluster/operator-token", "app-token", "viewer-token"])
    expect(logs).not.toContain(store.reader.read(`secrets/${file}`));
});

itRunsItsBlocks();
