/** Labs join real nodes that were started by hand, and listen to them. */
import { afterEach, expect, it } from "vitest";
import { WebSocket } from "ws";
import packageJson from "../../../../package.json" with { type: "json" };
import { asKey, asNodeId } from "../../../../shared/ids.ts";
import { labKindOf } from "../../../../shared/kinds/labs.ts";
import { labLane, type TraceEvent } from "../../../../shared/events/event.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { modelAt } from "../../../../shared/trace/state/model.ts";
import { isPresent, isRestated } from "../../../../shared/trace/state/present.ts";
import { dottedVersionsAt } from "../../../../shared/kinds/store/trace/replicas/key-history.ts";
import { ledgerOf } from "../../../../shared/kinds/store/trace/replicas/ledger.ts";
import { placementIn } from "../../../../shared/kinds/store/trace/divergence/placement.ts";
import { eventually, freePort, patient, TestCluster, type TestNode } from "../cluster.ts";
import { closeLabs, cutTo, relayTo, TestLab } from "./test-lab.ts";
import { sharedSetup } from "../../../shared-setup.ts";

let cluster: TestCluster;
let nodes: TestNode[];
let one: TestNode;

const setup = sharedSetup(
  async () => {
    cluster = new TestCluster();
    // A lab that joins during an election finds no leader.
    const steadyLeader = '--replication={"raft": {"electionTimeout": "3s"}}';
    nodes = await cluster.startMany(3, { flags: [patient, steadyLeader] });
    one = nodes[0]!;
  },
  () => cluster.end(),
);
afterEach(closeLabs);

/** A session with only what the nodes said of their present state, so that no later event can mend it. */
function historyOf(labs: readonly TestLab[], names: readonly string[]): EventLog {
  const detail = { name: "", nodes: names, ...labKindOf(labs[0]!.connection.settings).recorded };
  const first = {
    node: labLane,
    life: 1,
    seq: 1,
    at: 0,
    type: "local",
    op: "lab",
    name: "cluster",
    clock: null,
    detail,
  };
  const events = labs
    .flatMap((lab) => lab.events)
    .filter((event) => isPresent(event) || isRestated(event))
    .sort((a, b) => a.at - b.at);
  const eventLog = new EventLog();
  eventLog.append([first as TraceEvent, ...events].map((event, index) => ({ ...event, id: index + 1 })));
  return eventLog;
}

it("tells a late lab its present state, from which the views are right", async () => {
  await setup.fresh();
  await eventually(
    "a strong write",
    async () => (await one.put("s", "1", undefined, "?consistency=strong")).status === 200,
  );
  for (const node of nodes) {
    await eventually(`${node.id} to have the entry`, async () => {
      const { groups } = (await node.request("GET", "/api/v1/raft")).body as { groups: { keys: number }[] };
      return groups[0]!.keys === 1;
    });
  }
  await one.put("plain", "1", undefined, "?w=3");
  for (const node of nodes.slice(0, 2)) await node.put("both", node.id, {}, "?w=3");
  const labs = await Promise.all(nodes.map(async ({ address }) => (await TestLab.join(address)).tell()));
  for (const lab of labs) {
    expect(lab.all("gap")).toEqual([{ kind: "gap", from: 1, to: lab.events[0]!.seq - 1, events: null }]);
    expect(lab.events[0]!.name).toBe("present");
  }
  expect(labs[0]!.events[0]!.detail!["heldValues"]).toContainEqual(["plain", expect.any(String), "1"]);
  const ids = nodes.map(({ id }) => asNodeId(id));
  const eventLog = historyOf(labs, ids);
  const model = modelAt(eventLog, null);
  for (const id of ids) expect([...model.beliefs.get(id)!.keys()]).toEqual(ids);
  expect([...model.keys.keys()].toSorted()).toEqual(["both", "plain", "s"]);
  expect(placementIn(model)!.nodes).toEqual(ids);
  expect(model.conflicts.get(asKey("both"))!.holders.toSorted()).toEqual(ids);
  const held = ledgerOf(eventLog).heldBy(asKey("plain"), ids, Infinity);
  expect(held).toEqual(ids.map(() => expect.stringMatching(/^node-\d:\d+$/)));
  expect(ledgerOf(eventLog).heldBy(asKey("never written"), ids, Infinity)).toEqual(["", "", ""]);
  expect(dottedVersionsAt(eventLog, asKey("both"), null).newest).toHaveLength(2);
  expect(model.raft.members.map(({ node }) => node).toSorted()).toEqual(ids);
  const leader = model.raft.members.findLast(({ role }) => role === "leader")!;
  expect(leader.newest.map(({ text }) => text)).toContain("put s = 1");
  expect(leader.matches.length).toBeGreaterThan(0);
});

it("says who it is, and its clock is found", async () => {
  const { connection } = await TestLab.join(one.address);
  expect(connection.hello).toMatchObject({
    node: "node-1",
    address: one.address,
    cluster: "lightcone",
    version: packageJson.version,
    nodeKind: "store",
    features: expect.arrayContaining(["ring", "raft"]),
    members: nodes.slice(1).map(({ id, address }) => ({ node: id, address })),
    rights: ["read", "write", "operate"],
  });
  expect(connection.settings).toMatchObject({
    preset: "lab",
    quorum: { n: 3, r: 2, w: 2 },
    virtualNodes: 150,
  });
  // Both processes read one wall clock at their starts.
  expect(Math.abs(connection.clockOffset.ms)).toBeLessThan(connection.clockOffset.errorMs + 1_000);
});

it("gives both ends of a message, with stamps, and how the client asked", async () => {
  const labs = await Promise.all(nodes.map(async ({ address }) => (await TestLab.join(address)).tell()));
  await one.put("traced", "1", undefined, "?w=3");
  await Promise.all(labs.map((lab) => lab.tell()));
  const events = labs.flatMap((lab) => lab.events).filter(({ key }) => key === "traced");
  expect(events[0]).toMatchObject({ name: "request", detail: { value: "1", options: { w: 3 } } });
  expect(events.filter(({ name }) => name === "stored")).toHaveLength(3);
  expect(events.filter(({ name }) => name === "reply")).not.toEqual([]);
  const receives = events.filter(({ type }) => type === "receive");
  expect(receives.length).toBeGreaterThanOrEqual(4);
  for (const receive of receives) {
    const send = events.find(({ type, message }) => type === "send" && message === receive.message)!;
    expect(receive.clock![send.node]).toBeGreaterThanOrEqual(send.clock![send.node]!);
  }
});

it("lets a lab whose connection broke go on without a gap", async () => {
  const node = nodes[2]!;
  const relay = await relayTo(node.port);
  const before = await (await TestLab.join(relay.address)).tell();
  relay.breakAll();
  expect((await before.closed).reason).toBe("broken");
  await node.put("meanwhile", "1");
  const after = await (await TestLab.join(node.address, before.seq)).tell();
  expect(after.all("gap")).toEqual([]);
  expect(after.events.filter(({ key }) => key === "meanwhile").map(({ name }) => name)).toContain("request");
});

it("refuses faults without --allow-faults, and ignores the healing of none", async () => {
  const lab = await TestLab.join(one.address);
  const message = "node-1 allows no faults: start it with --allow-faults.";
  expect(lab.connection.standing.faultsRefusal).toBe(message);
  await lab.tell(
    { kind: "links", links: {} },
    { kind: "thaw" },
    labKindOf(lab.connection.settings).timers!.real,
  );
  expect(lab.all("refused")).toEqual([]);
  await lab.tell(cutTo("node-2"), { kind: "freeze" });
  expect(lab.all("refused")).toEqual([1, 2].map(() => ({ kind: "refused", message })));
  expect((await one.put("still", "1", undefined, "?w=3")).status).toBe(200);
});

it.each([
  ["{", "a message that is not JSON"],
  ["null", "a message without a kind"],
  [
    '{"kind":"links","links":{"node-2":{"loss":7}}}',
    'a message "links" whose field links.node-2.blocked is not valid',
  ],
  ['{"kind":"listen","after":9e15}', "the seq of an event that has not happened"],
])("closes the connection of a lab that sends %s", async (text, what) => {
  const socket = new WebSocket(`ws://${one.address}/lab?protocol=1`);
  const received: unknown[] = [];
  socket.on("message", (data: Buffer) => received.push(JSON.parse(data.toString())));
  // What a joined lab may not ask for is as unknown as the messages of a later version.
  socket.on("open", () => ['{"kind":"stop","leave":false}', text].forEach((each) => socket.send(each)));
  await new Promise((done) => socket.on("close", done));
  expect(received.at(-1)).toMatchObject({
    message: `node-1 closed the connection, because the lab sent ${what}.`,
  });
  expect((await one.request("GET", "/livez")).status).toBe(200);
});

it("refuses another protocol", async () => {
  const socket = new WebSocket(`ws://${one.address}/lab?protocol=2`);
  const error = await new Promise((done) => socket.on("error", done));
  expect(String(error)).toContain("409");
});

it("traces nothing after a lab has left, says so with a gap, and sends its last event", async () => {
  const port = await freePort();
  const node = await cluster
    .spawn("A", port, { kind: "register", flags: [`--peer=A=127.0.0.1:${port}`] })
    .ready();
  const before = await (await TestLab.join(node.address)).tell();
  expect(labKindOf(before.connection.settings).state.kind).toBe("register");
  before.connection.close();
  const after = await eventually("the node to notice", async () => {
    await node.put("x", "1");
    const lab = await (await TestLab.join(node.address, before.seq)).tell();
    lab.connection.close();
    return lab.all("gap").length > 0 && lab;
  });
  expect(after.all("gap")).toMatchObject([{ from: before.seq + 1, events: null }]);
  expect(after.events[0]).toMatchObject({ name: "present", detail: { held: [["x", expect.any(String)]] } });

  const last = await (await TestLab.join(node.address)).tell();
  await node.signal("SIGTERM");
  expect(await last.closed).toEqual({ reason: "ended", message: "A has stopped." });
  expect(last.events.at(-1)!.name).toBe("stop");
});

it("cannot be joined with --no-trace", async () => {
  const silent = await cluster.start("silent", { flags: ["--no-trace"] });
  await expect(TestLab.join(silent.address)).rejects.toMatchObject({
    code: "refused",
    message: expect.stringContaining("silent runs with --no-trace"),
  });
});
