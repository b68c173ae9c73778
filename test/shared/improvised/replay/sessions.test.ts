/** Improvised sessions, saved as scenarios and played again. */
import { expect, it } from "vitest";
import { drawFrom } from "../../../../shared/draw.ts";
import { HandEvents } from "../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../shared/formats/saved-scenario/saved-scenario.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { recorded } from "../../trace/events.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { improvise, User } from "../session.ts";
import { storedSession } from "../stored.ts";
import { sweepOver } from "../../../sweep.ts";
import { replay } from "./compare.ts";

const save = (lab: DrivenLab, withLoad = false) =>
  savedScenario(new HandEvents(withLoad).add(lab.recorded()), { name: "mine" });
const same = { differences: [], holds: true };

async function newUser(): Promise<User> {
  const lab = new DrivenLab("slow");
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  return new User(lab, drawFrom(1));
}

it.each(sweepOver([1, 3, 4, 5, 6, 7, 8, 9]))(
  "the scenario of session %i gets the same answers",
  async (seed) => {
    const { lab, actions } = await improvise(seed);
    expect(replay(actions, save(lab))).toEqual(same);
  },
);

it.each([1, 2])(
  "a scenario keeps a kill before a wipe, and waits for a needed context: %i",
  async (number) => {
    const { lab, actions } = await storedSession(`early-end-${number}`);
    expect(replay(actions, save(lab))).toEqual(same);
  },
);

it("a copy that a node has cleaned up is not expected at the end", async () => {
  const { lab } = await storedSession("cleaned-up-replica");
  expect(save(lab).notes.join()).not.toContain("at the end");
});

it("a kill stays in the middle of its write, and the comparison notices when it does not", async () => {
  const user = await newUser();
  const { lab, actions } = user;
  void user.send("data.put", { node: "node-1", key: "cart", value: "milk" });
  await lab.pass(200);
  await lab.call("node.kill", { node: "node-1" });
  await lab.pass(2_000);
  const { text, notes } = save(lab);
  expect(notes).toEqual([]);
  expect(replay(actions, { text, notes })).toEqual(same);
  const fast = replay(actions, { text: text.replace("slow-network", "real"), notes });
  expect(fast).toMatchObject({ differences: [{ isSilent: true }], holds: false });
  // The copies of a real node would have been lost with it.
  const lost = text.replace("slow-network", "slow").replaceAll("[milk]", "[]");
  expect(replay(actions, { text: lost, notes })).toEqual(same);
});

it("the load is offered, and fails as often as it did", async () => {
  const { lab } = await newUser();
  await lab.call("load.set", { running: true, opsPerSecond: 4 });
  await lab.pass(3_100);
  expect(() => save(lab)).toThrow("--load includes it");
  for (const node of ["node-1", "node-2"]) await lab.call("node.kill", { node });
  await lab.pass(3_000);
  await lab.call("load.set", { running: false });
  await lab.pass(12_000);
  const { ok, failed } = lab.state().load;
  const saved = save(lab, true);
  expect(saved.notes).toEqual([]);
  const scenario = parseScenario(saved.text, "mine.yaml");
  const { record } = simulate({ scenario, seed: 1, version: "test", buggify: false });
  const again = record.calls.filter(({ outcome }) => outcome === "ok").length;
  expect([again, record.calls.length - again]).toEqual([ok, failed]);
  expect(
    outlineOf(recorded(record.events).eventLog).rows.filter(({ kind }) => kind === "load"),
  ).toMatchObject([{ title: `Load: ${ok + failed} requests`, failed }]);
  expect(replay([], saved)).toEqual(same);
});
