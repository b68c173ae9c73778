/** Each rule of the check finds a picture that was falsified for it. */
import { expect, it } from "vitest";
import { moved, type Shape } from "../../../../shared/pictures/drawing/shapes.ts";
import type { Story } from "../../../../shared/pictures/story/types.ts";
import { picturesOf, type RowPicture } from "../picture.ts";
import { improvise } from "../session.ts";
import { flawsOf } from "./check.ts";
import { Truth } from "./truth.ts";

type Lie = (drawn: RowPicture) => RowPicture;

const changed =
  (parts: keyof Story, change: object): Lie =>
  (drawn) => ({
    ...drawn,
    story: {
      ...drawn.story,
      [parts]: (drawn.story[parts] as object[]).map((part) => ({ ...part, ...change })),
    },
  });
const redrawn =
  (change: (shape: Shape) => Shape | Shape[]): Lie =>
  (drawn) => ({
    ...drawn,
    picture: { ...drawn.picture, layers: drawn.picture.layers.map((layer) => layer.flatMap(change)) },
  });
const rerouted =
  (change: (way: RowPicture["picture"]["ways"][number]) => object): Lie =>
  (drawn) => ({
    ...drawn,
    picture: { ...drawn.picture, ways: drawn.picture.ways.map((way) => ({ ...way, ...change(way) })) },
  });
const otherKey: Lie = ({ row, ...drawn }) => ({
  ...drawn,
  row: { ...row, subject: { ...row.subject, isStrong: !row.subject.isStrong } },
});

const lies: Readonly<Record<string, Lie>> = {
  "fault missing": changed("faults", { to: -1 }),
  "fault invented": changed("faults", { to: null }),
  "act missing": changed("faults", { text: "killed" }),
  "act invented": changed("faults", { event: 1 }),
  restart: changed("marks", { label: "joins" }),
  "fault without a shape": redrawn(() => []),
  "outcome without a shape": redrawn(() => []),
  "hint missing": redrawn(() => []),
  "election without a cause": ({ story, ...drawn }) => ({
    ...drawn,
    story: { ...story, markOf: new Map([...story.markOf].filter(([, { label }]) => label === null)) },
  }),
  "sides untold": redrawn(() => []),
  healed: redrawn((shape) => (shape.kind === "text" ? { ...shape, text: "healed" } : shape)),
  "false zigzag": redrawn((shape) => moved(shape, [0, -60])),
  "arrow through a cut": redrawn((shape) => moved(shape, [0, -60])),
  "effect before cause": rerouted(({ points }) => ({ points: points.map(([x, y]) => [x - 100, y]) })),
  fate: rerouted(({ part }) => ({ part: { ...part, fate: "under way" } })),
  band: changed("bands", { to: null }),
  "band's words": otherKey,
  "other key": otherKey,
  colour: otherKey,
  role: changed("roles", { text: "leader, term 99" }),
  outcome: changed("bars", { text: "write: ok" }),
  number: changed("bars", { quorum: "2 of 5 acknowledged" }),
};

const sessions = await Promise.all([1, 4, 6].map((seed) => improvise(seed)));
const pictures = sessions.flatMap((session) => {
  const truth = new Truth(session.events);
  return picturesOf(session).map((drawn) => ({ drawn, truth }));
});

it("finds nothing in true pictures", () => {
  expect(pictures.flatMap(({ drawn, truth }) => flawsOf(drawn, truth))).toEqual([]);
});

it.each(Object.entries(lies))("finds: %s", (rule, lie) => {
  expect(
    pictures.some(({ drawn, truth }) =>
      flawsOf(lie(drawn), truth).some((flaw) => flaw.startsWith(`${rule}:`)),
    ),
  ).toBe(true);
});
