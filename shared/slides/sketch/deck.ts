/** Makes the deck of a sketch: the whole diagram, the question, the steps, the answer, and what the clocks say about it. */
import type { Source } from "../../contract/source.ts";
import { answerOf, verdictOf } from "../../sketch/answer.ts";
import { validSketch } from "../../sketch/parse.ts";
import { stepsOf } from "../../sketch/steps.ts";
import type { Item } from "../../sketch/types.ts";
import type { Script } from "../diagram/script.ts";
import type { Deck, Panel, Slide } from "../types.ts";
import { runOf, sketchDiagram, type SketchRun } from "./diagram.ts";

/** The events follow from the text, and have the same ids as in its session. Throws LabError when the text has an error. */
export function sketchDeck({ text, file }: Pick<Source, "text" | "file">): Deck {
  const { sketch } = validSketch(text, file);
  const run = runOf(sketch);
  const title = sketch.title ?? (file.replace(/^.*[\\/]/, "").replace(/\.\w+$/, "") || "Sketch");
  const { question } = sketch;
  const answer = answerOf(sketch);
  const plain = question === null ? {} : ({ clocks: "none", cut: undefined } as const);
  const slides: Slide[] = [
    { ...slideOf(run, [], plain), kind: "scene", caption: title },
    ...(question === null
      ? []
      : [{ ...slideOf(run, [], plain), kind: "question", caption: question.text } as const]),
    ...stepsOf(sketch).map(({ caption, items }): Slide => ({
      ...slideOf(run, items, { cut: undefined }, items.at(-1)),
      kind: "step",
      caption,
    })),
    ...endOf(run),
  ];
  const notes = [answer?.sentence, answer?.why, question?.answer].filter((each) => each != null).join(" ");
  return {
    title,
    notes: notes || null,
    choices: answer?.choices ?? [],
    right: answer?.right ?? null,
    slides,
    problems: [],
  };
}

function endOf(run: SketchRun): Slide[] {
  const { sketch, ofItem } = run;
  const { question, cut } = sketch;
  const [answer, slides] = [answerOf(sketch), [] as Slide[]];
  if (cut !== null && question?.topic.kind !== "cut") {
    const { proof, sentence } = verdictOf(sketch, cut);
    slides.push({ ...slideOf(run, proof, {}), kind: "step", caption: sentence.replace(/^t/, "T") });
  }
  if (question === null) return slides;
  if (answer === null)
    return question.answer === null
      ? slides
      : [...slides, { ...slideOf(run, [], {}), kind: "answer", caption: question.answer }];
  const pair: Script =
    question.topic.kind === "order"
      ? { concurrent: answer.proof.map((item) => ofItem.get(item)![0]!), cut: undefined }
      : {};
  slides.push({
    ...slideOf(run, answer.proof, { ...pair, clocks: "none" }),
    kind: "answer",
    caption: answer.sentence,
    text: question.answer,
  });
  if (answer.why !== null)
    slides.push({ ...slideOf(run, answer.proof, { ...pair, look: [] }), kind: "why", caption: answer.why });
  return slides;
}

/** `loud`: the items that stand out. `last`: the last item that is drawn. */
function slideOf(
  run: SketchRun,
  loud: readonly Item[],
  script: Script,
  last?: Item,
): Omit<Slide, "kind" | "caption"> {
  const look = loud.flatMap((item) => run.ofItem.get(item)!);
  let panels: readonly Panel[] | undefined;
  return {
    text: null,
    events: loud.map((item) => run.ofItem.get(item)![0]!.id),
    at: last === undefined ? null : run.ofItem.get(last)![0]!.at,
    panels: () =>
      (panels ??= [
        { heading: null, figure: sketchDiagram(run, { look, ...script }, last), isChanged: false },
      ]),
  };
}
