/**
 * A long sketch has more words than a slide has room for. Its steps show it part by part, and a slide with the whole
 * diagram has words only at what it speaks of. The clocks are always those of the whole sketch.
 */
import { stampsOf, stampText } from "../../sketch/clocks.ts";
import type { SketchStep } from "../../sketch/steps.ts";
import type { Item, Sketch } from "../../sketch/types.ts";
import type { Script } from "../diagram/script.ts";
import { namesOf, saidOf, type SketchRun } from "./diagram.ts";

/** So many items fit on a slide, and on one of its lanes. A part keeps room for the sends of earlier parts. */
const room = { whole: { all: 24, lane: 10 }, part: { all: 12, lane: 5 } };

const fit = (items: readonly Item[], most: typeof room.part): boolean =>
  items.length <= most.all &&
  Map.groupBy(items, ({ lane }) => lane)
    .values()
    .every(({ length }) => length <= most.lane);

export const isLong = ({ items }: Sketch): boolean => !fit(items, room.whole);

/** The steps of each part. */
export function partsOf(sketch: Sketch, steps: readonly SketchStep[]): SketchStep[][] {
  if (!isLong(sketch)) return [[...steps]];
  const parts: SketchStep[][] = [];
  for (const step of steps) {
    const last = parts.at(-1);
    if (
      last !== undefined &&
      fit(
        [...last, step].flatMap(({ items }) => items),
        room.part,
      )
    )
      last.push(step);
    else parts.push([step]);
  }
  return parts;
}

/** Draws only these items, and the sends of their messages. */
export function partScript(run: SketchRun, own: readonly Item[]): Script {
  const { sketch, ofItem, itemOf } = run;
  if (!isLong(sketch)) return {};
  const shown = [
    ...new Set(own.flatMap((item): Item[] => (item.kind === "receive" ? [item.send, item] : [item]))),
  ];
  const first = sketch.items.indexOf(own[0]!);
  const isOver = (crash: Item, index: number) =>
    sketch.items.slice(index, first).some(({ kind, lane }) => kind === "restart" && lane === crash.lane);
  const crashes = sketch.items.filter(
    (item, index) => item.kind === "crash" && (index >= first + own.length || isOver(item, index)),
  );
  const [stamps, { clocks }] = [stampsOf(sketch), sketch];
  const events = shown.flatMap((item) => ofItem.get(item)!);
  return {
    only: events,
    hidden: crashes.flatMap((item) => ofItem.get(item)!),
    said: saidOf(run, shown),
    clockText: (_, { id }) =>
      clocks === "none"
        ? null
        : `${clocks === "lamport" ? "L = " : ""}${stampText(sketch, stamps.get(itemOf.get(id)!)!, clocks)}`,
  };
}

/** Draws all items, and words only at the loud ones. */
export function overviewScript(run: SketchRun, loud: readonly Item[]): Script {
  const { sketch, itemOf } = run;
  if (!isLong(sketch)) return {};
  const named = saidOf(
    run,
    loud.map((item) => (item.kind === "receive" ? item.send : item)),
  );
  return {
    said: new Map(
      [...saidOf(run, sketch.items)].map(([id, said]) => [id, named.get(id) ?? { ...said, text: "" }]),
    ),
    names: namesOf(run, loud),
    clockText: (text, { id }) => (loud.includes(itemOf.get(id)!) ? text : null),
  };
}
