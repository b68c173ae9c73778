/** The words of a deck as they are laid out, by the browser or with the metrics of the font, and what is wrong with them. */
import type { Page } from "playwright-core";
import { drawSlide, slideSize } from "../../../shared/pictures/slides/draw-slide.ts";
import { type Deck, sizeMin } from "../../../shared/pictures/slides/types.ts";
import { baselineOf, type Box, overlaps } from "../../../shared/pictures/drawing/shapes.ts";
import type { ScenarioSource } from "../../../shared/scenario/schema.ts";
import { inkOf, measure } from "../../shared/improvised/labels/measure.ts";

export const screen: Box = { left: 0, top: 0, right: slideSize.width, bottom: slideSize.height };

/** In pixels of the screen. The box reaches from the top of the letters to their bottom. */
interface Label {
  readonly text: string;
  readonly size: number;
  readonly box: Box;
}

export interface LaidOut {
  readonly kind: string;
  readonly box: Box;
  readonly labels: readonly Label[];
  /** Where the headline ends. */
  readonly top: number;
  readonly missing: readonly string[];
  readonly buttons: readonly Box[];
}

/** Goes from the first slide to the end with the clicker. It runs inside the page, which saves most of the time. */
export const layOutDeck = (page: Page): Promise<LaidOut[]> =>
  page.evaluate(async () => {
    const stage = document.querySelector('[data-part="stage"]')!;
    const pen = document.createElement("canvas").getContext("2d")!;
    // oxlint-disable-next-line unicorn/consistent-function-scoping -- The page knows nothing outside of this function.
    const boxOf = (element: Element) => element.getBoundingClientRect().toJSON() as Box;
    const labelOf = (element: SVGTextElement): Label => {
      const { fontWeight, fontSize, fontFamily } = getComputedStyle(element);
      const [text, toScreen] = [element.textContent, element.getScreenCTM()!];
      pen.font = `${fontWeight} ${fontSize} ${fontFamily}`;
      const { actualBoundingBoxAscent: up, actualBoundingBoxDescent: down } = pen.measureText(text);
      const [{ x, width }, baseline] = [element.getBBox(), element.y.baseVal.getItem(0).value];
      const from = new DOMPoint(x, baseline - up).matrixTransform(toScreen);
      const to = new DOMPoint(x + width, baseline + down).matrixTransform(toScreen);
      const box = { left: from.x, top: from.y, right: to.x, bottom: to.y };
      return { text, size: Number.parseFloat(fontSize) * toScreen.a, box };
    };
    const slides: LaidOut[] = [];
    while (stage.querySelector('[aria-label="The end"]') === null) {
      const slide = stage.querySelector<HTMLElement>(`[data-slide="${slides.length}"]`);
      if (slide !== null && stage.ariaBusy === "false") {
        slides.push({
          kind: slide.dataset["kind"]!,
          box: boxOf(slide),
          labels: [...slide.querySelectorAll("text")]
            .filter((text) => text.textContent.trim() !== "")
            .map(labelOf),
          top: Number(slide.dataset["top"]),
          missing: JSON.parse(slide.dataset["missing"]!) as string[],
          buttons: [...slide.querySelectorAll("button")].map(boxOf),
        });
        document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true }));
      }
      await new Promise((resolve) => setTimeout(resolve));
    }
    return slides;
  });

/** The same without a browser. */
export const layOutWithMetrics = (deck: Deck): LaidOut[] =>
  deck.slides.map(({ kind }, index) => {
    const { layers, top, missing, choices } = drawSlide(deck, index, { ...slideSize, measure });
    const labels = layers.flat().flatMap((shape): Label[] => {
      if (shape.kind !== "text" || shape.text.trim() === "") return [];
      const { text, font, at } = shape;
      const [{ up, down }, baseline] = [inkOf(text, font), baselineOf(shape)];
      const box = {
        left: at[0],
        top: baseline - up,
        right: at[0] + measure(text, font),
        bottom: baseline + down,
      };
      return [{ text, size: font.size, box }];
    });
    return { kind, box: screen, labels, top, missing, buttons: choices };
  });

/** The test of a picture asks for about twenty. */
const answerLabelsMax = 24;

const isInside = (inner: Box, outer: Box) =>
  inner.left >= outer.left &&
  inner.right <= outer.right &&
  inner.top >= outer.top &&
  inner.bottom <= outer.bottom;

/** Nobody reads the hashes of a Merkle tree one by one, so they do not count as labels. */
const isHash = (text: string): boolean => /^[0-9a-f]{4}$/.test(text);
const letters = (text: string) => text.replaceAll(/\s/g, "");

/** `wanted`: the texts that must be on the slide in full. */
export function faultsOf(slide: LaidOut, wanted: readonly string[]): string[] {
  const { kind, labels, missing, buttons } = slide;
  const written = letters(labels.map(({ text }) => text).join(""));
  const inPicture = labels.filter(({ box, text }) => box.top > slide.top && !isHash(text)).length;
  const isCut = (box: Box) =>
    !isInside(box, slide.box) || buttons.some((button) => overlaps(box, button) && !isInside(box, button));
  return [
    ...wanted
      .filter((text) => !written.includes(letters(text)))
      .map((text) => `"${text}" is not there in full`),
    ...missing.map((text) => `no room for "${text}"`),
    ...labels.flatMap(({ text, size, box }, index) => [
      ...(size < sizeMin - 0.01 ? [`"${text}" has ${size.toFixed(1)} px`] : []),
      ...(isCut(box) ? [`"${text}" is cut off`] : []),
      ...labels
        .slice(0, index)
        .filter((other) => overlaps(box, other.box))
        .map((other) => `"${text}" overlaps "${other.text}"`),
    ]),
    ...(kind === "answer" && inPicture > answerLabelsMax ? [`the picture has ${inPicture} labels`] : []),
  ];
}

/** For each slide, what the file says that it says. */
const textsOf = ({
  setting = "",
  predict,
  choices = [],
  steps = [],
  answer,
  why = [],
  changes = [],
}: ScenarioSource) => [
  [setting],
  [predict!, ...choices],
  ...steps
    .flatMap((step) => [step, ...(step.slides ?? [])])
    .flatMap(({ caption }) => (caption === undefined ? [] : [[caption]])),
  [answer!],
  ...why.map(({ caption }) => [caption]),
  ...changes.map((change) => [change.answer, ...change.instead.split(": "), ...change.what.split(": ")]),
];

export function faultsOfDeck(slides: readonly LaidOut[], scenario: ScenarioSource): string[] {
  const texts = textsOf(scenario);
  if (slides.length !== texts.length) return [`there are ${slides.length} slides, not ${texts.length}`];
  return slides.flatMap((slide, index) =>
    faultsOf(slide, texts[index]!).map((fault) => `slide ${index + 1} (${slide.kind}): ${fault}`),
  );
}
