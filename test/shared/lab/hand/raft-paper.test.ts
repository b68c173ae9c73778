/** Raft with manual elections in the simulated lab. */
import { expect, it } from "vitest";
import { describeStepDecision } from "../../../../shared/trace/decisions/choice.ts";
import { stepsOf } from "../../../../shared/trace/demonstration/steps.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { sweep } from "../../../sweep.ts";
import { Instructor } from "./instructor.ts";
import { logsIn, paperCluster, raftDemonstrations } from "./raft-demonstrations.ts";
import { simulatedLab } from "./simulated.ts";

/** Some of the titles of the steps, and of their main decisions. */
const told: Record<string, unknown[]> = {
  "figure 8 of the Raft paper, a to d": [
    "drop entry 3, node-1 to node-3",
    "deliver vote request, node-5 to node-3",
    "deliver vote, node-3 to node-5",
    "deliver log mismatch at entry 3, node-3 to node-1",
    "deliver ack of entry 3, node-3 to node-1",
    expect.stringMatching(/^node-. overwrites entry 3 \(v2\)/),
  ],
  "figure 8 of the Raft paper, with the ending e": [
    expect.stringMatching(
      /^node-1 commits entries 3 to 4: .* have entry 4, which is a majority; entry 3 is from term 1, so it commits only through an entry of the current term 3\.$/,
    ),
  ],
};

it.each(Object.keys(raftDemonstrations))("shows %s, and saves a scenario that repeats it", async (name) => {
  const by = new Instructor(simulatedLab());
  await raftDemonstrations[name]!(by);
  const { text, notes } = await by.save();
  expect(notes, text).toEqual([]);
  const eventLog = EventLog.of(await by.events());
  expect(
    stepsOf(outlineOf(eventLog)).flatMap((step) => [step.row.title, describeStepDecision(eventLog, step)]),
  ).toEqual(expect.arrayContaining(told[name] ?? []));
});

it("begins alike with every seed and pace", async () => {
  for (let seed = 1; seed <= sweep(20, 2); seed++) {
    const by = new Instructor(simulatedLab(seed, seed % 2 === 0 ? "real" : "slow"));
    await by.begin(paperCluster);
    expect([logsIn(await by.events()), await by.waiting()], `seed ${seed}`).toEqual([
      ["leader 1: 1", ...Array<string>(4).fill("follower 1: 1")],
      [],
    ]);
  }
});

it("changes no role while time passes, sends heartbeats, and says what a request needs", async () => {
  const by = new Instructor(simulatedLab(1, "real"));
  await by.begin(paperCluster);
  const before = await by.events();
  await by.pass(1_000);
  const heard = (await by.events()).slice(before.length).filter(({ name }) => name === "HEARTBEAT");
  expect(heard.filter(({ node }) => node === "node-2").length).toBeGreaterThan(10);
  await by.lab.call("partition.make", { kind: "isolate", node: "node-1" });
  await by.pass(3_000);
  expect(logsIn(await by.events())).toEqual(logsIn(before));
  await by.lab.call("hand.set", { on: false });
  const write = { node: "node-2", key: "x", value: "v1" };
  await expect(by.lab.call("data.put", write)).rejects.toThrow('choose "Start an election"');
  await by.lab.call("node.restart", { node: "node-2" });
  await expect(by.lab.call("data.put", write)).rejects.toThrow(/reaches no leader.*"Start an election"/);
  await by.lab.call("raft.campaign", { node: "node-3" });
  await by.lab.call("data.put", write);
});
