/** An answer that overtakes its question, and the choice of keys around it. */
import { expect, it } from "vitest";
import { episodesIn } from "../../../../shared/explain/episodes/episodes.ts";
import { asKey } from "../../../../shared/ids.ts";
import { episodeSource } from "../../../../shared/pictures/part/episode.ts";
import { storyOfPart } from "../../../../shared/pictures/part/story.ts";
import { followedKeys, type KeyChoice } from "../../../../shared/pictures/story/followed.ts";
import { bandText } from "../../../../shared/pictures/story/lanes.ts";
import type { Story } from "../../../../shared/pictures/story/types.ts";
import { usedKeys } from "../../../../shared/trace/clients/latest-request.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { sceneWith } from "../labels/seat.ts";
import { historyOf, pictureOfRow } from "../picture.ts";

/** With `kind`, the register. */
async function labOf(kind?: string): Promise<DrivenLab> {
  const lab = new DrivenLab("real", 1);
  await lab.call("cluster.new", { nodes: 3, ...(kind === undefined ? { preset: "lab" } : { kind }) });
  return lab;
}

const lab = await labOf();
await lab.call("hand.set", { on: true });
async function deliver(key: string, to: string): Promise<void> {
  const { waiting } = lab.state().byHand!;
  const { id } = waiting.find((each) => each.key === key && each.to === to && each.message === "REPLICATE")!;
  await lab.call("hand.deliver", { id });
}
await lab.call("data.put", { node: "node-1", key: "question", value: "lunch?", w: 1 });
await deliver("question", "node-2");
await lab.call("data.get", { node: "node-2", key: "question", r: 1 });
await lab.call("data.put", { node: "node-2", key: "answer", value: "yes", w: 1 });
await deliver("answer", "node-3");
for (const key of ["answer", "question"]) await lab.call("data.get", { node: "node-3", key, r: 1 });
await lab.pass(100);

const logOf = (driven: DrivenLab) => historyOf({ events: [...driven.recorded()] });
function latestStory(driven: DrivenLab): Story {
  const eventLog = logOf(driven);
  const row = outlineOf(eventLog).rows.findLast(({ kind }) => kind === "request")!;
  return pictureOfRow(eventLog, { ...row, subject: { ...row.subject, span: null } }, "recent").story;
}
const heldIn = ({ bands }: Story): string[] =>
  bands
    .flatMap(({ node, to, values }) => (to === null ? `${node} ${values.map(bandText).join()}` : []))
    .sort();
const held = [
  "node-1 question: lunch?",
  "node-2 answer: yes",
  "node-2 question: lunch?",
  "node-3 answer: yes",
];

it("draws both keys, each in its own colour, and all of it in a small window", () => {
  const story = latestStory(lab);
  expect(heldIn(story)).toEqual(held);
  expect(story.bars.map(({ text }) => text)).toEqual([
    "write question = lunch?: ok",
    "read question: lunch?",
    "write answer = yes: ok",
    "read answer: yes",
    "read question: nothing",
  ]);
  const [question, answer] = story.arrows.map(({ value }) => value!);
  expect([question!.text, answer!.text]).toEqual(["lunch?", "yes"]);
  expect(question!.tone).not.toBe(answer!.tone);
  expect(story.bars.map(({ value }) => value)).toEqual([question, question, answer, answer, null]);
  expect(story.marks.at(-1)!.diagramClock).toEqual({ "node-1": 1, "node-2": 3, "node-3": 3 });
  const { beyond } = sceneWith(story, { size: { width: 985, height: 275, em: 13 } });
  expect(beyond).toEqual({ earlier: null, later: null });
});

it("exports the stale read with the answer, unless there is no room for it", () => {
  const eventLog = logOf(lab);
  const { all, inquiry } = episodesIn({ eventLog, causality: new Causality(eventLog) }, []);
  const episode = all.find(({ example }) => example.kind === "stale read")!;
  const [whole, short] = [120, 12].map((most) =>
    storyOfPart(episodeSource(inquiry, episode, most), { eventsMax: most }),
  );
  expect(heldIn(whole!.story)).toEqual(held);
  expect(whole!.leftOut).toContain("The diagram follows the keys question and answer.");
  expect(short!.story.keys).toBeUndefined();
});

it.each([undefined, "register"])(
  "follows the user's keys, and a key of the load alone (%s)",
  async (kind) => {
    const other = await labOf(kind);
    for (const key of ["a", "b", "c", "d", "e", "b"])
      await other.call("data.put", { node: "node-1", key, value: `${key}!` });
    await other.call("load.set", { running: true, opsPerSecond: 10 });
    await other.pass(1_000);
    const eventLog = logOf(other);
    const namesOf = (key: string, choice: KeyChoice) =>
      followedKeys(eventLog, { choice, pinned: [{ key: asKey(key), isStrong: false }], until: null })
        .map((each) => (each.hasBands ? each.key : `(${each.key})`))
        .join(" ");
    expect(namesOf("b", "recent")).toBe("b c d e");
    expect(namesOf("a", "recent")).toBe("a b d e");
    expect(namesOf("b", "all")).toBe("(a) b c d e");
    expect(namesOf("b", [{ key: asKey("a") }])).toBe("a b");
    const ofLoad = usedKeys(eventLog).at(-1)!.key!;
    expect(namesOf(ofLoad, "all")).toBe(ofLoad);
    const story = latestStory(other);
    expect(heldIn(story).filter((text) => text.startsWith("node-2") && !text.includes(","))).toEqual(
      expect.arrayContaining(["node-2 c: c!", "node-2 d: d!", "node-2 e: e!"]),
    );
    expect(story.numbers!.size).toBeGreaterThanOrEqual(4);
  },
);
