/** The procedures of docs/containers.md, one after the other on one cluster, while clients read and write. */
import { cpSync, readdirSync } from "node:fs";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { eventually } from "../../eventually.ts";
import { Kubernetes } from "../kubernetes/kubernetes.ts";
import { missingOf } from "./clients.ts";
import { Installation } from "./installation.ts";
import { itRunsItsBlocks } from "../../docs/runs-its-blocks.ts";

const three = ["lightcone-0", "lightcone-1", "lightcone-2"];
const nothingWrong = { refused: [], lost: [] };

let kubernetes: Kubernetes;
let store: Installation;

beforeAll(async () => {
  kubernetes = await Kubernetes.start();
  store = await Installation.install(kubernetes);
});
afterAll(() => kubernetes.stop());

const kubectl = (...args: string[]) => kubernetes.kubectl("--namespace=lightcone", ...args);
const volumeOf = (pod: string) => kubernetes.volumeOf("lightcone", `data-${pod}`);
const addresses = () => three.map((pod) => kubernetes.pod(pod).address);

const evict = (name: string) =>
  kubernetes.api.call("POST", `${kubernetes.pod(name).path}/eviction`, {
    apiVersion: "policy/v1",
    kind: "Eviction",
    metadata: { name },
  });

/** Names are 30 seconds late for the rest of the test. */
function delayNames(): void {
  kubernetes.names.lagMs = 30_000;
  onTestFinished(async () => {
    kubernetes.names.lagMs = 0;
    await vi.waitUntil(() => kubernetes.names.areCurrent, 60_000);
  });
}

it("an upgrade with new addresses and late names loses nothing, refuses nothing and moves no data", async () => {
  const addressesBefore = addresses();
  await store.reader.run(`mkdir next; cp -R "$PACKAGE/assets" next
    sed -i 's/image: lightcone:.*/image: lightcone:next/' next/assets/deploy/store/stateful-set.yaml`);
  store.reader.env["PACKAGE"] = "next";
  delayNames();
  const verdict = await store.underLoad("upgrade", () => store.reader.follow("Upgrade"));
  expect(addresses().filter((address) => addressesBefore.includes(address))).toEqual([]);
  // A node announces each start, which is one epoch. With "leave", the three restarts take 24.
  expect(verdict).toMatchObject({ ...nothingWrong, movedKeys: 0, epochs: 3 });
});

it("so does a machine that vanishes, once its replacement is ready", async () => {
  const lost = kubernetes.pod("lightcone-1");
  delayNames();
  const verdict = await store.underLoad("lost-machine", async (clients) => {
    await lost.vanish();
    await store.servesFrom(2);
    const [forgiven] = await Promise.all([
      store.servesFrom(3).then(() => clients.forgiveRefusals()),
      store.reader.follow("Replace a machine"),
    ]);
    console.log(`lost-machine: ${forgiven} requests refused before the replacement was ready`);
  });
  expect(kubernetes.pod("lightcone-1").pod.spec.nodeName).not.toBe(lost.pod.spec.nodeName);
  expect(verdict).toMatchObject({ ...nothingWrong, movedKeys: 0, epochs: 1 });
});

it("scaling from 3 to 7 and back leaves every acknowledged key readable", async () => {
  const verdict = await store.underLoad("scaling", async (clients) => {
    await store.reader.follow("Scale up");
    expect(await store.serving()).toHaveLength(7);
    await kubectl("apply", "-k", store.reader.folder);
    expect(await kubectl("get", "statefulset/lightcone", "-o=jsonpath={.spec.replicas}")).toBe("7");
    expect(await missingOf(store, [...clients.acknowledged])).toEqual([]);
    await store.reader.follow("Scale down");
  });
  expect(await store.serving()).toEqual(three);
  expect((await kubectl("get", "pvc", "-o=name")).trim().split("\n")).toHaveLength(3);
  expect(verdict.movedKeys).toBeGreaterThan(0);
  expect(verdict.lost).toEqual([]);
});

it("a node on a new volume gets all its keys back", async () => {
  const [volumeBefore, keysBefore] = [
    await volumeOf("lightcone-1"),
    await store.metric("lightcone-1", "lightcone_keys"),
  ];
  const verdict = await store.underLoad("new-volume", () => store.reader.follow("Replace a volume"));
  expect(await volumeOf("lightcone-1")).not.toBe(volumeBefore);
  expect(await store.metric("lightcone-1", "lightcone_keys")).toBeGreaterThan(keysBefore);
  expect(verdict).toMatchObject(nothingWrong);
});

it("the disruption budget lets one node go at a time", async () => {
  await evict("lightcone-2");
  await expect(evict("lightcone-1")).rejects.toThrow("disruption budget");
  await store.servesFrom(2);
  await store.servesFrom(3);
});

it("a backup that is taken under load restores into a new cluster", async () => {
  let keys: readonly string[] = [];
  const verdict = await store.underLoad("backup", (clients) => {
    keys = [...clients.acknowledged];
    return store.reader.follow("Back up");
  });
  expect(verdict).toMatchObject(nothingWrong);
  const backup = store.reader.path("backup.tar");
  await store.reader.follow("Remove it");
  store = await Installation.install(kubernetes);
  expect(await missingOf(store, keys)).toHaveLength(keys.length);
  cpSync(backup, store.reader.path("backup.tar"));
  await store.reader.follow("Restore");
  expect(await missingOf(store, keys)).toEqual([]);
});

/** Starts a fourth pod, which must end with this sentence and stay out of the cluster. */
async function expectRefusal(sentence: RegExp): Promise<void> {
  const { epoch } = await store.topology();
  const logged = kubernetes.logOf("lightcone-3").length;
  await kubectl("scale", "statefulset/lightcone", "--replicas=4");
  await eventually(() => expect(kubernetes.pod("lightcone-3").restarts).toBeGreaterThan(0));
  const lines = kubernetes.logOf("lightcone-3").slice(logged).split("\n");
  const line = lines.find((each) => each.includes('"level":"error"'));
  console.log(line);
  expect(line).toMatch(sentence);
  expect(await store.topology()).toMatchObject({ epoch });
  await kubectl("scale", "statefulset/lightcone", "--replicas=3");
  await kubectl("wait", "--for=delete", "pod/lightcone-3");
  await eventually(() => expect(kubernetes.pods()).toHaveLength(3));
}

it("a pod without its secret file says so, and the running nodes go on", async () => {
  const secret = await kubectl("get", "secret/lightcone", "-o=jsonpath={.data.secret}");
  const setSecret = (value: string | null) =>
    kubectl("patch", "secret/lightcone", `--patch=${JSON.stringify({ data: { secret: value } })}`);
  await setSecret(null);
  await expectRefusal(/\/secrets\/secret/);
  expect(store.endpoints()).toHaveLength(3);
  await setSecret(secret);
});

it("a pod with the volume of another pod says whose it is", async () => {
  const volume = await volumeOf("lightcone-3");
  const other = await volumeOf("lightcone-0");
  expect(readdirSync(volume)).toEqual([]);
  await store.reader.run(`cp -a "${other}/." "${volume}"`);
  await expectRefusal(/lightcone-0/);
});

itRunsItsBlocks();
