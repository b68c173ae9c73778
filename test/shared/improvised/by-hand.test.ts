/** Short sessions of a user, and what the outline, the story and the inspector say about them. */
import { expect, test } from "vitest";
import { compared } from "../../../renderer/base/compared.ts";
import { lineAt, linesOf } from "../../../renderer/outline/lines.ts";
import { type Scene, sceneOf } from "../../../renderer/timeline/story/scene.ts";
import { noAnnotations } from "../../../shared/contract/annotations.ts";
import { drawFrom } from "../../../shared/draw.ts";
import { compareByClock } from "../../../shared/explain/causes/event-clocks.ts";
import { questionsAbout } from "../../../shared/explain/causes/questions.ts";
import { explainRow } from "../../../shared/explain/causes/rows.ts";
import { Inquiry } from "../../../shared/explain/explanation.ts";
import { beyondOf } from "../../../shared/pictures/story/picture/beyond.ts";
import { bands, faultEndOf } from "../../../shared/trace/faults/bands.ts";
import { outlineOf } from "../../../shared/trace/outline/outline.ts";
import { DrivenLab } from "../simulation/lab/driven-lab.ts";
import { textsIn } from "../pictures/story/draw-story.ts";
import { recorded } from "../trace/events.ts";
import { pictureOfRow } from "./picture.ts";
import { faults, User } from "./session.ts";

type Act = (user: User) => Promise<unknown>;

/** Its owners are nodes 2, 3 and 4. */
const key = "room";
const put =
  (node: string, value: string, w = 2): Act =>
  (user) =>
    user.send("data.put", { node, key, value, w });
const read: Act = (user) => user.send("data.get", { node: "node-3", key, r: 3 });
const isolate: Act = (user) => faults.isolate(user, "node-4");
const heal: Act = (user) => user.send("partition.heal", {});
const remove: Act = (user) => user.send("node.remove", { node: "node-2" });
const wordsOf = ({ picture }: Scene): string[] => textsIn(picture.layers.flat()).map(({ text }) => text);

async function played(...acts: readonly Act[]) {
  const lab = new DrivenLab("real", 1);
  await lab.call("cluster.new", { nodes: 5, preset: "lab" });
  const user = new User(lab, drawFrom(1));
  for (const act of acts) {
    void act(user);
    await lab.pass(8_000);
  }
  expect(user.actions.flatMap(({ error }) => error ?? [])).toEqual([]);
  const { eventLog, causality } = recorded(lab.recorded());
  return { eventLog, causality, inquiry: new Inquiry(eventLog, causality), rows: outlineOf(eventLog).rows };
}

test("two bars are compared by their arrivals, and what gossip orders is concurrent only in the diagram", async () => {
  const { eventLog, causality, rows } = await played(put("node-1", "A1"), put("node-4", "B2"));
  const { story, given } = pictureOfRow(eventLog, {
    ...rows[1]!,
    subject: { ...rows[1]!.subject, span: null },
  });
  const [a, b] = story.bars.map(({ answered, text }) => ({ event: answered!.lead, name: text }));
  const { anchor, selection } = compared(eventLog, a!.event.id, b!.event.id);
  expect([anchor, selection.id]).toEqual(story.bars.map(({ asked }) => asked.lead.id));
  expect(compareByClock(eventLog, causality, [a!, b!], "diagram", null).caveat).toMatch(
    /before .* through gossip/,
  );
  const selected = [a!.event.id, b!.event.id];
  expect(wordsOf(sceneOf({ ...given, selected, isOrdered: true }))).toContain("concurrent in the diagram");
});

const losing: readonly Act[] = [
  put("node-2", "Old"),
  isolate,
  put("node-4", "Only", 1),
  (user) => user.send("node.restart", { node: "node-4" }),
  (user) => faults.wipe(user, "node-4"),
  (user) => user.send("node.restart", { node: "node-4" }),
];

test("a read of an older value names the lost one and the wipe, and blames no later node", async () => {
  const { rows, inquiry } = await played(...losing, heal, (user) => user.send("node.add", {}), remove, read);
  const { answer } = explainRow(
    inquiry,
    rows.findLast(({ kind }) => kind === "stale read")!,
  )!;
  expect(answer).toContain("Only");
  expect(answer).toContain("wiped");
  expect(answer).not.toContain("whether node-6");
});

/** Its coordinator stores it, and hears of no other copy. */
const unanswered: Act = async (user) => {
  await faults.isolate(user, "node-2");
  await Promise.allSettled([user.lab.send("data.put", { node: "node-2", key, value: "New", w: 2 })]);
};

test("a read of a newer value is stale too, as for the checkers, if that value had not seen the lost one", async () => {
  const { rows, inquiry, eventLog } = await played(...losing, heal, unanswered, heal, read);
  const last = rows.findLast(({ kind }) => kind === "request")!;
  expect(rows.filter(({ status }) => status === "failed")).toHaveLength(1);
  expect(last.outcome).toBe("New");
  expect(rows.map(({ kind }) => kind).filter((kind) => kind === "loss" || kind === "stale read")).toEqual([
    "loss",
    "stale read",
  ]);
  const [question] = questionsAbout(inquiry, eventLog.event(last.events[0]!)!);
  expect(question!.explain().answer).toMatch(/^The write was lost before the read began.*Only.*wiped/);
});

test("a note is drawn only at a time that the story has, and has its place in the outline", async () => {
  const { eventLog, rows } = await played(put("node-1", "A1"), isolate);
  const { at, subject, id } = rows[0]!;
  const notes = Object.entries({ early: at - 1_000, within: at, late: at + 5_000 }).map(([text, time]) => ({
    id: text,
    at: time,
    text,
  }));
  const { given } = pictureOfRow(eventLog, rows[0]!);
  const words = wordsOf(
    sceneOf({ ...given, until: subject.span!.to, annotations: { ...noAnnotations, notes } }),
  );
  expect(notes.map(({ text }) => words.includes(text))).toEqual([false, true, false]);
  expect(lineAt(linesOf(rows, { filter: "all", opened: new Map(), pages: new Map() }, null), at + 1)).toBe(
    id,
  );
});

test("a removed node was not stopped for a while, has its own sign, and is no lasting fault", async () => {
  const { eventLog, rows } = await played(put("node-1", "A1"), remove);
  expect(rows.filter(({ kind }) => kind === "fault").map(({ title, outcome }) => [title, outcome])).toEqual([
    ["node-2 told to stop", undefined],
  ]);
  const removal = rows.find(({ title }) => title === "node-2 removed")!;
  expect(bands(eventLog).map(faultEndOf)).toEqual([removal.at]);
  const { story, picture } = pictureOfRow(eventLog, removal);
  const target = { kind: "event", id: story.faults.find(({ text }) => text === "removed")!.event };
  expect(picture.layers.flat()).toContainEqual(expect.objectContaining({ kind: "circle", target }));
  expect(beyondOf({ ...story, hasEarlier: false }, { ...picture, px: () => -1 }).earlier).toMatch(
    /^earlier faults/,
  );
});

test("the network is only partly healed while a link stays slow", async () => {
  const settings = { latency: { kind: "constant", ms: 200 } } as const;
  const { rows } = await played(
    (user) => user.send("link.set", { from: "node-1", to: "node-2", settings }),
    isolate,
    heal,
  );
  expect(rows.findLast(({ kind }) => kind === "fault")!.title).toBe("Network partly healed");
});

test("a candidate among five has two pre-votes beside its own", async () => {
  const { eventLog, rows } = await played(
    (user) => user.send("data.put", { node: "node-1", key, value: "v", consistency: "strong" }),
    (user) => faults.isolate(user, "node-1"),
  );
  const { arrows } = pictureOfRow(
    eventLog,
    rows.findLast(({ kind }) => kind === "leader")!,
  ).story;
  const cut = rows.find(({ kind }) => kind === "fault")!;
  expect(
    arrows.filter(({ to }) => to.events[0]!.name === "PRE_VOTE_REPLY" && to.lead.at > cut.at),
  ).toHaveLength(2);
});

test("a fault that ends at the left edge says that it has ended", async () => {
  const { eventLog, rows } = await played(put("node-1", "A1"), isolate, put("node-2", "B2"), heal, read);
  const { story, given } = pictureOfRow(
    eventLog,
    rows.findLast(({ kind }) => kind === "request")!,
  );
  const column = story.columns.find(({ x }) => x === story.faults[0]!.to)!;
  const scene = sceneOf({ ...given, view: { kind: "held", column, offset: -0.3, zoom: 3 } });
  expect(wordsOf(scene)).toContain("partition (ended)");
});
