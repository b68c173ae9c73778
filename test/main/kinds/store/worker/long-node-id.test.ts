/** The names that are made of a node id of 63 characters fit everywhere: in contexts, sessions, Raft and files. */
import { rmSync } from "node:fs";
import { afterAll, expect, it } from "vitest";
import { eventually, patient, TestCluster, type TestNode } from "../../../worker/cluster.ts";

const cluster = new TestCluster();
afterAll(() => cluster.end());

it("nodes with the longest ids replace a disk, and take back the contexts and sessions that they gave", async () => {
  const flags = [patient, "--clock-store=file"];
  const first = await cluster.start("a".repeat(63), { flags });
  const joining = { flags: [patient, `--seed-node=${first.address}`, "--existing-cluster"] };
  const [second, lost] = (await Promise.all(
    ["b", "c"].map((letter) => cluster.start(letter.repeat(63), joining)),
  )) as [TestNode, TestNode];
  await cluster.allAlive([first, second, lost]);
  expect((await lost.put("k", "old", {}, "?w=all")).status).toBe(200);
  expect((await lost.put("lock", "ann", undefined, "?consistency=strong")).status).toBe(200);

  await lost.signal("SIGKILL");
  rmSync(lost.dataDir, { recursive: true });
  const refilled = await cluster.restart(lost, joining);
  await cluster.allAlive([first, second, refilled]);
  await eventually("the node to be refilled", async () => (await refilled.get("k", "?r=all")).status === 200);
  expect((await refilled.put("k", "new", {}, "?w=all")).status).toBe(200);

  const read = await first.get("k", "?consistency=causal");
  const context = read.body["context"] as Record<string, number>;
  expect((read.body["values"] as string[]).toSorted()).toEqual(["new", "old"]);
  expect(Object.keys(context).map(({ length }) => length)).toContain(72);
  expect((await second.put("k", "by its body", context)).status).toBe(200);
  for (const header of ["X-Lightcone-Context", "X-Lightcone-Session"]) {
    const sent = { [header]: read.headers.get(header)! };
    const { status, body } = await second.request(
      "PUT",
      "/api/v1/data/k?consistency=causal&w=all",
      { value: header },
      sent,
    );
    expect(status, JSON.stringify(body)).toBe(200);
  }

  // Once from a snapshot with the longer name, and once from the log after it.
  expect((await refilled.request("POST", "/api/v1/snapshot")).status).toBe(200);
  expect((await refilled.put("other", "kept")).status).toBe(200);
  await refilled.signal("SIGKILL");
  const again = await cluster.restart(refilled, joining);
  for (const key of ["k", "other"]) {
    expect(JSON.stringify((await again.request("GET", `/api/v1/keys/${key}`)).body)).toContain(
      `${again.id}._`,
    );
  }
  await cluster.allAlive([first, second, again]);
  expect((await again.get("lock", "?consistency=strong")).body["values"]).toEqual(["ann"]);
});
