/** Makes the deck of a sketch: the whole diagram, the question, the steps, the answer, and what the clocks say about it. */
import type { Source } from "../../../contract/source.ts";
import { type Answer, answerOf, verdictOf } from "../../sketch/answer.ts";
import { validSketch } from "../../sketch/parse.ts";
import { stepsOf } from "../../sketch/steps.ts";
import type { Item } from "../../sketch/types.ts";
import type { Script } from "../diagram/script.ts";
import type { Deck, Panel, Slide } from "../types.ts";
import { runOf, sketchDiagram, type SketchRun } from "./diagram.ts";
import { isLong, overviewScript, partScript, partsOf } from "./parts.ts";

/** The events follow from the text, and have the same ids as in its session. Throws LabError when the text has an error. */
export function sketchDeck({ text, file }: Pick<Source, "text" | "file">): Deck {
  const { sketch } = validSketch(text, file);
  const [run, answer] = [runOf(sketch), answerOf(sketch)];
  const title = sketch.title ?? (file.replace(/^.*[\\/]/, "").replace(/\.\w+$/, "") || "Sketch");
  const notes = [answer?.sentence, answer?.why, sketch.question?.answer].filter((each) => each != null);
  return {
    title,
    notes: notes.join(" ") || null,
    choices: answer?.choices ?? [],
    right: answer?.right ?? null,
    slides: [...openingOf(run, title), ...stepSlides(run), ...cutSlides(run), ...answerSlides(run, answer)],
    problems: [],
  };
}

/** Before a question is answered, neither clocks nor the verdict on the cut are shown. */
function openingOf(run: SketchRun, title: string): Slide[] {
  const { question, items } = run.sketch;
  const text = isLong(run.sketch)
    ? `The steps show the ${items.length} events part by part, with their names.`
    : null;
  if (question === null) return [{ ...wholeOf(run, [], {}), kind: "scene", caption: title, text }];
  const pair = question.topic.kind === "order" ? question.topic.pair : [];
  const script: Script = { clocks: "none", hidesVerdict: true };
  return [
    { ...wholeOf(run, [], script), kind: "scene", caption: title, text },
    {
      ...wholeOf(run, pair, { ...script, ...calm(run) }),
      kind: "question",
      caption: question.text,
      keepsPicture: true,
    },
  ];
}

function stepSlides(run: SketchRun): Slide[] {
  return partsOf(run.sketch, stepsOf(run.sketch)).flatMap((steps) =>
    steps.map(({ caption, items }): Slide => {
      const script = (): Script => ({
        ...partScript(
          run,
          steps.flatMap((step) => step.items),
        ),
        look: items.flatMap((item) => run.ofItem.get(item)!),
        cut: undefined,
      });
      return { ...slideOf(run, items, script, items.at(-1)), kind: "step", caption };
    }),
  );
}

/** A cut that nobody asks about gets its verdict as the last step. */
function cutSlides(run: SketchRun): Slide[] {
  const { cut, question } = run.sketch;
  if (cut === null || question?.topic.kind === "cut") return [];
  const { proof, sentence } = verdictOf(run.sketch, cut);
  return [{ ...wholeOf(run, proof, {}), kind: "step", caption: sentence.replace(/^t/, "T") }];
}

function answerSlides(run: SketchRun, answer: Answer | null): Slide[] {
  const { question } = run.sketch;
  const written = question?.answer ?? null;
  if (answer === null)
    return written === null ? [] : [{ ...wholeOf(run, [], {}), kind: "answer", caption: written }];
  const { proof, sentence, why } = answer;
  const script: Script =
    question?.topic.kind === "order"
      ? { concurrent: firstEvents(run, proof), cut: undefined, clocks: "none" }
      : { clocks: "none" };
  const slide: Slide = {
    ...wholeOf(run, proof, script),
    kind: "answer",
    caption: sentence.replace(/^the /, "The "),
    text: written,
  };
  return why === null
    ? [slide]
    : [slide, { ...wholeOf(run, proof, { ...calm(run), cut: undefined }), kind: "why", caption: why }];
}

/** Nothing stands out, unless the sketch is so long that its events would not be found. */
const calm = ({ sketch }: SketchRun): Script => (isLong(sketch) ? {} : { look: [] });

const firstEvents = ({ ofItem }: SketchRun, items: readonly Item[]) =>
  items.map((item) => ofItem.get(item)![0]!);

/** A slide with the whole diagram, in which `loud` stands out. */
const wholeOf = (run: SketchRun, loud: readonly Item[], script: Script) =>
  slideOf(run, loud, () => ({ ...overviewScript(run, loud), look: firstEvents(run, loud), ...script }));

/** `about`: the items that the caption speaks of. `last`: the last item that is drawn. */
function slideOf(
  run: SketchRun,
  about: readonly Item[],
  script: () => Script,
  last?: Item,
): Omit<Slide, "kind" | "caption"> {
  let panels: readonly Panel[] | undefined;
  return {
    text: null,
    events: firstEvents(run, about).map(({ id }) => id),
    at: last === undefined ? null : run.ofItem.get(last)![0]!.at,
    panels: () =>
      (panels ??= [{ heading: null, figure: sketchDiagram(run, script(), last), isChanged: false }]),
  };
}
