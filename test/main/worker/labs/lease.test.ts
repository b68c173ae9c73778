/** Faults of a joined lab on real nodes: who may make them, and how they end. */
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { restingLink } from "../../../../shared/contract/state.ts";
import { labKindOf } from "../../../../shared/kinds/labs.ts";
import type { Stamp } from "../../../../shared/kinds/store/broadcast/types.ts";
import { tokenOf, writeTokens } from "../access/tokens.ts";
import { eventually, patient, TestCluster, type TestNode } from "../cluster.ts";
import { closeLabs, cutTo, relayTo, TestLab } from "./test-lab.ts";
import { sharedSetup } from "../../../shared-setup.ts";

let cluster: TestCluster;
let one: TestNode;
let two: TestNode;

const setup = sharedSetup(
  async () => {
    cluster = new TestCluster();
    const flags = [
      patient,
      "--allow-faults",
      "--n=2",
      "--r=1",
      "--w=2",
      '--disk-fault={"kind":"slow","ms":1}',
    ];
    [one, two] = (await cluster.startMany(2, { flags })) as [TestNode, TestNode];
  },
  () => cluster.end(),
);
afterEach(closeLabs);

const joinWhenFree = async (address: string) => {
  const lab = await TestLab.join(address);
  await eventually("the lease to be free", () => lab.connection.standing.faultsRefusal === null);
  return lab;
};

it("says at its start that it allows faults", () => {
  expect(one.said).toContain("This node allows faults (--allow-faults): every client can");
});

it("gives its faults to one lab at a time", async () => {
  const [first, second] = [await joinWhenFree(one.address), await joinWhenFree(one.address)];
  await first.tell(cutTo("node-2"));
  await second.tell({ kind: "links", links: {} }, { kind: "wall", offset: 1_000, driftPpm: 0 });
  const message = "Another lab has faults on node-1: end them in the lab at 127.0.0.1, or close that lab.";
  expect(second.connection.standing.faultsRefusal).toBe(message);
  expect(second.all("refused")).toEqual([{ kind: "refused", message }]);
  expect((await one.request("GET", "/metrics")).body["text"]).toMatch(/^lightcone_lab_faults 1$/m);
  const { seq } = second;
  await eventually("a blocked message", () =>
    second.events.some((event) => event.seq > seq && event.detail?.["reason"] === "blocked"),
  );
  await first.tell({ kind: "links", links: { "node-2": restingLink } });
  await eventually("the lease to be free", () => second.connection.standing.faultsRefusal === null);
});

it("lets held and delayed messages leave when the lab has gone", async () => {
  const lab = await joinWhenFree(one.address);
  await lab.tell(
    { kind: "links", links: { "node-2": { ...restingLink, latency: { kind: "constant", ms: 60_000 } } } },
    { kind: "rules", rules: [{ id: 1, rule: { do: "hold", key: "held", times: 9 }, seen: {} }] },
  );
  const puts = ["held", "delayed"].map((key) => one.put(key, "1"));
  await eventually("both messages", () =>
    ["held", "delayed"].every((key) =>
      lab.events.some((event) => event.type === "send" && event.key === key),
    ),
  );
  expect(lab.all("seen")[0]).toEqual({ kind: "seen", seen: { 1: 1 } });
  lab.connection.close();
  expect((await Promise.all(puts)).map(({ status }) => status)).toEqual([200, 200]);
  await eventually("the notice", () =>
    one.said.includes(
      "The faults from the lab at 127.0.0.1 have ended, because the lab has left: faulty links and message rules.",
    ),
  );
});

it("stays alive while it is paused, and goes on when the connection breaks", async () => {
  const relay = await relayTo(one.port);
  const lab = await joinWhenFree(relay.address);
  await lab.pause();
  let isAnswered = false;
  const put = one.put("paused", "1").finally(() => (isAnswered = true));
  const beats = lab.all("links").length;
  await eventually("a beat", () => lab.all("links").length > beats);
  expect((await one.request("GET", "/livez")).status).toBe(200);
  expect(isAnswered).toBe(false);
  relay.breakAll();
  expect((await put).status).toBe(200);
});

it("takes only faults of the disk that it can end, and ends only those of the lab", async () => {
  const faults = async () => JSON.stringify((await one.request("GET", "/api/v1/storage")).body);
  const lab = await joinWhenFree(one.address);
  const fatal = [{ kind: "full" }, { kind: "power-cut" }, { kind: "slow", ms: 60_000 }] as const;
  await lab.tell(...fatal.map((fault) => ({ kind: "disk", fault }) as const), {
    kind: "disk",
    fault: { kind: "slow", ms: 2 },
  });
  expect(lab.all("refused")).toHaveLength(3);
  expect(await faults()).toContain("takes 2 ms longer");
  lab.connection.close();
  await eventually("the fault of --disk-fault alone", async () =>
    (await faults()).includes("takes 1 ms longer"),
  );
});

it("sets a wrong wall clock right when the lab has gone", async () => {
  const hoursAhead = async () => {
    const { body } = await one.request("POST", "/api/v1/act", { kind: "local", text: "now" });
    return Math.round(Math.abs((body["stamp"] as Stamp).wall - Date.now()) / 3_600_000);
  };
  const lab = await joinWhenFree(one.address);
  await lab.tell({ kind: "wall", offset: 3_600_000, driftPpm: 0 });
  expect(await hoursAhead()).toBe(1);
  lab.connection.close();
  await eventually("the notice", () => one.said.includes("the lab has left: a wrong wall clock."));
  expect(await hoursAhead()).toBe(0);
});

it("takes 16 labs, and another when one has left", async () => {
  const { address } = await cluster.start("crowded");
  const labs = await Promise.all(Array.from({ length: 16 }, () => TestLab.join(address)));
  await expect(TestLab.join(address)).rejects.toThrow("16 labs have joined this node");
  labs[0]!.connection.close();
  await eventually("a free place", () => TestLab.join(address).then(Boolean, () => false));
});

it("needs the right operate, and ends the faults when the token loses it or is removed", async () => {
  const file = join(cluster.root, "tokens");
  const flag = writeTokens(file, { reader: "read", operator: "operate", other: "operate" });
  const node = await cluster.start("guarded", { flags: ["--allow-faults", flag] });
  await expect(TestLab.join(node.address)).rejects.toThrow("needs a token");
  const reading = await (
    await TestLab.join(node.address, 0, { token: tokenOf("reader") })
  ).tell({ kind: "freeze" });
  expect(reading.all("refused")).toMatchObject([
    { message: "Faults on guarded need a token with the right operate." },
  ]);

  const lab = await TestLab.join(node.address, 0, { token: tokenOf("operator") });
  await lab.pause();
  writeTokens(file, { operator: "read", other: "operate" });
  await lab.tell();
  expect(lab.all("lease-ended")).toMatchObject([
    { message: expect.stringContaining("lost the right operate") },
  ]);
  expect(lab.connection.standing.rights).toEqual(["read"]);

  const next = await TestLab.join(node.address, 0, { token: tokenOf("other") });
  await next.pause();
  writeTokens(file, { operator: "read" });
  await Promise.all([next.closed, lab.tell()]);
  await eventually("the notice", () =>
    node.said.includes("(token other) have ended, because the lab's token was removed: a pause."),
  );
  expect(node.stderr + JSON.stringify(lab.received)).not.toContain("token-of-");
});

it("ends the faults when it is asked to end, so that its leave gets through", async () => {
  setup.spoil();
  const lab = await joinWhenFree(two.address);
  await lab.tell(cutTo("node-1"), labKindOf(lab.connection.settings).timers!.slow);
  expect((await two.leave()).code).toBe(0);
  expect((await lab.closed).reason).toBe("ended");
  expect(two.said).toContain("because the node is ending: faulty links and slow timers.");
});
