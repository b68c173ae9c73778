/** Zones on real processes: the status, and the refusals of nodes that do not fit. */
import { expect, it, onTestFinished } from "vitest";
import { inProcess } from "../../command/in-process.ts";
import { eventually, patient, TestCluster } from "./cluster.ts";

it("a cluster with zones lists them, and refuses what does not fit", async () => {
  const cluster = new TestCluster();
  onTestFinished(() => cluster.end());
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

  const plain = await cluster.start("plain", { flags: joining });
  await eventually("the node without a zone to be refused", () =>
    plain.said.includes("node-1 runs with --zone, and plain without it"),
  );
  await plain.signal("SIGKILL");
  expect(Object.keys(await first.beliefs())).toEqual(["node-1", "node-2"]);

  await second.signal("SIGKILL");
  for (const dataDir of [second.dataDir, `${second.dataDir}-empty`]) {
    const moved = cluster.spawn("node-2", second.port, { flags: [...joining, "--zone=eu-c"] }, dataDir);
    expect((await moved.exit).code).toBe(2);
    expect(moved.said).toContain("node-2 is a member in zone eu-b, but was started with --zone=eu-c.");
  }
});
