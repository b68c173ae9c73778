/** Makes a deck for a scenario that has no slides of its own: the scene, its question, each step, and the verdict. */
import type { Source } from "../../contract/source.ts";
import type { Key } from "../../ids.ts";
import type { Scenario } from "../../scenario/schema.ts";
import { capitalised } from "../../text/phrases.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { type EventLog, timeOrder } from "../../trace/event-log.ts";
import { isDemonstration } from "../../trace/demonstration/steps.ts";
import { outlineOf } from "../../trace/outline/outline.ts";
import { isReply, isRequest, requestOf } from "../../trace/clients/requests.ts";
import { stepText } from "../../trace/words/sentences.ts";
import { shortened } from "../story/labels.ts";
import type { Story } from "../story/types.ts";
import { asDemonstration } from "./demonstration-deck.ts";
import { Diagram } from "./diagram/diagram.ts";
import { clientsOf } from "./diagram/figure.ts";
import { Run } from "./shot.ts";
import { stepsOf } from "./steps.ts";
import { type Deck, type Figure, lettersMax, marksMax, type Panel, type Slide } from "./types.ts";

/** The text below the headline leaves most of the slide to the picture. */
const textLettersMax = 150;

/** A storm is seen as a whole in the lab, unless it has a question or an answer. */
export const hasDefaultDeck = ({ steps, storm, predict, answer }: Scenario): boolean =>
  (steps.length > 0 && storm === undefined) || predict !== undefined || answer !== undefined;

export function defaultDeck(scenario: Scenario, source: Source, eventLog: EventLog): Deck {
  const { name, summary, setting, predict, about, choices = [], right } = scenario;
  const run = new Run(scenario, eventLog);
  const scene = { ...slideOf(run, run.start, []), text: setting?.trim() ?? null };
  const steps = stepsOf(eventLog).map((step, index): Slide => {
    const look = (scenario.steps[index]?.look ?? []).flatMap((label) => run.labelled(label) ?? []);
    const caption = shortened(`Step ${index + 1}: ${stepText(step.event.detail)}`, lettersMax);
    return { ...slideOf(run, step.next, look), kind: "step", caption, step };
  });
  const deck: Deck = {
    title: name,
    teaser: summary,
    isDefault: true,
    notes: about?.trim() ?? null,
    choices,
    right: source.holds && right !== undefined ? choices.indexOf(right) : null,
    slides: [
      { ...scene, kind: "scene", caption: summary ?? name },
      ...(predict === undefined ? [] : [{ ...scene, kind: "question", caption: predict.trim() } as const]),
      ...steps,
      verdictSlide(run, source),
    ],
    problems: [],
  };
  return isDemonstration(outlineOf(eventLog)) ? asDemonstration(deck, run, source.holds) : deck;
}

/** Each is followed by an expectation, which must not read as a fact unless it held. */
const verdictTitles = {
  holds: "As expected",
  violated: "Violated. Expected",
  unknown: "Not decided. Expected",
};

/** Says what was found, and marks the events that prove it. */
function verdictSlide(run: Run, { holds, finding }: Source): Slide {
  const answer = holds ? run.scenario.answer?.trim() : undefined;
  if (finding === undefined) {
    // Such a session does not say whether an expectation was violated or could not be decided.
    const verdict = holds
      ? "This run met its expectations."
      : "This run did not confirm all its expectations.";
    return { ...slideOf(run, undefined, []), kind: "answer", caption: answer ?? verdict };
  }
  const { verdict, expected } = finding;
  const headline =
    expected === null ? "This run cannot be judged." : `${verdictTitles[verdict]}: ${expected}.`;
  const proof = finding.proof
    .flatMap((id) => run.eventLog.event(id) ?? [])
    .filter(({ node }) => node !== labLane)
    .toSorted(timeOrder)
    .slice(-marksMax);
  const figure = () => (proof.length === 0 ? diagramOf(run, undefined, []) : proofDiagram(run, proof));
  return {
    ...slideOf(run, undefined, proof, figure),
    kind: "answer",
    caption: answer ?? shortened(headline, lettersMax),
    text: firstSentences(answer === undefined ? finding.found : `${headline} ${finding.found}`),
  };
}

/** The story up to the end of a proof. Where that is too long for a slide, it has only the proof's own steps. */
function proofDiagram(run: Run, proof: readonly RecordedEvent[]): Diagram {
  const requests = new Set(proof.map(requestOf));
  const ends = run.eventLog.all.filter(
    (event) => (isRequest(event) || isReply(event)) && requests.has(requestOf(event)),
  );
  const look = [...new Set([...proof, ...ends])].sort(timeOrder);
  const eventLog = run.until(look.at(-1));
  const keys = [...new Set(look.flatMap(({ key }) => key ?? []))];
  const whole = { from: run.start, keys, look };
  const fits = new Diagram(eventLog, whole).story.marks.length <= marksMax;
  const script = fits ? whole : { ...whole, from: look[0]!, only: look };
  const withBars = new Diagram(eventLog, { ...script, clients: clientsOf(run.scenario, eventLog) });
  return hasOverlappingBars(withBars.story) ? new Diagram(eventLog, script) : withBars;
}

/** Clients without a name share one row, in which concurrent requests would cover each other. */
const hasOverlappingBars = ({ bars }: Story): boolean =>
  bars.some((a) =>
    bars.some((b) => a !== b && a.client === b.client && a.from <= b.from && b.from < (a.to ?? Infinity)),
  );

/** As many whole sentences as have room. */
function firstSentences(text: string): string {
  const line = shortened(capitalised(text), textLettersMax);
  return (line.endsWith("…") ? /^.*\.(?= )/.exec(line)?.[0] : undefined) ?? line;
}

/** Without a moment, it shows the end of the run. */
function slideOf(
  run: Run,
  moment: RecordedEvent | undefined,
  look: readonly RecordedEvent[],
  diagram = (): Figure => diagramOf(run, moment, look),
): Omit<Slide, "kind" | "caption"> {
  let panels: readonly Panel[] | undefined;
  return {
    text: null,
    events: look.map(({ id }) => id),
    at: moment?.at ?? null,
    panels: () => (panels ??= [{ heading: null, figure: diagram(), isChanged: false }]),
  };
}

/** The keys of the outline's rows in the last step before a moment that has any. The lanes follow the newest row. */
function keysOfLastStep({ eventLog }: Run, moment: RecordedEvent | undefined): Key[] {
  const rows = outlineOf(eventLog).rows.filter(
    ({ kind, subject }) => subject.key !== null && kind !== "repair",
  );
  const past = rows.filter(({ at }) => at < (moment?.at ?? Infinity));
  const newest = past.at(-1) ?? rows[0];
  if (newest === undefined) return [];
  const since = stepsOf(eventLog).findLast(({ event }) => event.at <= newest.at)?.event.at ?? newest.at;
  return [...new Set([newest, ...past.filter(({ at }) => at >= since)].map(({ subject }) => subject.key!))];
}

/** A short run has one scale on all slides. Of a longer one, each slide shows what happened last. */
function diagramOf(run: Run, moment: RecordedEvent | undefined, look: readonly RecordedEvent[]): Diagram {
  const [eventLog, whole] = [run.until(moment), run.until(undefined)];
  const script = { from: run.start, keys: keysOfLastStep(run, moment), look };
  const marksIn = (part: EventLog) => new Diagram(part, script).story.marks;
  if (marksIn(whole).length <= marksMax) return new Diagram(eventLog, { ...script, whole });
  const from = marksIn(eventLog).at(-marksMax)?.events[0] ?? run.start;
  return new Diagram(eventLog, { ...script, from });
}
