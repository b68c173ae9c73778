/** Makes a deck for a scenario that has no slides of its own: the scene, its question, each step, and the verdict. */
import type { Source } from "../../contract/source.ts";
import type { Scenario } from "../../scenario/schema.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import type { History } from "../../trace/history.ts";
import { stepText } from "../../trace/sentences.ts";
import { shortened } from "../story/labels.ts";
import { Diagram } from "./diagram/diagram.ts";
import { Run } from "./shot.ts";
import { keysAt, stepsOf } from "./steps.ts";
import type { Deck, Panel, Slide } from "./types.ts";

/** More marks than these cannot be told apart on a slide. */
const marksMax = 20;
/** A step may have many actions, and a headline has three lines. */
const lettersMax = 170;

/** A storm is seen as a whole in the lab, unless it has a question or an answer. */
export const hasDefaultDeck = ({ steps, storm, predict, answer }: Scenario): boolean =>
  (steps.length > 0 && storm === undefined) || predict !== undefined || answer !== undefined;

export function defaultDeck(scenario: Scenario, { holds }: Source, history: History): Deck {
  const { name, summary, setting, predict, answer, about, choices = [], right } = scenario;
  const run = new Run(scenario, history);
  const scene = { ...slideOf(run, run.start), text: setting?.trim() ?? null };
  const steps = stepsOf(history).map((step, index): Slide => {
    const look = (scenario.steps[index]?.look ?? []).flatMap((label) => run.labelled(label) ?? []);
    const caption = shortened(`Step ${index + 1}: ${stepText(step.event.detail)}`, lettersMax);
    return { ...slideOf(run, step.next, look), kind: "step", caption, step };
  });
  const verdict = holds
    ? (answer?.trim() ?? "This run met its expectations.")
    : "This run did not meet its expectations.";
  return {
    title: name,
    teaser: summary,
    isDefault: true,
    notes: about?.trim() ?? null,
    choices,
    right: holds && right !== undefined ? choices.indexOf(right) : null,
    slides: [
      { ...scene, kind: "scene", caption: summary ?? name },
      ...(predict === undefined ? [] : [{ ...scene, kind: "question", caption: predict.trim() } as const]),
      ...steps,
      { ...slideOf(run), kind: "answer", caption: verdict },
    ],
    problems: [],
  };
}

/** Without a moment, it shows the end of the run. */
function slideOf(
  run: Run,
  moment?: RecordedEvent,
  look: readonly RecordedEvent[] = [],
): Omit<Slide, "kind" | "caption"> {
  let panels: readonly Panel[] | undefined;
  return {
    text: null,
    events: look.map(({ id }) => id),
    at: moment?.at ?? null,
    panels: () => (panels ??= [{ heading: null, figure: diagramOf(run, moment, look), isChanged: false }]),
  };
}

/** A short run has one scale on all slides. Of a longer one, each slide shows what happened last. */
function diagramOf(run: Run, moment: RecordedEvent | undefined, look: readonly RecordedEvent[]): Diagram {
  const [history, whole] = [run.until(moment), run.until(undefined)];
  const scriptOf = (part: History) => ({ from: run.start, keys: keysAt(part, part.last), look });
  const marksIn = (part: History) => new Diagram(part, scriptOf(part)).story.marks;
  if (marksIn(whole).length <= marksMax) return new Diagram(history, { ...scriptOf(history), whole });
  const from = marksIn(history).at(-marksMax)?.events[0] ?? run.start;
  return new Diagram(history, { ...scriptOf(history), from });
}
