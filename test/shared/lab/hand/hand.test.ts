/** Delivery by hand in the simulated lab. */
import { expect, it } from "vitest";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { codeBlocks, guideText } from "../../../docs/guides/guide.ts";
import { sweep } from "../../../sweep.ts";
import { demonstrations } from "./demonstrations.ts";
import { improvise } from "./generated.ts";
import { handContract } from "./hand-contract.ts";
import { Instructor } from "./instructor.ts";
import { simulatedLab } from "./simulated.ts";

handContract(simulatedLab);

it.each(Object.keys(demonstrations))("shows %s, and saves a scenario that repeats it", async (name) => {
  const by = new Instructor(simulatedLab());
  await demonstrations[name]!(by);
  const { text, notes } = await by.save();
  expect(notes, text).toEqual([]);
});

it("saves what the nodes hold once all is delivered and they agree", async () => {
  const by = new Instructor(simulatedLab());
  await by.begin();
  await by.put(1, "milk", { w: 1 });
  await by.put(3, "eggs", { w: 1 });
  expect((await by.save()).text).not.toContain("state:");
  await by.deliverAll();
  const { text, notes } = await by.save();
  expect([text.match(/state:.*\[milk, eggs\]/g)?.length, notes], text).toEqual([3, []]);
  await by.put(1, "tea");
  await by.choose("drop", "copy 1>3");
  await by.deliverAll();
  expect((await by.save()).text).not.toContain("state:");
});

it("keeps a heartbeat behind a waiting entry, so that the follower campaigns", async () => {
  const by = new Instructor(simulatedLab());
  await by.begin();
  await by.finish(await by.put(1, "bread", { consistency: "strong" }));
  const leader = Number((await by.lab.call("raft.leader", {})).leader!.node.slice(5));
  const [follower, other] = [1, 2, 3].filter((each) => each !== leader);
  await by.put(leader, "milk", { consistency: "strong" });
  await by.deliver(`entry ${leader}>${follower}`, `stored ${follower}>${leader}`);
  const { length } = await by.events();
  await by.pass();
  const heard = (await by.events())
    .slice(length)
    .filter(({ type, name }) => type === "receive" && name === "HEARTBEAT");
  expect(new Set(heard.map(({ node }) => node))).toEqual(new Set([`node-${follower}`]));
  expect(await by.waiting()).toContain(`pre-vote? ${other}>${leader}`);
});

it("lets the wall clocks run on, so that the later write wins", async () => {
  for (const [first, second] of [
    [1, 2],
    [2, 1],
  ] as const) {
    const by = new Instructor(simulatedLab());
    await by.begin({ replication: { conflicts: { "": "last-write-wins" } } });
    await by.put(first, "earlier");
    await by.lab.talk();
    await by.finish(await by.put(second, "later"));
    expect((await by.finish(await by.get(3))).outcome).toEqual(["later"]);
  }
});

it("stops the time at the end of a request, also in a run that keeps no events of requests", async () => {
  const by = new Instructor(simulatedLab());
  await by.begin();
  await by.get(1);
  await by.pass(1_000);
  const later = await by.get(2);
  await by.pass();
  await by.deliverAll();
  expect([later.outcome, (await by.save()).notes]).toEqual([[], []]);
});

it("plays the manual's scenario", () => {
  const { text } = codeBlocks(guideText("by-hand.md")).find(({ language }) => language === "yaml")!;
  const { verdict } = simulate({
    scenario: parseScenario(text, "x"),
    seed: 1,
    version: "test",
    buggify: false,
  });
  expect(verdict.verdict).toBe("holds");
});

it("is not offered for an algorithm", async () => {
  const lab = simulatedLab();
  await lab.call("cluster.new", { kind: "paxos" });
  expect(lab.state()).not.toHaveProperty("byHand");
  await expect(lab.call("hand.set", { on: true })).rejects.toThrow("needs a store or a register");
});

it.each(["eventual", "strong", "register"] as const)(
  "saves generated sessions with %s keys so that each outcome repeats",
  async (keys) => {
    for (let seed = 1; seed <= sweep(12, 1); seed++) {
      // Only the register has no random timers.
      const { text, notes } = await (
        await improvise(simulatedLab(seed), seed, keys, keys === "register")
      ).save();
      expect(notes, text).toEqual([]);
    }
  },
);

it.each([
  ["{ do: { deliver-all: {} } }", 'add the step "hold: all" before it'],
  ["{ do: { hold: all } }", 'add the step "release: all"'],
  ["{ do: [{ hold: all }, { get: { node: A, key: k } }, { release: all }] }", '"background: true"'],
])("refuses the step %s", (step, advice) => {
  expect(() => parseScenario(`{ name: x, cluster: { nodes: [A, B, C] }, steps: [${step}] }`, "x")).toThrow(
    advice,
  );
});
