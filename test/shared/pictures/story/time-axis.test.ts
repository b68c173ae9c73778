/** The time axis of the story, on generated sessions: each label is true where it stands. */
import { describe, expect, it } from "vitest";
import { minutesText } from "../../../../renderer/base/format.ts";
import { sceneOf } from "../../../../renderer/timeline/story/scene.ts";
import { originOf, timeAxisOf } from "../../../../renderer/timeline/story/time-axis.ts";
import { runOf } from "../../../../shared/pictures/slides/sketch/diagram.ts";
import { sweepOver } from "../../../sweep.ts";
import { historyOf, picturesOf } from "../../improvised/picture.ts";
import { improvise } from "../../improvised/session.ts";
import { sketchOf } from "../sketch/sketches.ts";
import { storyOfKeys, textsIn } from "./draw-story.ts";

/** The time that a label names, and the size of its last digit, in ms. */
function read(text: string): readonly [ms: number, stepMs: number] {
  const [, minutes, seconds, decimals] = /^(\d+):(\d\d\.(\d+))$/.exec(text)!;
  return [Number(minutes) * 60_000 + Number(seconds) * 1_000, 1_000 / 10 ** decimals!.length];
}

describe("the time axis", () => {
  it.each(sweepOver([1, 2, 3]))(
    "names the times of its columns and marks each long gap in session %i",
    async (seed) => {
      const session = await improvise(seed);
      const eventLog = historyOf(session);
      let [tickCount, gapCount] = [0, 0];
      for (const { given, story } of picturesOf(session)) {
        const scene = sceneOf({ ...given, origin: originOf(eventLog, story) });
        const { px, plot } = scene.picture;
        const shapes = timeAxisOf(scene, 150, 900);
        const lines = shapes.flatMap((shape) => (shape.kind === "path" ? [shape.points] : []));
        // The links of the foot stand outside these pixels. A break mark is a few pixels wide.
        expect(lines.flat().filter(([x]) => x < 145 || x > 905)).toEqual([]);
        const ticks = lines.filter(([a, b]) => a![0] === b![0]).map(([a]) => a![0]);
        const slashes = lines.filter(([a, b]) => a![0] !== b![0] && a![1] !== b![1]).map(([a]) => a![0]);
        const labels = textsIn(shapes)
          .map(({ text, at: [left], font }) => ({ text, left, right: left + given.measure(text, font) }))
          .sort((a, b) => a.left - b.left);
        const edges = [150, ...labels.flatMap(({ left, right }) => [left, right]), 900].map(Math.round);
        expect(edges).toEqual(edges.toSorted((a, b) => a - b));

        const caveat = labels.shift()!;
        expect(caveat.text).toBe("not to scale");
        const start = caveat.right + given.size.em * 0.6;

        const labelAt = (x: number) => labels.find(({ left, right }) => left <= x && x <= right);
        expect(ticks).toHaveLength(labels.filter(({ text }) => !text.startsWith("+")).length);
        for (const x of ticks) {
          const { at } = story.columns.find((column) => px(column.x) === x)!;
          const [ms, stepMs] = read(labelAt(x)!.text);
          const isRounded = stepMs <= 1;
          const middle = isRounded ? ms : ms + stepMs / 2;
          expect(Math.abs(at - eventLog.first - middle)).toBeLessThanOrEqual(stepMs / 2 + 1e-6);
          if (!isRounded) expect(labelAt(x)!.text.split(".")[0]).toBe(minutesText(at - eventLog.first));
          tickCount += 1;
        }
        for (const [index, after] of story.columns.slice(1).entries()) {
          const before = story.columns[index]!;
          const [left, right, ms] = [px(before.x), px(after.x), after.at - before.at];
          if (left < plot.left || right > plot.right) continue;
          if ((left + right) / 2 <= start || (left + right) / 2 >= 900) continue;
          expect(slashes.filter((x) => left < x && x < right)).toHaveLength(ms > 1_500 ? 2 : 0);
          const text = labelAt((left + right) / 2)?.text;
          if (ms <= 1_500 || text?.startsWith("+") !== true) continue;
          expect(text).toBe(`+${Math.round(ms / 1_000)} s`);
          gapCount += 1;
        }
      }
      expect(Math.min(tickCount, gapCount)).toBeGreaterThan(3);
    },
  );

  it("is absent from a sketch, which has only an order", () => {
    const { eventLog } = runOf(sketchOf("A -> B: hello\nB -> A: thanks"));
    const story = storyOfKeys(eventLog, []);
    expect(story.marks).toHaveLength(4);
    expect(originOf(eventLog, story)).toBeNull();
  });
});
