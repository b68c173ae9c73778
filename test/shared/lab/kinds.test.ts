/** Kinds of node in a lab: how they are listed and chosen, and what is refused for them. */
import { beforeAll, describe, expect, it } from "vitest";
import type { CommandName, CommandParams } from "../../../shared/contract/contract.ts";
import { DrivenLab } from "../simulation/lab/driven-lab.ts";

it("kind.list has the store first, and describes the settings of the others", async () => {
  const { kinds } = await new DrivenLab().call("kind.list", {});
  expect(kinds[0]).toMatchObject({ name: "store", settings: [] });
  expect(kinds.find(({ name }) => name === "register")!.settings).toContainEqual({
    name: "writeBack",
    about: expect.stringContaining("linearizable") as string,
    default: true,
  });
});

it.each<[Partial<CommandParams<"cluster.new">>, string | RegExp]>([
  [{ kind: "zab" }, 'There is no kind of node "zab": the kinds are store, register, '],
  [{ kind: "register", n: 3 }, '"n" is a setting of the store: leave it out for a register.'],
  [{ kind: "register", replication: { hints: false } }, '"hints" is a setting of the store'],
  [{ kind: "register", settings: { writeBak: false } }, /"writeBak".*writeBack/],
  [{ kind: "register", settings: { requestTimeout: 0 } }, /requestTimeout.*at least 1/],
  [{ kind: "program", settings: { command: ["x"], workload: "echo" } }, "This lab cannot start programs"],
  [{ kind: "etcd" }, "This lab cannot start real servers"],
  [{ settings: { writeBack: false } }, 'The store takes no "settings"'],
  [{ replication: { readRepair: "often" } }, /readRepair.*off, background or blocking/],
])("cluster.new refuses %j", async (params, sentence) => {
  await expect(new DrivenLab().call("cluster.new", { nodes: 3, ...params })).rejects.toThrow(sentence);
});

describe("a simulated cluster of registers", () => {
  const lab = new DrivenLab("slow");
  const node = "node-1";
  beforeAll(() => lab.call("cluster.new", { nodes: 3, kind: "register", settings: { writeBack: false } }));

  it("names its kind in the state and in the recording", () => {
    const kind = {
      kind: "register",
      features: expect.arrayContaining(["keys"]) as unknown,
      settings: { writeBack: false },
    };
    expect(lab.state().cluster).toMatchObject(kind);
    expect(lab.recorded()[0]!.detail).toMatchObject(kind);
  });

  it("answers data commands and its own requests while a node is down", async () => {
    await lab.call("node.kill", { node: "node-3" });
    await lab.call("data.put", { node, key: "x", value: "1" });
    expect((await lab.call("data.get", { node: "node-2", key: "x" })).values).toEqual([
      { value: "1", dot: "" },
    ]);
    expect(await lab.call("node.call", { node, request: { kind: "state", key: "x" } })).toEqual({
      result: { counter: 1, writer: node, value: "1" },
    });
  });

  it.each<[CommandName, object, string | RegExp]>([
    ["node.add", {}, "node.add is not possible: a register has no membership protocol."],
    ["raft.leader", {}, "raft.leader is not possible: a register has no Raft groups."],
    ["merkle.compare", { from: node, to: "node-2" }, "a register has no hash ring."],
    ["data.get", { node, key: "x", r: 1 }, 'The option "r" is not possible: a register has no hash ring.'],
    ["data.delete", { node, key: "x", context: { [node]: 1 } }, "a register has no versions with dots."],
    ["data.get", { node, key: "x".repeat(2_000) }, "A key has 1 to"],
    ["node.call", { node, request: { kind: "data", op: "get", key: "x" } }, /"kind".*state/],
  ])("refuses %s (%#)", async (command, params, sentence) => {
    await expect(lab.call(command, params)).rejects.toThrow(sentence);
  });
});

it("the store refuses node.call with a sentence", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 1 });
  await expect(lab.call("node.call", { node: "node-1", request: { kind: "state" } })).rejects.toMatchObject({
    code: "bad_input",
    message: expect.stringContaining("store") as string,
  });
});
