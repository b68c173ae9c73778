/** The pictures of a kill and a restart, in the window and in the export. */
import { expect, test } from "vitest";
import { episodesIn } from "../../../../shared/explain/episodes/episodes.ts";
import { episodeSource } from "../../../../shared/pictures/part/episode.ts";
import { storyOfPart } from "../../../../shared/pictures/part/story.ts";
import { shownRow } from "../../../../shared/pictures/story/scope.ts";
import type { Story } from "../../../../shared/pictures/story/types.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { historyOf, pictureOfRow } from "../picture.ts";

const lab = new DrivenLab("slow", 1);
await lab.call("cluster.new", { nodes: 3, preset: "lab" });
const node = "node-2";

/** Of the latest row with this title, in the session as it is now. */
function pictured(title: string) {
  const eventLog = historyOf({ events: [...lab.recorded()] });
  const row = outlineOf(eventLog).rows.findLast((each) => each.title === title)!;
  const { story, row: shown } = pictureOfRow(eventLog, shownRow(eventLog, row));
  const episodes = episodesIn({ eventLog, causality: new Causality(eventLog) }, []);
  const source = episodeSource(episodes.inquiry, episodes.withIds([row.id])[0]!);
  return { story, subject: shown.subject, exported: storyOfPart(source, { eventsMax: 120 }).story };
}

async function restartAfter(meanwhile: () => Promise<unknown>) {
  await lab.call("node.kill", { node });
  await lab.pass(20_000);
  await meanwhile();
  await lab.call("node.restart", { node });
  const early = pictured(`${node} restarted`);
  await lab.pass(30_000);
  return { early, kill: pictured(`${node} killed`), ...pictured(`${node} restarted`) };
}

const put = (key: string, value: string, consistency?: "strong") =>
  lab.call("data.put", { node: "node-1", key, value, ...(consistency && { consistency }) });
const beliefsIn = ({ marks }: Story) =>
  marks.flatMap(({ lead, label }) => (lead.name === "member" ? label : []));
const noteIn = ({ marks }: Story) => marks.findLast(({ kind }) => kind === "start")!.note;
const lastHeld = ({ bands, key }: Story) =>
  bands
    .findLast((band) => band.node === node && band.to === null && (band.values[0]!.keyName ?? key) === key)
    ?.values.map(({ text }) => text);

const empty = await restartAfter(() => Promise.resolve());
await put("tea", "green");
const unchanged = await restartAfter(() => Promise.resolve());
const missed = await restartAfter(async () => {
  await put("cart", "milk");
  await lab.call("data.get", { node: "node-1", key: "tea" });
});
await put("lock", "alice", "strong");
const strong = await restartAfter(() => put("lock", "bob", "strong"));
const wiped = await restartAfter(() => lab.call("node.wipe", { node }));

const beliefs = ["suspected", "declared dead", "alive again"].map((words) => `${node} ${words}`);

test("peers that agree have one mark for each belief, also without a key", () => {
  expect(empty.story.key).toBeNull();
  for (const { story } of [empty, missed, strong]) expect(beliefsIn(story)).toEqual(beliefs);
});

test("a kill keeps the key of the latest request", () => {
  expect(unchanged.kill.story.key).toBe("tea");
  expect(beliefsIn(unchanged.kill.story)).toEqual(beliefs.slice(0, 2));
});

test("a restart follows the key that its node missed, up to the delivery", () => {
  const { early, story, exported } = missed;
  expect([early.story.key, lastHeld(early.story)]).toEqual(["cart", undefined]);
  for (const each of [story, exported]) {
    expect([each.key, lastHeld(each), beliefsIn(each)]).toEqual(["cart", ["milk"], beliefs]);
    expect(each.arrows.map(({ label }) => label)).toContain("hinted handoff");
    expect(noteIn(each)).toBe("loaded 1 key\nvector clock restored");
  }
  // The export has the user's other key too, which was read meanwhile.
  expect([story, exported].map(({ bars }) => bars.map(({ text }) => text))).toEqual([
    ["write milk: ok"],
    ["write cart = milk: ok", "read tea: green"],
  ]);
});

test("a node that missed nothing shows a key that it restored", () => {
  expect([unchanged.story.key, lastHeld(unchanged.story)]).toEqual(["tea", ["green"]]);
});

test("a strong key catches up by Raft", () => {
  expect(strong.subject).toMatchObject({ key: "lock", isStrong: true });
  expect([lastHeld(strong.story), lastHeld(strong.exported)]).toEqual([["bob"], ["bob"]]);
});

test("a wiped node gets a key back", () => {
  expect(noteIn(wiped.story)).toBe("disk wiped\nnode's clock starts again at 1");
  expect(lastHeld(wiped.story)).toHaveLength(1);
});
