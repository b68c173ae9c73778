/** The picture checks of the improvised sessions, applied to each diagram of a what-if. */
import { sizeFor } from "../../../shared/pictures/slides/draw-slide.ts";
import { sizeMin } from "../../../shared/pictures/slides/types.ts";
import { priorities } from "../../../shared/pictures/story/picture/priorities.ts";
import { coveredTexts } from "../improvised/labels/geometry.ts";
import { missingWords } from "../improvised/labels/words.ts";
import { faultRules } from "../improvised/story/faults.ts";
import { Truth } from "../improvised/story/truth.ts";
import { diagramsIn, misplacedLabels, type SeenDiagram } from "../pictures/slides/label-owners.ts";
import { checkGeometry } from "./geometry.ts";
import type { Tried } from "./offers.ts";
import { changesIn } from "./results.ts";

/**
 * What the window owes and a slide does not. A lesson's rules and slow links set its stage, and only the messages that they hit are
 * drawn. A cross needs no word "lost", a request without a row has no outcome, and a restart may have the lesson's words.
 */
const windowOnly =
  /^(fault missing: (rule |link \S+ slow)|loss without words|request without outcome|restart:)/;

function flawsOf({ figure, picture, canvas, isChanged }: SeenDiagram, runs: Tried["runs"]): string[] {
  const { story, eventLog, from, nodes } = figure;
  const faults = story.faults.filter((fault) => !("node" in fault) || nodes.includes(fault.node));
  const seen = { story: { ...story, faults }, picture, size: { ...canvas, em: sizeMin } };
  const row = { at: from!.at, subject: { span: { from: from!.at, to: eventLog.last } } };
  // The rules know a fault by its usual words, which a lesson may replace.
  const plain = {
    ...story,
    faults: story.faults.map((fault) => ({ ...fault, text: fault.usualText ?? fault.text })),
  };
  // A message may end on a later slide.
  const ends = runs[isChanged ? "right" : "left"].eventLog.all.filter(
    ({ type, id }) => (type === "receive" || type === "lost") && eventLog.event(id) === undefined,
  );
  const truth = new Truth([...eventLog.all, ...ends.map((end) => ({ ...end, at: Infinity }))], {
    isComplete: true,
  });
  return [
    ...picture.missing.map((text) => `label dropped: "${text}"`),
    ...coveredTexts(seen),
    ...missingWords(seen),
    ...misplacedLabels(picture),
    ...faultRules.flatMap((rule) => [...rule({ story: plain, picture, row }, truth)]),
  ].filter((flaw) => !windowOnly.test(flaw));
}

export function checkPictures({ deck, runs }: Tried): string[] {
  const diagrams = diagramsIn(deck, sizeFor(16, 9));
  const changed = diagrams.find(({ isChanged }) => isChanged);
  if (changed === undefined)
    return changesIn(runs).every(({ name }) => name === "kill") ? [] : ["change not drawn: no diagram"];
  const flaws = diagrams.flatMap((seen) =>
    flawsOf(seen, runs).map((flaw) => `${flaw} (slide ${seen.slide})`),
  );
  const isChangeDrawn = changed.picture.labels.some(
    ({ label }) =>
      label.lines[0]!.text === "crashes" ||
      (label.priority === priorities.accentedMessage && /(lost| late)$/.test(label.lines.at(-1)!.text)),
  );
  if (!isChangeDrawn) flaws.push("change not drawn: in the first diagram");
  return [...new Set(flaws), ...checkGeometry(diagrams)];
}
