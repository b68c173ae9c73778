/** Shots of the lessons about Raft, and the faults that a drawing of them can have. */
import { Run, type Shot } from "../../../../../../shared/pictures/slides/shot.ts";
import { type Figure, sizeMin } from "../../../../../../shared/pictures/slides/types.ts";
import { type Box, overlaps, type Shape } from "../../../../../../shared/pictures/drawing/shapes.ts";
import { textOf } from "../../../../../assets/scenarios.ts";
import { lessonOf, measure } from "../../../../pictures/slides/decks.ts";

const played = new Map<string, ReturnType<typeof lessonOf>>();

export function lesson(name: string) {
  if (!played.has(name)) played.set(name, lessonOf(textOf(`${name}.yaml`)));
  return played.get(name)!;
}

/** `until` and `look` are labels of the lesson. */
export function shotOf(name: string, until?: string, look: readonly string[] = []): Shot {
  const { scenario, eventLog } = lesson(name);
  const run = new Run(scenario, eventLog);
  return {
    scenario,
    eventLog: run.until(until === undefined ? undefined : run.labelled(until)!),
    whole: eventLog,
    start: run.start,
    look: look.map((label) => run.labelled(label)!),
    labelled: (label) => run.labelled(label),
  };
}

export const shapesOf = (figure: Figure, selected: number | null = null): Shape[] =>
  figure.draw({ width: 1024, height: 600, measure }, selected).layers.flat();

export const textsOf = (figure: Figure) => shapesOf(figure).filter((shape) => shape.kind === "text");

/** From half a slide to an upright phone. */
const sizes = [
  [512, 520],
  [720, 460],
  [1024, 520],
  [1400, 600],
  [720, 1000],
] as const;

/** One line for each text of a lesson's figures that is missing, small, cut off or covered, in any of the sizes. */
export function layoutFaults(name: string): string[] {
  return lesson(name).deck.slides.flatMap((slide, index) =>
    slide
      .panels()
      .flatMap(({ figure }) =>
        sizes.flatMap(([width, height]) =>
          faultsOf(figure, width, height).map((fault) => `slide ${index + 1}, ${width}×${height}: ${fault}`),
        ),
      ),
  );
}

function faultsOf(figure: Figure, width: number, height: number): string[] {
  const { layers, missing } = figure.draw({ width, height, measure }, null);
  const texts = layers.flat().flatMap((shape) => {
    if (shape.kind !== "text") return [];
    const { at, text, font } = shape;
    const [top, bottom] = [at[1] - font.size * 0.55, at[1] + font.size * 0.55];
    const box: Box = { left: at[0], right: at[0] + measure(text, font), top, bottom };
    return { text, size: font.size, box };
  });
  return [
    ...missing.map((text) => `no room for "${text}"`),
    ...texts.flatMap(({ text, size, box }, place) => [
      ...(size < sizeMin ? [`"${text}" is small`] : []),
      ...(box.left < 0 || box.top < 0 || box.right > width || box.bottom > height
        ? [`"${text}" is cut off`]
        : []),
      ...texts
        .slice(0, place)
        .flatMap((other) => (overlaps(box, other.box) ? `"${text}" covers "${other.text}"` : [])),
    ]),
  ];
}
