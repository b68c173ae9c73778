/** A script that steers a lab, and mirrors the keys of one node while the cluster grows. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { connect, LabError } from "lightcone";
import { newFolder, start, subscribe, until, untilReady } from "./lightcone.mjs";
import { promise } from "./promise.mjs";

const keys = Array.from({ length: 20 }, (_, number) => `k${number}`);

const forScripts = ["--no-open", "--load=0"];
const forPeople = ["--host=browser", "--pace=real"];
const opensBrowser = process.platform !== "linux" && "a lab for people would open a browser here";

async function startLab(context, flags) {
  const words = ["lab", "--nodes=3", `--data-dir=${newFolder()}`, ...flags];
  const { address, end } = await start(context, words, /^http:\/\/\S+/);
  const lab = await connect({ address });
  context.after(() => lab.close());

  /** On a busy machine, a request may miss its quorum. */
  const request = (command, params) =>
    until(context, () =>
      lab.call(command, params).catch((error) => {
        if (!["timed_out", "refused", "unreachable"].includes(error.code)) throw error;
      }),
    );
  const urlOf = async (position) => `http://${(await lab.call("lab.state")).nodes[position].address}`;
  return { lab, request, urlOf, end };
}

/** Writes the keys, and adds a node, which takes some of them from node-1. `gone` lists what node-1 has dropped since. */
async function mirrorWhileGrowing(context, { lab, request, urlOf }) {
  const mirror = await subscribe(context, await urlOf(0), { module: "kv", table: "keys", after: 0 });
  const changes = () =>
    mirror.commits.flatMap((commit) => commit.changes).filter(({ key }) => keys.includes(key));
  for (const key of keys) await request("data.put", { node: "node-1", key, value: "v", w: 3 });
  await mirror.until(() => new Set(changes().map(({ key }) => key)).size === keys.length);
  await lab.call("node.add");
  await untilReady(context, await urlOf(3));
  return { until: mirror.until, gone: () => changes().filter(({ gone }) => gone) };
}

async function assertNothingGoes(context, flags) {
  const mirror = await mirrorWhileGrowing(context, await startLab(context, flags));
  // A cleanup begins about two seconds after the join. If it is slower, this test only shows less.
  await sleep(8_000);
  assert.deepEqual(
    mirror.gone().map(({ key }) => key),
    [],
  );
}

promise(
  { release: "0.6.0", page: "library.md", says: "A script can do everything that the window does" },
  async (context) => {
    const { lab, request, end } = await startLab(context, forScripts);
    const storing = new Set();
    lab.on("events", ({ events }) => {
      for (const { node, name, key } of events) if (key === "cart" && name === "stored") storing.add(node);
    });
    await request("data.put", { node: "node-1", key: "cart", value: "milk", w: 3 });
    await until(context, () => storing.size === 3);

    await lab.call("node.kill", { node: "node-3" });
    const { values } = await request("data.get", { node: "node-2", key: "cart" });
    assert.deepEqual([...new Set(values.map(({ value }) => value))], ["milk"]);
    await assert.rejects(lab.call("data.get", { node: "node-2", key: "cart", r: 3 }), LabError);
    await assert.rejects(lab.call("node.kill", { node: "node-9" }), { code: "unknown_node", definite: true });
    lab.close();
    assert.equal(await end(), 0);
  },
);

promise(
  { release: "0.6.0", page: "stability.md", says: "`lightcone lab --no-open` is the lab for scripts" },
  (context) => assertNothingGoes(context, forScripts),
);

// To a subscriber of 0.6.0, each row that is gone was deleted.
promise(
  {
    release: "0.6.0",
    page: "library.md",
    says: "Start a lab, and run this with Node",
    withdrawnIn: "0.8.0",
    skip: opensBrowser,
  },
  (context) => assertNothingGoes(context, forPeople),
);

promise(
  {
    release: "0.8.0",
    page: "http-api.md",
    says: 'A change that also has `"cleanup": true` is not a deletion',
    skip: opensBrowser,
  },
  async (context) => {
    const started = await startLab(context, forPeople);
    const mirror = await mirrorWhileGrowing(context, started);
    await mirror.until(() => mirror.gone().length > 0);
    for (const { key, cleanup } of mirror.gone()) {
      assert.equal(cleanup, true);
      const { values } = await started.request("data.get", { node: "node-1", key });
      assert.equal(values[0].value, "v");
    }
  },
);

promise(
  {
    release: "0.10.1",
    page: "clusters.md",
    says: "With N = 3 and three zones, each zone has one, so quorums survive the loss of a zone",
  },
  async (context) => {
    const { lab, request } = await startLab(context, [...forScripts, "--nodes=4", "--zones=a,b,c"]);
    for (const key of keys) await request("data.put", { node: "node-2", key, value: "v", w: 3 });
    // Without zones, many keys would have two of their replicas on these two nodes.
    await lab.call("zone.kill", { zone: "a" });
    for (const key of keys) {
      const { values } = await request("data.get", { node: "node-2", key, r: 2 });
      assert.equal(values[0].value, "v");
    }
  },
);

promise(
  {
    release: "0.10.1",
    page: "overload.md",
    says: "Further ones get 503 `busy`",
  },
  async (context) => {
    const { lab, request, urlOf } = await startLab(context, forScripts);
    await request("data.put", { node: "node-1", key: "cart", value: "milk" });
    const cart = new URL("/api/v1/data/cart", await urlOf(0));
    const readTogether = () =>
      Promise.all(
        keys.map(async () => {
          const response = await fetch(cart, { headers: { Connection: "close" } });
          return { status: response.status, ...(await response.json()) };
        }),
      );
    const rejected = async () => (await readTogether()).filter(({ error }) => error?.code === "busy");

    assert.deepEqual(await rejected(), []);
    await lab.call("capacity.set", { capacity: { rate: 1, queue: 2 } });
    const [{ status, error }] = await rejected();
    assert.deepEqual([status, error.definite], [503, true]);
  },
);
