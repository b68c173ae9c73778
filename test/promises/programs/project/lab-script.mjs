/** A script that steers a lab, and mirrors the keys of one node while the cluster grows. It also reads runs and experiments. */
import assert from "node:assert/strict";
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect, LabError } from "lightcone";
import { lightcone, newFolder, start, subscribe, until, untilReady } from "./lightcone.mjs";
import { promise } from "./promise.mjs";

const keys = Array.from({ length: 20 }, (_, number) => `k${number}`);

const forScripts = ["--no-open"];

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

promise({ page: "library.md", says: "A script can do everything that the window does" }, async (context) => {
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
});

promise(
  { page: "stability.md", says: "`lightcone lab --no-open` is the lab for scripts" },
  async (context) => {
    const { lab } = await startLab(context, forScripts);
    const { pace, load } = await lab.call("lab.state");
    assert.equal(pace, "real");
    assert.equal(load.running, false);
  },
);

promise(
  {
    page: "http-api.md",
    says: 'A change that also has `"cleanup": true` is not a deletion',
  },
  async (context) => {
    const started = await startLab(context, forScripts);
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

promise({ page: "overload.md", says: "Further ones get 503 `busy`" }, async (context) => {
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
});

promise(
  {
    page: "lab-commands.md",
    says: "ends all faults, waits for the cluster to settle, reads every key, and judges the recorded requests",
  },
  async (context) => {
    const { lab, request } = await startLab(context, forScripts);
    await request("data.put", { node: "node-1", key: "cart", value: "milk", w: 3 });
    await lab.call("node.pause", { node: "node-3" });
    assert.deepEqual(await lab.call("faults.end", {}), { hadFaults: true, failures: [] });
    assert.deepEqual(await lab.call("faults.end", {}), { hadFaults: false, failures: [] });

    await lab.call("partition.make", { kind: "halves" });
    const recorded = [];
    lab.on("events", ({ events }) => recorded.push(...events.filter(({ name }) => name === "checked")));
    const { result } = await lab.call("check.run", {});
    assert.equal(result.verdict, "holds", JSON.stringify(result));
    const writes = result.findings.find(({ about }) => about === "writes");
    assert.deepEqual([writes.examined > 0, writes.found], [true, 0]);
    assert.deepEqual((await until(context, () => recorded[0])).detail.result, result);
    assert.equal((await lab.call("faults.end", {})).hadFaults, false);

    const session = (await lab.call("lab.state")).session.id;
    const slide = { id: "first", caption: "No write was lost.", view: "none", at: recorded[0].at };
    await lab.call("annotations.change", { session, deck: { title: "A check", put: [slide] } });
    assert.deepEqual((await lab.call("annotations.get", { session })).deck, {
      title: "A check",
      slides: [slide],
    });
  },
);

/** C is cut off during a short load. Before that, one write needs the slow link from A to B. */
function writeScenario(folder) {
  const file = join(folder, "incident.yaml");
  writeFileSync(
    file,
    `name: incident
cluster: { nodes: [A, B, C] }
load: { rate: 10, for: 2s }
steps:
  - { at: 0ms, do: { link: { from: A, to: B, latency: { min: 200ms, max: 200ms } } } }
  - { at: 100ms, do: { put: { node: A, key: cart, value: milk, w: 3 } } }
  - { at: 700ms, do: { isolate: C } }
  - { at: 1500ms, do: { heal: all } }
expect:
  - operations: { outcome: ok, at-least: 1 }
`,
  );
  return file;
}

async function printedBy(...words) {
  const { code, stdout, stderr } = await lightcone(...words, "--json");
  assert.equal(code, 0, stdout + stderr);
  return stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
}

promise({ page: "experiments.md", says: "saves each column as a scenario" }, async () => {
  const folder = newFolder();
  const columns = join(folder, "columns");
  const [experiment] = await printedBy(
    "compare",
    writeScenario(folder),
    "--with=client=driver",
    "--seeds=1",
    `--save=${columns}`,
  );
  assert.deepEqual(readdirSync(columns).sort(), ["1-r-2-w-2-3.yaml", "2-retry-loop.yaml"]);
  const [{ whole, phases }] = experiment.columns[1].runs;
  assert.ok(whole.attempts >= whole.requests);
  assert.ok(phases.some(({ faults }) => faults.length === 2));
});

promise({ page: "causes.md", says: "`--json` has them as `time`" }, async () => {
  const folder = newFolder();
  const run = join(folder, "run");
  const [{ phases }] = await printedBy("simulate", writeScenario(folder), `--out=${run}`);
  assert.ok(phases.some(({ faults }) => faults.length === 2));
  const events = await printedBy("events", run, "--key=cart");
  const [{ time }] = await printedBy("why", run, String(events.find(({ name }) => name === "request").id));
  const [slowest] = time.attempts[0].parts.toSorted((a, b) => b.ms - a.ms);
  assert.deepEqual(
    [slowest.kind, slowest.node, slowest.peer, Math.round(slowest.ms)],
    ["link", "A", "B", 200],
  );
});
