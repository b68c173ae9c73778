import { afterEach, describe, expect, it, onTestFinished } from "vitest";
import { type Action, actionsFor, type Lab, type Target } from "../../../renderer/actions/actions.ts";
import { kinds } from "../../../renderer/base/kind-views.ts";
import { nodeMenu } from "../../../renderer/actions/node-menu.ts";
import { faultCommands } from "../../../renderer/actions/fault-commands.ts";
import { registerCommands, runCommand } from "../../../renderer/base/commands.ts";
import { type LabStore, labStore } from "../../../renderer/base/store.ts";
import { useToasts } from "../../../renderer/base/toasts.ts";
import { commandSchemas } from "../../../shared/contract/contract.ts";
import { nodeStatuses } from "../../../shared/contract/state.ts";
import { sessionOf, stateOf } from "../fake-lab.ts";
import { DrivenLab } from "../../shared/simulation/lab/driven-lab.ts";

const lab = stateOf(3, sessionOf("live"));
const withStatus = (status: (typeof nodeStatuses)[number]) => ({
  ...lab,
  nodes: lab.nodes.map((node) => ({ ...node, status })),
});
const cutFrom = (from: string): Lab => ({
  ...lab,
  links: lab.links.map((link) =>
    link.from === from ? { ...link, settings: { ...link.settings, blocked: true } } : link,
  ),
});
const node1 = { kind: "node", node: "node-1" } as const;
const link = { kind: "link", from: "node-1", to: "node-3" } as const;
const possible = (target: Target, state: Lab) =>
  actionsFor(target, state).filter((each) => each.problem === null);
const labels = (target: Target, state: Lab) =>
  possible(target, state)
    .filter(({ group }) => group !== null)
    .map(({ label }) => label);
const calls = (target: Target, state: Lab, id: string) =>
  actionsFor(target, state).find((action) => action.id === id)!.calls;
const block = (pairs: readonly (readonly [string, string])[], blocked: boolean) => [
  {
    command: "links.set",
    params: { links: pairs.map(([from, to]) => ({ from, to })), settings: { blocked } },
  },
];

const first = labStore.getInitialState();
afterEach(() => {
  labStore.setState(first, true);
  useToasts.setState({ toasts: [] });
});

/** Presses the key that the list of commands gives to an action; returns what the lab was told. */
async function press(keys: string, state: Partial<LabStore>): Promise<unknown[]> {
  const told: unknown[] = [];
  const run = (command: string, params: unknown) => {
    told.push({ command, params });
    return Promise.resolve({});
  };
  labStore.setState({ ...state, run: run as LabStore["run"] });
  await faultCommands.find((command) => command.keys?.includes(keys))!.run(labStore.getState());
  return told;
}

const said = () => useToasts.getState().toasts.at(-1)?.text;

describe("the keys", () => {
  it("K kills a node that hangs while it stops, as its menu does", async () => {
    const state = { lab: withStatus("stopping"), selection: node1 };
    expect(await press("K", state)).toEqual([{ command: "node.kill", params: { node: "node-1" } }]);
    expect(nodeMenu("node-1")).toContainEqual(
      expect.objectContaining({ label: "Kill (SIGKILL)", keys: "K" }),
    );
  });

  it("H heals the whole network, whatever is selected", async () => {
    for (const selection of [null, node1, link])
      expect(await press("H", { lab: { ...lab, ...cutFrom("node-2") }, selection })).toEqual([
        { command: "partition.heal", params: {} },
      ]);
  });

  it("say what to select first, and why something cannot be done", async () => {
    expect(await press("K", { lab })).toEqual([]);
    expect(said()).toMatch(/^Select a node first/);
    expect(await press("X", { lab })).toEqual([]);
    expect(said()).toMatch(/^Select a node or a link first/);
    expect(await press("K", { lab: withStatus("killed"), selection: node1 })).toEqual([]);
    expect(said()).toMatch(/not running/);
    expect(await press("H", { lab })).toEqual([]);
    expect(said()).toBe("No link is blocked, slow or lossy.");
  });
});

describe("what can be done to a node", () => {
  it("depends on how it is", () => {
    expect(labels(node1, withStatus("running"))).toContain("Pause");
    const wipe = actionsFor(node1, withStatus("running")).find(({ id }) => id === "node.wipe")!;
    expect(wipe.calls.map(({ command }) => command)).toEqual(["node.kill", "node.wipe"]);
    expect(wipe.ask?.text).toContain("node-1 is killed first.");
    expect(labels(node1, withStatus("paused"))).toContain("Resume");
    expect(labels(node1, withStatus("killed"))).toEqual([
      "Start",
      "Start without its clock…",
      "Isolate from all others",
      "Wipe its disk…",
      "Remove from the cluster…",
      "1 hour ahead",
      "1 minute ahead",
      "5 seconds ahead",
      "5 seconds behind",
      "1 minute behind",
      "1 hour behind",
      "Reset the clock",
    ]);
  });

  it("reconnecting it opens its links and leaves others cut", () => {
    expect(calls(node1, cutFrom("node-1"), "node.reconnect")).toEqual(
      block(
        [
          ["node-1", "node-2"],
          ["node-1", "node-3"],
        ],
        false,
      ),
    );
    expect(labels(node1, lab)).not.toContain("Reconnect to all others");
  });

  it("asks before what cannot be undone, and only then", () => {
    for (const { id, ask, group, label } of actionsFor(node1, lab))
      expect(ask !== undefined, label).toBe(group === "end" || id === "node.restart-without-clock");
  });

  it.each(nodeStatuses)("is always within the contract (%s)", (status) => {
    const all: readonly Action[] = [node1, link, { kind: "network" } as const].flatMap((target) =>
      actionsFor(target, withStatus(status)),
    );
    for (const action of all)
      for (const { command, params } of action.calls)
        expect(commandSchemas[command].safeParse(params).success, action.id).toBe(true);
  });
});

describe("what can be done to a link", () => {
  const bothWays = [
    ["node-1", "node-3"],
    ["node-3", "node-1"],
  ] as const;

  it("is to cut it while it is open, and to reconnect what is cut", () => {
    expect(labels(link, lab)).toEqual([
      "Block both ways",
      "Block only node-1 to node-3",
      "Block only node-3 to node-1",
    ]);
    expect(labels(link, cutFrom("node-3"))).toEqual([
      "Block both ways",
      "Reconnect",
      "Block only node-1 to node-3",
    ]);
    expect(calls(link, cutFrom("node-3"), "link.reconnect")).toEqual(block(bothWays, false));
    expect(calls(link, lab, "fault.cut")).toEqual(block(bothWays, true));
  });

  it("ends impairments without healing a cut", () => {
    for (const call of calls(link, lab, "link.rest"))
      expect(call.params).not.toHaveProperty("settings.blocked");
  });
});

describe("healing", () => {
  const network = { kind: "network" } as const;
  const lossy: Lab = {
    ...lab,
    links: lab.links.map((each) => ({ ...each, settings: { ...each.settings, loss: 0.5 } })),
  };
  const healAll = { command: "partition.heal", params: { all: true } };

  it("the network ends latency and loss too", () => {
    expect(calls(network, lossy, "fault.heal")).toEqual([healAll]);
  });
});

describe("in a joined cluster", () => {
  const [noKill, noFaults] = ["The lab did not start this node.", "node-1 does not allow faults."];
  const joined = {
    ...lab,
    joined: { addresses: ["a:1"], refusals: { "node.kill": noKill } },
    nodes: lab.nodes.map((node) =>
      node.id === "node-1" ? { ...node, refusals: { "node.pause": noFaults, "links.set": noFaults } } : node,
    ),
  };
  const problemOf = (target: Target, id: string) =>
    actionsFor(target, joined).find((action) => action.id === id)!.problem;

  it("an action has the lab's sentence for the nodes that it acts on", () => {
    expect(problemOf(node1, "node.pause")).toBe(noFaults);
    expect(problemOf({ kind: "node", node: "node-2" }, "node.pause")).toBeNull();
    expect(problemOf(link, "link.cut.node-1.node-3")).toBe(noFaults);
    expect(problemOf(link, "link.cut.node-3.node-1")).toBeNull();
  });

  it("a refused action stays in the menu, with its reason", () => {
    labStore.setState({ lab: joined });
    expect(nodeMenu("node-1")).toContainEqual(expect.objectContaining({ keys: "K", problem: noKill }));
  });

  it("a key says why at once, without asking for a node or calling the lab", () => {
    const unregister = registerCommands(faultCommands);
    labStore.setState({ lab: joined, run: () => Promise.reject(new Error("The lab was called.")) });
    runCommand("node.kill");
    unregister();
    expect(useToasts.getState().toasts.map(({ text }) => text)).toEqual([noKill]);
  });
});

const ofNode = (lab: Lab, id: string) =>
  actionsFor({ kind: "node", node: "node-2" }, lab).find((each) => each.id === id)!;

it("takes from the cluster's kind whether connections can be reset, and what a wipe does", () => {
  const streams = { heldAt: () => new Map(), hasDatagrams: () => false };
  kinds.push({ feature: "system", streams, wiping: "All is gone" });
  onTestFinished(() => void kinds.pop());
  const plain = withStatus("running");
  const servers = { ...plain, cluster: { features: ["system"] } } as unknown as Lab;
  expect(ofNode(plain, "fault.reset").problem).toMatch(/^Only real servers/);
  expect(ofNode(servers, "fault.reset").problem).toBeNull();
  expect(ofNode(servers, "node.wipe").ask?.text).toMatch(/^node-2 is killed first\. All is gone\. /);
});

it.each(["isolate", "halves", "bridge", "one-way", "majorities-ring"] as const)(
  "isolating a node adds to a partition of the kind %s",
  async (kind) => {
    const driven = new DrivenLab();
    await driven.call("cluster.new", { nodes: 5 });
    await driven.call("partition.make", { kind, node: "node-1" });
    for (const node of ["node-2", "node-5"]) {
      const before = driven.state();
      const { calls } = actionsFor({ kind: "node", node }, before).find(({ id }) => id === "fault.cut")!;
      for (const { command, params } of calls) await driven.call(command, params);
      expect(driven.state().links.map(({ settings }) => settings.blocked)).toEqual(
        before.links.map(({ from, to, settings }) => settings.blocked || from === node || to === node),
      );
      await driven.call("node.add", {});
    }
  },
);

it("says that a removed node is evicted unless it runs", () => {
  const [ofRunning, ofKilled] = [withStatus("running"), withStatus("killed")].map(
    (state) => actionsFor(node1, state).find(({ id }) => id === "node.remove")!.ask!.text,
  );
  expect(ofRunning).toMatch(/^node-1 leaves gracefully/);
  expect(ofKilled).toMatch(/^node-1 is not running .* so it is evicted\./);
});
