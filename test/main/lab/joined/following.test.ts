/** A joined lab follows members that come and go, over TLS and port forwards, and from the command line. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import { connect } from "../../../../main/client/main.ts";
import { now } from "../../../../main/time.ts";
import { TestAuthority } from "../../../certificates.ts";
import { cliEntry } from "../../../entries.ts";
import { eventually } from "../../../eventually.ts";
import { freePort, patient, TestCluster } from "../../worker/cluster.ts";
import { temporaryDir } from "../temporary.ts";
import { forward, Watcher } from "./watched.ts";

let cluster: TestCluster;
let lab: Watcher;
beforeEach(() => void ([cluster, lab] = [new TestCluster(), new Watcher()]));
afterEach(async () => {
  await lab.close();
  await cluster.end();
});

it("registers with TLS are joined through port forwards, and keep their order with a clock that drifts and steps", async () => {
  const authority = new TestAuthority(cluster.root);
  const { flags } = authority.issue("node");
  const ports = [await freePort(), await freePort()];
  const forwards = await Promise.all(ports.map(forward));
  onTestFinished(() => forwards.forEach(({ close }) => close()));
  const [a, b] = await Promise.all(
    ["a", "b"].map((id, index) =>
      cluster
        .spawn(id, ports[index]!, {
          kind: "register",
          flags: [
            ...flags,
            `--peer=${index === 0 ? "b" : "a"}=${forwards[1 - index]!.address}`,
            `--advertise=${forwards[index]!.address}`,
            "--request-timeout=600000",
          ],
          ...(index === 1 && { entry: join(import.meta.dirname, "wild-clock.ts") }),
        })
        .ready(),
    ),
  );
  const ca = authority.pem;
  const stranger = new TestAuthority(cluster.root, "other").pem;
  expect(await lab.refusal("cluster.join", { addresses: [a!.address], ca: stranger })).toMatch(
    /^The certificate of https:/,
  );
  expect(await lab.refusal("cluster.join", { addresses: [a!.address] })).toMatch(/uses TLS/);

  forwards[1]!.cut();
  await lab.call("cluster.join", { addresses: [a!.address], ca });
  await lab.until({ a: "running", b: "unreachable" });
  await eventually(() =>
    expect(lab.notices).toEqual([expect.stringMatching(/^The lab cannot reach b \(.*repeat --join/)]),
  );

  await lab.call("cluster.join", { addresses: [a!.address, b!.address], ca });
  await lab.until({ a: "running", b: "running" });
  forwards[1]!.mend();
  const until = now() + 1_200;
  for (let round = 0; round < 10 || now() < until; round++)
    await eventually(() =>
      lab.call("data.put", { node: round % 2 === 0 ? "a" : "b", key: "k", value: `${round}` }),
    );
  await lab.expectOrder(40);
  expect(lab.events.filter(({ at }) => at > now())).toEqual([]);
  expect((await lab.state()).joined?.refusals["raft.leader"]).toMatch(/a register has no/);
});

it("a node that joins gets a lane, one that stops ends slow motion, and one that leaves is removed", async () => {
  const flags = [patient, "--allow-faults", "--n=1", "--r=1", "--w=1"];
  const first = await cluster.start("node-1", {
    flags: [...flags, "--on-terminate=stay", "--shutdown-delay=0"],
  });
  await lab.call("cluster.join", { addresses: [first.address] });
  const later = { flags: [...flags, `--seed-node=${first.address}`] };
  const [second, third] = await Promise.all([cluster.start("node-2", later), cluster.start("node-3", later)]);
  await lab.until({ "node-1": "running", "node-2": "running", "node-3": "running" });
  await cluster.allAlive([first, second, third]);
  await third.leave();
  await lab.until({ "node-1": "running", "node-2": "running" });
  expect(lab.actsOn("node-3")).toEqual(["node-added", "connected", "gap", "disconnected", "node-removed"]);

  await lab.call("pace.set", { pace: "slow" });
  await first.signal("SIGTERM");
  await lab.until({ "node-1": "stopped", "node-2": "running" });
  expect([(await lab.state()).pace, lab.actsOn("node-1").slice(-2)]).toEqual([
    "real",
    ["lease-ended", "disconnected"],
  ]);
});

it("a node that is decommissioned is not said to have stopped", async () => {
  const flags = [patient, "--shutdown-delay=0", "--n=1", "--r=1", "--w=1"];
  const first = await cluster.start("node-1", { flags });
  const second = await cluster.start("node-2", { flags: [...flags, `--seed-node=${first.address}`] });
  await cluster.allAlive([first, second]);
  await second.untilReady();
  await lab.call("cluster.join", { addresses: [first.address] });
  await lab.until({ "node-1": "running", "node-2": "running" });
  await second.request("POST", "/api/v1/decommission");
  await lab.until({ "node-1": "running" });
  expect(lab.notices).toEqual(["node-2 is decommissioned."]);
});

it("lightcone lab --join watches without a load, and leaves the node running", async () => {
  const node = await cluster.start("node-1");
  const dataDir = temporaryDir();
  const child = spawn(process.execPath, [
    cliEntry,
    "lab",
    "--join",
    `localhost:${node.port}`,
    "--no-open",
    "--data-dir",
    dataDir,
  ]);
  onTestFinished(() => void child.kill("SIGKILL"));
  let printed = "";
  child.stdout.on("data", (text) => (printed += String(text)));
  await eventually(() => expect(printed).toMatch(/^The lab has joined 1 of 1 node[^]*http:/));
  const client = await connect({ dataDir });
  expect(await client.call("lab.state")).toMatchObject({
    load: { running: false },
    nodes: [{ id: "node-1", status: "running" }],
  });
  client.close();
  child.kill("SIGTERM");
  await once(child, "close");
  expect(await node.request("GET", "/api/v1/keys")).toMatchObject({ status: 200, body: { keys: [] } });
});
