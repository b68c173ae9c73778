/**
 * The deck of a saved demonstration. It has one slide for each step of its file, as every default deck has, so that a
 * link to a slide keeps its meaning. It opens at the first one that shows something.
 */
import type { RecordedEvent } from "../../events/event.ts";
import { labActions } from "../../scenario/schema/actions.ts";
import { capitalised } from "../../text/phrases.ts";
import { type DemonstrationStep, stepsOf as chosenSteps } from "../../trace/demonstration/steps.ts";
import { timeOrder } from "../../trace/event-log.ts";
import { outlineOf } from "../../trace/outline/outline.ts";
import { stepText } from "../../trace/words/sentences.ts";
import { captionOf, endOf, slideAt, textOf } from "./demonstration.ts";
import { clientsOf } from "./diagram/figure.ts";
import type { Run } from "./shot.ts";
import { stepsOf } from "./steps.ts";
import type { Deck, Slide } from "./types.ts";

/** For each step of the file, those of the demonstration. A request or an order may arrive when the next has begun. */
function chosenBy({ scenario, eventLog }: Run): DemonstrationStep[][] {
  const left = new Set(chosenSteps(outlineOf(eventLog)));
  const eventOf = ({ row }: DemonstrationStep): RecordedEvent => eventLog.event(Math.min(...row.events))!;
  return stepsOf(eventLog).map(({ event, next }, index) => {
    const asked = (scenario.steps[index]?.do ?? []).filter(({ name }) => !(name in labActions));
    const later = [...left].filter(({ row }) => row.at >= event.at);
    const sent = later
      .filter(({ row }) => row.kind === "request" || row.kind === "note")
      .slice(0, asked.length);
    const own = later.filter(
      (step) => sent.includes(step) || next === undefined || timeOrder(eventOf(step), next) < 0,
    );
    for (const step of own) left.delete(step);
    return own;
  });
}

/** Takes the default deck of the run, and whether the run has met its expectations. */
export function asDemonstration(deck: Deck, run: Run, holds: boolean): Deck {
  const [chosen, clients] = [chosenBy(run), clientsOf(run.scenario, run.eventLog)];
  const before = deck.slides.findIndex(({ kind }) => kind === "step");
  let moment = run.start;
  const slides = deck.slides.map((slide, index): Slide => {
    const { step, kind } = slide;
    if (step !== undefined) {
      const own = chosen[index - before]!;
      const end = own.length > 0 ? endOf(run, own.at(-1)!) : (step.next ?? run.until(undefined).all.at(-1)!);
      if (timeOrder(moment, end) < 0) moment = end;
      const caption = own.length > 0 ? captionOf(run, own) : capitalised(stepText(step.event.detail));
      return { ...slide, ...slideAt(run, moment, clients), caption, text: textOf(run.eventLog, own) };
    }
    if (kind !== "answer" || !holds) return slide;
    // One expectation may read as a fact about this picture, although it is about an earlier moment.
    const verdict = "This run met its expectations.";
    const caption = run.scenario.answer?.trim() ?? "The end of the demonstration";
    return { ...slide, ...slideAt(run, moment, clients), caption, text: verdict };
  });
  const { summary, setting, predict } = run.scenario;
  const first = chosen.findIndex((own) => own.length > 0);
  const hasOpening = (summary ?? setting ?? predict) !== undefined || first === -1;
  return { ...deck, slides, isDemonstration: true, opensAt: hasOpening ? 0 : before + first };
}
