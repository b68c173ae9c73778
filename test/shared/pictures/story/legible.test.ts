/** What the window does with a story that does not fit. */
import { expect, test } from "vitest";
import { type Scene, sceneOf } from "../../../../renderer/timeline/story/scene.ts";
import { noAnnotations } from "../../../../shared/contract/annotations.ts";
import { Sheet } from "../../../../shared/pictures/story/picture/sheet.ts";
import { moved } from "../../../../shared/pictures/story/picture/view.ts";
import { noSubject } from "../../../../shared/trace/search/subject.ts";
import { flawsOf } from "../../improvised/labels/check.ts";
import { sceneWith, seatStory } from "../../improvised/labels/seat.ts";
import { picturesOf } from "../../improvised/picture.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { textsIn } from "./draw-story.ts";

const [short, long] = [await seatStory(3, 2), await seatStory(3, 8)];
const wordsOf = ({ picture }: Scene): string[] => textsIn(picture.layers.flat()).map(({ text }) => text);

test("siblings that begin alike keep what differs, and the earliest of many are counted", () => {
  expect(wordsOf(sceneWith(long))).toEqual(
    expect.arrayContaining(["4 more siblings", "reserved for…5", "reserved for…8"]),
  );
});

test("a long span scrolls, and can be read all along", () => {
  let scene = sceneWith(long, { view: { kind: "span", from: 0, to: Infinity } });
  expect(scene.beyond).toEqual({
    earlier: null,
    later: expect.stringMatching(/^later faults and \d requests$/),
  });
  for (let step = 0; step < 60; step++) {
    expect(flawsOf(scene, noSubject)).toEqual([]);
    scene = sceneWith(long, { view: moved(long, scene.sight, scene.room, { by: 70 }) });
  }
  expect(scene.beyond?.later).toBeNull();
  expect(scene.picture.plot.bottom).toBeGreaterThan(scene.size.height);
});

test("a short span is large and in the middle", () => {
  const { asked, answered } = long.bars[3]!;
  const { px, plot } = sceneWith(long, {
    view: { kind: "span", from: asked.lead.at, to: answered!.lead.at },
  }).picture;
  expect(Math.abs(px(asked.x) - plot.left - (plot.right - px(answered!.x)))).toBeLessThan(40);
  expect(px(answered!.x) - px(asked.x)).toBeGreaterThan((plot.right - plot.left) / 2);
});

test("an overview counts the labels that it has no room for", () => {
  const { picture } = sceneWith(long, { view: { kind: "overview", from: 0, to: Infinity } });
  expect(picture.folded.map(({ text }) => text)).toContain(long.bars[3]!.text);
});

test("a label of many lines makes room for itself between two partitions", () => {
  const cut = short.faults.find((fault) => fault.kind === "partition")!;
  const { nodes } = short;
  const mark = short.marks.findLast((each) => each.node === nodes[1])!;
  const high = { ...mark, note: Array.from({ length: 10 }, (_, index) => `line ${index + 1}`).join("\n") };
  const pairs = nodes.flatMap((from) => nodes.flatMap((to) => (from === to ? [] : `${from}>${to}`)));
  const { picture } = sceneWith({
    ...short,
    marks: short.marks.map((each) => (each === mark ? high : each)),
    faults: [{ ...cut, from: 0, to: null, groups: nodes.map((node) => [node]), cut: pairs }],
  });
  expect(picture.folded).toEqual([]);
  expect(textsIn(picture.layers.flat()).map(({ text }) => text)).toContain("line 10");
});

test("the room for such a label grows when the lanes move apart", () => {
  const { sight, size, measure } = sceneWith(short);
  const lanes = short.nodes.map((node) => ({ name: node, nodes: [node] }));
  const frame = { ...size, ...sight, measure, lanes, headroom: new Map([[short.nodes[1]!, 200]]) };
  const focus = { selected: [], marked: new Set<never>(), request: null, hasCones: false };
  const gapWith = (air: number): number => {
    const [first, second] = new Sheet(short, { ...frame, air }, focus).rows.rows;
    return second!.y - first!.y;
  };
  expect(gapWith(2) - gapWith(1)).toBeGreaterThan(size.em);
});

test("idle nodes lose their lanes, but not in a cluster of five or on the first screen", async () => {
  const [five, many] = [await seatStory(5, 8), await seatStory(16, 1)];
  const empty = { ...many, marks: [], arrows: [], stubs: [], bars: [], bands: [], faults: [], columns: [] };
  expect(sceneWith(many).picture.idle.length).toBeGreaterThan(8);
  expect([five, empty].map((story) => sceneWith(story).picture.rows.length)).toEqual([5, 16]);
});

test("a value from a hidden lane arrives with an arrow that names it", () => {
  const lanes = { ...noAnnotations.lanes, hidden: short.nodes.slice(0, 1) };
  const scene = sceneWith(short, {
    annotations: { notes: [], lanes },
    size: { width: 2000, height: 330, em: 13 },
  });
  expect(wordsOf(scene).filter((text) => text === "from node-1")).toHaveLength(3);
});

test("in a presentation, the words of a request shrink when they are wider than the picture", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  await lab.call("partition.make", { kind: "isolate", node: "node-1" });
  const write = { key: "customer/4711/shipping-address", value: "reserved for passenger number 12" };
  await expect(lab.call("data.put", { node: "node-1", ...write })).rejects.toThrow();
  const { given } = picturesOf({ seed: 1, events: lab.recorded() }).find(
    ({ story }) => story.bars.length > 0,
  )!;
  const { picture, measure } = sceneOf({
    ...given,
    size: { width: 560, height: 656, em: 24 },
    emMin: 24,
    isComplete: true,
  });
  const words = textsIn(picture.layers.flat()).filter(({ text }) => text.startsWith("write"));
  expect(words.length).toBeGreaterThan(0);
  for (const { at, text, font } of words)
    expect(at[0] + measure(text, font)).toBeLessThanOrEqual(picture.plot.right + 1);
});
