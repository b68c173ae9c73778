import { describe, expect, it } from "vitest";
import { asKey } from "../../../../shared/ids.ts";
import { choose } from "../../../../shared/pictures/story/choose.ts";
import { storyOf } from "../../../../shared/pictures/story/story.ts";
import type { ShownClocks, Story } from "../../../../shared/pictures/story/types.ts";
import { versionsAt } from "../../../../shared/pictures/story/versions.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";
import { played } from "../../explain/causes/played.ts";
import { drawn, textsIn } from "./draw-story.ts";

const run = (cluster: object, steps: readonly unknown[]): EventLog =>
  played("old/06-last-write-wins-loses", 1, (source) =>
    Object.assign(source, {
      cluster: { nodes: ["A", "B", "C"], ...cluster },
      steps,
      label: {},
      expect: [{ operations: { f: "put", outcome: "ok" } }],
    }),
  ).eventLog;

const put = (node: string, value: string, more = {}) => ({
  after: "20ms",
  do: { put: { node, key: "cart", value, ...more } },
});

const conflict = [
  put("A", "bread"),
  { after: "20ms", do: { partition: { groups: [["A", "B"], ["C"]] } } },
  put("A", "milk"),
  put("C", "eggs"),
  { after: "20ms", do: { heal: "cuts" } },
  { after: "20ms", do: { get: { node: "A", key: "cart", r: 3 } } },
];
const quorums = { n: 3, r: 1, w: 1 };

const storyWith = (eventLog: EventLog, clocks?: ShownClocks): Story =>
  storyOf(eventLog, { ...choose(eventLog, { keys: [asKey("cart")] }), clocks });

const wide = { width: 2400, height: 400 };

/** Each value that has numbers behind it, with its lane, from left to right. */
function numbered(story: Story, size = wide): string[] {
  const { labels, rows } = drawn(story, {}, undefined, size);
  const laneAt = (y: number) => rows.toSorted((a, b) => Math.abs(a.y - y) - Math.abs(b.y - y))[0]!.name;
  return labels
    .toSorted((a, b) => a.box.left - b.box.left || a.box.top - b.box.top)
    .flatMap(({ label, box }) =>
      label.lines.flatMap(({ text, suffix }) =>
        suffix ? `${laneAt((box.top + box.bottom) / 2)}: ${text} ${suffix.text}` : [],
      ),
    );
}

const numbersIn = (story: Story) =>
  textsIn(drawn(story, {}, undefined, wide).shapes)
    .map(({ text }) => text)
    .filter((text) => /[⟨{]/.test(text));

describe("a conflict", () => {
  const eventLog = run(quorums, conflict);

  it("shows each version vector where it is written, and where the siblings meet", () => {
    expect(numbered(storyWith(eventLog, "versions"))).toEqual([
      "A: bread {A: 1}",
      "A: milk {A: 2}",
      "C: eggs {A: 1, C: 1}",
      "A: milk {A: 2}",
      "A: eggs {A: 1, C: 1}",
    ]);
  });

  it("shows the vector clock of every mark instead, or no numbers at all", () => {
    const story = storyWith(eventLog, "events");
    const clocks = story.marks.map(({ clock }) => `⟨${story.nodes.map((node) => clock[node] ?? 0).join()}⟩`);
    expect(numbersIn(story).sort()).toEqual(clocks.sort());
    expect(numbersIn(storyWith(eventLog))).toEqual([]);
  });
});

it("keeps room for the latest versions, and shows the others at a selected mark", () => {
  const values = Array.from({ length: 24 }, (_, index) => `v${index + 1}`);
  const steps = values.map((value, index) => put("ABC"[index % 3]!, value));
  const story = storyWith(run(quorums, steps), "versions");
  expect(numbered(story, { width: 900, height: 400 }).at(-1)).toBe("C: v24 {A: 8, B: 8, C: 8}");
  const second = story.marks.find(({ label }) => label === "write v2")!;
  expect(versionsAt(story, second)).toEqual(["v2 {A: 1, B: 1}"]);
  const writes = story.marks.filter(({ kind }) => kind === "write");
  const lacking = (isSelected: boolean) =>
    writes.filter((mark) => {
      const column = story.columns.find(({ x }) => x === mark.x)!;
      const view = { kind: "held", column, offset: -20, zoom: 1.1 } as const;
      const texts = textsIn(drawn(story, { selected: isSelected ? [mark] : [] }, view).shapes);
      return !texts.some(({ text }) => text.endsWith(story.numbers!.get(mark.value!.id)!));
    });
  expect(lacking(false)).not.toEqual([]);
  expect(lacking(true).map(({ label }) => label)).toEqual([]);
});

it.for([
  [
    "the timestamps of last-write-wins",
    { replication: { conflicts: { cart: "last-write-wins" } } },
    {},
    /\d\d:\d\d:\d\d\.\d{3}/,
  ],
  ["the term and index of a strong key", {}, { consistency: "strong" }, /\(#\d+, term \d+\)$/],
  ["the tags of the register", { kind: "register" }, {}, /\d+, [AB]/],
] as const)("shows %s", ([, cluster, options, form]) => {
  const steps = [{ ...put("A", "milk", options), after: "2s" }, put("B", "eggs", options)];
  const labels = numbered(storyWith(run(cluster, steps), "versions"));
  expect(labels).toEqual([expect.stringMatching(/: milk /), expect.stringMatching(/: eggs /)]);
  for (const label of labels) expect(label).toMatch(form);
  expect(new Set(labels.map((label) => form.exec(label)![0])).size).toBe(2);
});
