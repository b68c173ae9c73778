/** The guard of a decommission, and the status of a cluster that has become too small. */
import { expect, it, onTestFinished } from "vitest";
import { eventually, patient, TestCluster, type TestNode } from "../../../worker/cluster.ts";
import { inProcess } from "../../../../command/in-process.ts";

const path = "/api/v1/decommission";

const lightcone = ({ address }: TestNode, ...args: string[]) =>
  inProcess(["cluster", ...args, `--url=${address}`]);

async function start(count: number, ...flags: string[]) {
  const cluster = new TestCluster();
  onTestFinished(() => cluster.end());
  return cluster.startMany(count, { flags: ["--on-terminate=stay", patient, ...flags] });
}

it("lets only as many simultaneous decommissions begin as the replication factor allows", async () => {
  const nodes = await start(5, "--shutdown-delay=0");
  await nodes[0]!.put("k", "v");
  const answers = await Promise.all(nodes.map((node) => node.request("POST", path)));
  expect(answers.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([200, 200, 409, 409, 409]);
  for (const node of nodes.filter((_, index) => answers[index]!.status === 200)) {
    // The node closes its port for a moment at the end of its leave.
    await eventually(
      "the end of the decommission",
      async () => (await node.request("GET", path)).body["status"] === "decommissioned",
    );
    expect(lightcone(node, "decommission").status).toBe(0);
  }
  const staying = nodes.find((_, index) => answers[index]!.status === 409)!;
  expect(lightcone(staying, "status", "--wait=1m").stdout).toMatch(/yes +0 %\nThe cluster is healthy\.\n$/);
  expect((await staying.get("k")).body["value"]).toBe("v");
});

it("does not count a node in its shutdown delay, nor one that has crashed there", async () => {
  const [one, two] = (await start(3, "--n=2", "--shutdown-delay=1h")) as [TestNode, TestNode];
  const twice = await Promise.all([two.request("POST", path), two.request("POST", path)]);
  expect(twice.map(({ status }) => status)).toEqual([200, 200]);
  expect(await one.request("POST", path)).toMatchObject({
    status: 409,
    body: {
      error: { message: expect.stringMatching(/1 node would serve.* node-2 is about to leave or stop/) },
    },
  });
  await two.signal("SIGKILL");
  expect(await one.request("POST", path)).toMatchObject({
    status: 409,
    body: { error: { message: expect.stringContaining("node-2 does not respond.") } },
  });
  expect((await one.request("GET", "/readyz")).body["reasons"] ?? []).not.toContain(
    "This node is being decommissioned.",
  );
});

it("names missing replicas, and is not healthy below a quorum", async () => {
  const [one, two, three] = (await start(3, "--shutdown-delay=0")) as [TestNode, TestNode, TestNode];
  expect(lightcone(three, "decommission", "--force").status).toBe(0);
  expect(lightcone(one, "status", "--wait=1m")).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("Each key has only 2 of its 3 replicas: add 1 node."),
  });
  expect(lightcone(two, "decommission", "--force").status).toBe(0);
  expect((await one.put("k", "v")).status).toBe(503);
  expect(lightcone(one, "status")).toMatchObject({
    status: 1,
    stdout: expect.stringContaining("The ring has 1 node, too few for R = 2 and W = 2"),
  });
});

it("names a voter that has left", async () => {
  const nodes = await start(3, "--shutdown-delay=0");
  const [one, , three] = nodes as [TestNode, TestNode, TestNode];
  await eventually(
    "a strong write",
    async () =>
      (await one.request("PUT", "/api/v1/data/k?consistency=strong", { value: "v" })).status === 200,
  );
  await eventually("three voters", () =>
    lightcone(one, "status").stdout.includes("node-2 and node-3 can vote"),
  );
  expect(lightcone(three, "decommission", "--force").status).toBe(0);
  const { stdout } = lightcone(one, "status", "--wait=1m");
  expect(stdout).toContain("in which node-1 and node-2 can vote.");
  expect(stdout).toContain("node-3 has left, but still counts among the 3 voters of Raft group 0");
});
