/** A client of a node's HTTP API, and the backup of its data. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { lightcone, newFolder, startNode, writeOrders } from "./lightcone.mjs";
import { promise } from "./promise.mjs";

promise(
  { page: "http-api.md", says: "With a context, a write replaces the versions of that context" },
  async (context) => {
    const { ask, call } = await startNode(context);
    const colours = async () => {
      const { values, conflict } = await call("GET", "data/colour");
      return { values: values.toSorted((a, b) => a.localeCompare(b)), conflict };
    };
    assert.equal((await ask("GET", "data/colour")).status, 404);
    await call("PUT", "data/colour", { value: "red" });
    const read = await call("GET", "data/colour");
    await call("PUT", "data/colour", { value: "blue", context: {} });
    assert.deepEqual(await colours(), { values: ["blue", "red"], conflict: true });
    await call("PUT", "data/colour", { value: "green", context: read.context });
    assert.deepEqual(await colours(), { values: ["blue", "green"], conflict: true });
    await call("PUT", "data/colour", { value: "purple" });
    assert.deepEqual(await colours(), { values: ["purple"], conflict: false });
    await call("DELETE", "data/colour");
    assert.equal((await ask("GET", "data/colour")).status, 404);
  },
);

promise(
  { page: "http-api.md", says: 'returns `"repeated": true` and is not applied again' },
  async (context) => {
    const before = await startNode(context);
    await writeOrders(before, 1, 40);
    await before.end("SIGKILL");

    const { call } = await startNode(context, before.folder);
    for (const number of [1, 35, 40]) {
      const answer = await call(
        "PUT",
        "data/cart",
        { value: `v${number}` },
        { "Idempotency-Key": `order-${number}` },
      );
      assert.equal(answer.repeated, true);
    }
    assert.deepEqual((await call("GET", "data/cart")).values, ["v40"]);
  },
);

promise(
  { page: "http-api.md", says: "is applied only when the key has that `value` or `version`" },
  async (context) => {
    const { ask, call } = await startNode(context);
    const lock = "data/lock?consistency=strong";
    const { version } = await call("PUT", lock, { value: "ann", if: { version: 0 } });
    for (const condition of [{ version: 0 }, { value: "bob" }]) {
      const { status, body } = await ask("PUT", lock, { value: "bob", if: condition });
      assert.deepEqual([status, body.error.code, body.error.definite], [412, "compare_failed", true]);
    }
    assert.ok((await call("PUT", lock, { value: "bob", if: { version } })).version > version);
    assert.equal((await call("GET", lock)).value, "bob");
    assert.equal((await ask("GET", "data/lock?consistency=eventual")).status, 404);
  },
);

promise(
  { page: "recovery.md", says: "With another `--node-id`, `restore` copies the data but not the identity" },
  async (context) => {
    const original = await startNode(context);
    await original.call("PUT", "data/cart", { value: "milk" });
    assert.equal(await original.end(), 0);

    const [backup, folder] = [join(newFolder(), "a.snapshot"), newFolder()];
    for (const words of [
      ["snapshot", original.folder, "--out", backup],
      ["restore", backup, folder, "--node-id=b"],
    ]) {
      const { code, stderr } = await lightcone(...words);
      assert.equal(code, 0, stderr);
    }
    const { call } = await startNode(context, folder, "b");
    assert.deepEqual((await call("GET", "data/cart")).values, ["milk"]);
    await call("PUT", "data/cart", { value: "tea" });
    assert.deepEqual((await call("GET", "data/cart")).values, ["tea"]);
  },
);
