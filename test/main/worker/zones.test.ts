/** Zones on real processes: the status, and the refusals of nodes and releases that do not fit. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { inProcess } from "../../command/in-process.ts";
import { eventually, freePort, patient, TestCluster } from "./cluster.ts";
import { releaseWithPurgeHistory, unpackRelease } from "./old/release.ts";

it("a cluster with zones lists them, and refuses what does not fit", async () => {
  const cluster = new TestCluster();
  onTestFinished(() => cluster.end());
  const entry = unpackRelease(cluster.root, releaseWithPurgeHistory);
  const flags = [patient, "--n=2"];
  const first = await cluster.start("node-1", { flags: [...flags, "--zone=eu-a"] });
  const joining = [...flags, `--seed-node=${first.address}`];
  const second = await cluster.start("node-2", { flags: [...joining, "--zone=eu-b"] });
  await cluster.allAlive([first, second]);
  await second.untilReady();

  const status = (...more: string[]) =>
    inProcess(["cluster", "status", "--wait=1m", `--url=${first.address}`, ...more]);
  expect(status().stdout).toContain(
    "Zone eu-a has node-1.\nZone eu-b has node-2.\nZone eu-a has up to 1 of a key's 2 replicas, so its loss would leave too few for R = 2 and W = 2.",
  );
  expect(JSON.parse(status("--json").stdout)).toMatchObject({
    zones: { "eu-a": ["node-1"], "eu-b": ["node-2"] },
    members: [{ zone: "eu-a" }, { zone: "eu-b" }],
  });

  for (const [id, settings] of [
    ["plain", {}],
    ["old", { entry }],
  ] as const) {
    const stranger = await cluster.start(id, { flags: joining, ...settings });
    await eventually(`${id} to be refused`, () =>
      stranger.said.includes(`node-1 runs with --zone, and ${id} without it or on a release that lacks it`),
    );
    await stranger.signal("SIGKILL");
  }
  expect(Object.keys(await first.beliefs())).toEqual(["node-1", "node-2"]);

  await second.signal("SIGKILL");
  const old = cluster.spawn("node-2", await freePort(), { flags, entry }, second.dataDir);
  await expect(old.ready()).rejects.toThrow("has format 6");

  // The archive has no `restore`, but its node reads a file of `snapshots/` with the same code.
  const [backup, copy] = [join(cluster.root, "backup"), join(cluster.root, "copy")];
  expect(inProcess(["snapshot", second.dataDir, "--out", backup])).toMatchObject({ status: 0 });
  cpSync(backup, join(copy, "snapshots", "000000000001.snapshot"));
  const onFiles = [...flags, "--log=file", "--snapshots=file"];
  const reader = cluster.spawn("node-2", await freePort(), { flags: onFiles, entry }, copy);
  await expect(reader.ready()).rejects.toThrow("has format 2 and this Lightcone reads up to 1");

  for (const dataDir of [second.dataDir, `${second.dataDir}-empty`]) {
    const moved = cluster.spawn("node-2", second.port, { flags: [...joining, "--zone=eu-c"] }, dataDir);
    expect((await moved.exit).code).toBe(2);
    expect(moved.said).toContain("node-2 is a member in zone eu-b, but was started with --zone=eu-c.");
  }
});
