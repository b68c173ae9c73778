/** The pictures of seven nodes whose first leader is killed, and whose second one is cut off. */
import { expect, test } from "vitest";
import { hiddenLaneOf, sceneOf, spanOf } from "../../../../renderer/timeline/story/scene.ts";
import { drawnTimes } from "../../../../renderer/timeline/story/shown-story.ts";
import { drawFrom } from "../../../../shared/draw.ts";
import { isSameStory } from "../../../../shared/pictures/story/story.ts";
import { detailOf } from "../../../../shared/events/typed.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { storyOfKeys } from "../../pictures/story/draw-story.ts";
import { historyOf, picturesOf } from "../picture.ts";
import { faults, User } from "../session.ts";

const lab = new DrivenLab("slow", 1);
await lab.call("cluster.new", { nodes: 7, preset: "lab" });
const user = new User(lab, drawFrom(1));
const lastWin = () => lab.recorded().findLast((event) => detailOf(event, "raft-role").role === "leader")!;
const storyNow = () => storyOfKeys(historyOf({ events: lab.recorded() }), ["lock"], { isThorough: true });
async function write(node: string, value: string): Promise<void> {
  void user.send("data.put", { node, key: "lock", value, consistency: "strong" });
  await lab.pass(30_000);
}

await write("node-1", "alice");
const [first, calm] = [lastWin(), storyNow()];
await lab.pass(3_000);
const stillCalm = storyNow();
void faults.kill(user, first.node);
await lab.pass(30_000);
const second = lastWin();
void faults.isolate(user, second.node);
await write(second.node, "bob");
const pictures = picturesOf({ seed: 1, events: lab.recorded() });
const failover = pictures.find(({ row }) => row.events.includes(second.id))!;
const election = failover.story;

test("the old leader leads up to its kill", () => {
  const kill = election.faults.find(({ kind }) => kind === "down")!;
  expect(election.roles.find(({ node }) => node === first.node)).toMatchObject({
    isLeader: true,
    to: kill.from,
  });
});

test("the title's times run from the kill to the win", () => {
  const kill = lab.recorded().find(({ name }) => name === "kill")!;
  expect(drawnTimes({ story: election, span: spanOf(failover) })).toEqual([kill.at, second.at]);
});

test("a pre-vote has a label", () => expect(election.marks.map(({ label }) => label)).toContain("pre-vote"));

test("a leader's strip ends at the mark where it steps down", () => {
  const { marks, roles } = storyNow();
  const { to } = roles.find(({ node, isLeader }) => node === second.node && isLeader)!;
  expect(marks.filter(({ label }) => label === "steps down")).toMatchObject([{ node: second.node, x: to }]);
});

test("heartbeats leave a story the same, and the end of a strip does not", () => {
  expect(isSameStory(calm, stillCalm)).toBe(true);
  expect(isSameStory(calm, { ...calm, roles: calm.roles.map((role) => ({ ...role, to: 99 })) })).toBe(false);
});

test("the window scrolls to a request's lane only if that is out of sight", () => {
  const { given, row } = pictures.findLast((each) => each.row.subject.request !== null)!;
  const laneAt = (height: number) =>
    hiddenLaneOf(sceneOf({ ...given, size: { ...given.size, height } }), row.subject.request);
  expect(laneAt(200)).toBeGreaterThan(180);
  expect(laneAt(900)).toBeUndefined();
});
