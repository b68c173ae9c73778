/** The light cones of the story, on generated sessions: what they cover, and where their names stand. */
import { expect, it } from "vitest";
import { sceneOf } from "../../../../renderer/timeline/story/scene.ts";
import { drawFrom } from "../../../../shared/draw.ts";
import { middleOf } from "../../../../shared/pictures/drawing/shapes.ts";
import { coneOf } from "../../../../shared/pictures/story/order.ts";
import { sweepSeeds } from "../../../sweep.ts";
import { picturesOf } from "../../improvised/picture.ts";
import { improvise } from "../../improvised/session.ts";
import { isInside } from "../inside.ts";

const sides = [
  { side: "past", tint: "accent-soft", end: "lastPast" },
  { side: "future", tint: "future-soft", end: "firstFuture" },
] as const;

it.each(sweepSeeds(3))(
  "cover a lane of session %i only inside the cone, and are named there",
  async (seed) => {
    const draw = drawFrom(seed);
    const pictures = picturesOf(await improvise(seed)).filter(({ story }) => story.arrows.length > 0);
    let [gaps, names] = [0, 0];
    for (const { given, story, picture: first } of draw.shuffled(pictures).slice(0, 12)) {
      const seen = story.marks.filter(
        ({ x }) => first.plot.left < first.px(x) && first.px(x) < first.plot.right,
      );
      const [mark, other] = draw.shuffled(seen);
      if (mark === undefined || other === undefined) continue;
      for (const selected of [[mark], [other, mark]]) {
        const ids = selected.map(({ lead }) => lead.id);
        const { layers, labels, plot, px, rows } = sceneOf({
          ...given,
          selected: ids,
          hasCones: true,
        }).picture;
        const cone = coneOf(story, mark, selected);
        for (const { side, tint, end } of sides) {
          const areas = layers[0]!.flatMap((shape) =>
            shape.kind === "path" && shape.fill === tint ? [shape.points] : [],
          );
          const reached = rows.map(({ nodes, y }) => {
            const places = nodes.flatMap((node) => cone.get(node)?.[end]?.x ?? []).map(px);
            const wrong = [];
            for (let x = plot.left + 0.37; x < plot.right; x += 9) {
              const isInCone = places.some((place) => (side === "past" ? x < place : x > place));
              if (areas.some((area) => isInside([x, y], area)) !== isInCone) wrong.push(x);
            }
            expect(wrong, `${side} on ${nodes.join()}`).toEqual([]);
            return Number(places.length > 0);
          });
          if (/10+1/.test(reached.join(""))) gaps += 1;
          const name = labels.find(({ label }) => label.lines[0]!.text.startsWith(side));
          const room = side === "past" ? px(mark.x) - plot.left : plot.right - px(mark.x);
          if (room > 150) expect(name, `${side} with ${room} px`).toBeDefined();
          if (name === undefined) continue;
          expect(areas.some((area) => isInside(middleOf(name.box), area))).toBe(true);
          names += 1;
        }
      }
    }
    expect(Math.min(gaps, names)).toBeGreaterThan(0);
  },
);
