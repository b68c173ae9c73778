/** The commands of docs/containers.md, and the Compose file. */
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { eventually } from "../../eventually.ts";
import { Compose } from "../compose.ts";
import { isHealthy } from "../containers.ts";
import { readerInSandbox } from "../manual.ts";
import { run } from "../programs.ts";
import { labShowing } from "./joined-lab.ts";
import { itRunsItsBlocks } from "../../docs/runs-its-blocks.ts";

const reader = readerInSandbox("docs/containers.md");
const three = ["node-1", "node-2", "node-3"];

beforeAll(() => reader.follow("Secrets"));

it("Compose starts three nodes, and a lab that joins them and may cause faults once they are allowed", async () => {
  await reader.run(
    `sed 's/# LIGHTCONE_ALLOW_FAULTS/LIGHTCONE_ALLOW_FAULTS/' "$PACKAGE/compose.yaml" > compose.yaml`,
  );
  const compose = await Compose.up(reader.folder);
  const lab = await labShowing(three, () => compose.logOf("lab"));
  expect(await compose.isHealthy("lab")).toBe(true);
  await reader.follow("Send requests");
  expect((await fetch("http://127.0.0.1:8081/api/v1/data/greeting")).status).toBe(401);
  const greeting = { values: [{ value: "hello" }] };
  expect(await lab.call("data.get", { node: "node-2", key: "greeting" })).toMatchObject(greeting);
  await lab.call("node.pause", { node: "node-3" });

  // A lab that was killed leaves its address and its lock behind, with the process id that the next one has too.
  await compose.stop("lab", 0);
  expect(await compose.stop("node-2", 60)).toBe(0);
  await compose.start("node-2");
  const printed = compose.logOf("lab").length;
  await compose.start("lab");
  const next = await labShowing(three, () => compose.logOf("lab").slice(printed));
  expect(await next.call("data.get", { node: "node-3", key: "greeting" })).toMatchObject(greeting);
  expect(await compose.stop("lab", 10)).toBe(0);
});

it("the image runs a node, which is not root", async () => {
  await reader.follow("A node");
  onTestFinished(async () => void (await run("podman", ["rm", "--force", "node-1"])));
  await eventually(async () => expect(await isHealthy("node-1")).toBe(true));
  expect(await run("podman", ["exec", "node-1", "id", "-u"])).toBe("1000\n");
});

it("the health check fails while a node waits for its cluster", async () => {
  await reader.run(`docker run -d --name waiting -e LIGHTCONE_SECRET="$(cat secrets/secret)" lightcone \\
    node --node-id a --port 9000 --advertise localhost:9000 --existing-cluster --seed-node localhost:9001`);
  onTestFinished(async () => void (await run("podman", ["rm", "--force", "waiting"])));
  await eventually(() => fetch("http://127.0.0.1:9000/livez"));
  expect(await isHealthy("waiting")).toBe(false);
  expect(await run("podman", ["inspect", "--format={{.State.Health.Log}}", "waiting"])).toContain(
    "not_ready",
  );
});

it("the image runs a lab with nodes of its own", async () => {
  const terminal = reader.begin("A lab");
  onTestFinished(() => terminal.interrupt());
  const lab = await labShowing([...three, "node-4", "node-5"], () => terminal.printed());
  // The image's variables are not for these nodes, so one that is stopped leaves.
  await lab.call("node.stop", { node: "node-5" });
});

it("the image runs a hunt", async () => {
  await reader.follow("A hunt");
  expect(reader.read("hunt/ledger.jsonl")).not.toBe("");
});

itRunsItsBlocks();
