/**
 * Makes the deck of a lesson from its file and its run: the scene, the prediction, the steps, the answer, why, and the
 * runs in which one thing is changed.
 */
import { describeRecorded, type Source } from "../../contract/source.ts";
import { needsOwnAlgorithm, type ParsedLesson, parseLesson, ScenarioError } from "../../scenario/parse.ts";
import { hasSlides } from "../../scenario/has-slides.ts";
import { isOnlyReal } from "../../scenario/only-real.ts";
import type { ShotOptions } from "../../scenario/schema/slides.ts";
import { labelsOfSlides } from "../../scenario/slide-labels.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { EventLog } from "../../trace/event-log.ts";
import { filledInSentence } from "./diagram/fill-in.ts";
import { panelsOf } from "./figures.ts";
import { Run } from "./shot.ts";
import type { Deck, Panel, Slide } from "./types.ts";

/** The run of one of a lesson's changes. */
export interface ChangedRun {
  readonly eventLog: EventLog;
  readonly holds: boolean;
}

const unexpected = "This run did not go as the lesson expects, so its answer is not shown.";

/**
 * Null when the scenario has no slides. `simulated` come from ./changes.ts; until they are given, their slides have no
 * picture. The changes of real servers and of a user's algorithm have slides only when they were recorded.
 * Throws ScenarioError when the text is not a scenario.
 */
export function lessonDeck(
  source: Source,
  eventLog: EventLog,
  simulated: readonly ChangedRun[] = [],
): Deck | null {
  const parsed = parseLesson(source.text, source.file);
  const { scenario } = parsed;
  if (!hasSlides(scenario)) return null;
  const { name, setting, predict, answer, proof = {}, choices = [], right } = scenario;
  const run = new Run(scenario, eventLog);
  const needsRecording = isOnlyReal(scenario.cluster) || parsed.twins.some(needsOwnAlgorithm);
  const changes = needsRecording ? recordedChanges(source).slice(0, parsed.twins.length) : simulated;
  const twins = changes.map((twin, index) => new Run(parsed.twins[index]!, twin.eventLog));
  const text = joined(" ", setting, source.recorded && `This is a recording of ${source.recorded.server}.`);
  const scene = { ...slideOf(run, {}, run.start), text };
  const slides: Slide[] = [
    { ...scene, kind: "scene", caption: scenario.summary ?? name, path: ["picture"] },
    ...(predict === undefined ? [] : [{ ...scene, kind: "question", caption: predict.trim() } as const]),
    ...scenario.steps.flatMap((step, index) =>
      [step, ...(step.slides ?? [])].flatMap(({ caption, ...shot }, place): Slide[] => {
        if (caption === undefined || run.step(index) === undefined) return [];
        const path = ["steps", index, ...(place === 0 ? ["caption"] : ["slides", place - 1])];
        return [{ ...slideOf(run, shot, run.step(index + 1) ?? endOf(run)), kind: "step", caption, path }];
      }),
    ),
  ];
  if (!source.holds) slides.push({ ...slideOf(run, {}), kind: "answer", caption: unexpected });
  else {
    if (answer !== undefined)
      slides.push({ ...slideOf(run, proof), kind: "answer", caption: answer.trim(), path: ["proof"] });
    for (const [index, { caption, ...shot }] of (scenario.why ?? []).entries())
      slides.push({ ...slideOf(run, shot, endOf(run)), kind: "why", caption, path: ["why", index] });
    for (const [index, change] of (scenario.changes ?? []).entries()) {
      const [first, twin] = [slideOf(run, change.before ?? proof, endOf(run)), twins[index]];
      if (needsRecording && twin === undefined) continue;
      let made: readonly Panel[] | undefined;
      const panels = () =>
        twin === undefined
          ? []
          : (made ??= [
              headed(first.panels()[0]!, change.instead),
              { ...headed(slideOf(twin, change.proof).panels()[0]!, change.what), isChanged: true },
            ]);
      const caption = changes[index]?.holds === false ? unexpected : change.answer;
      slides.push({ ...first, kind: "change", caption, panels, path: ["changes", index] });
    }
  }
  return {
    title: name,
    teaser: scenario.summary,
    notes: joined("\n\n", scenario.about, describeRecorded(source)),
    choices,
    right: source.holds && right !== undefined ? choices.indexOf(right) : null,
    slides: slides.map(withFilledCaption),
    problems: source.holds ? problemsOf(source.file, parsed, run, twins) : [],
    ...(source.holds && { lesson: { ...parsed, file: source.file, seed: source.seed, run } }),
  };
}

const headed = (panel: Panel, heading: string): Panel => ({
  ...panel,
  heading: filledInSentence(heading, () => panel),
});

/** The headline of a change is about its second run. */
const withFilledCaption = (slide: Slide): Slide =>
  slide.kind !== "scene" && slide.kind !== "question"
    ? {
        ...slide,
        caption: filledInSentence(slide.caption, () => slide.panels()[slide.kind === "change" ? 1 : 0]),
      }
    : slide;

const recordedChanges = ({ recorded, changes = [] }: Source): ChangedRun[] =>
  (recorded?.changes ?? changes).map(({ events, holds }) => ({ eventLog: EventLog.of(events), holds }));

const joined = (gap: string, ...texts: readonly (string | null | undefined)[]): string | null =>
  texts.flatMap((text) => text?.trim() ?? []).join(gap) || null;

/** The moment of the answer. */
const endOf = (run: Run): RecordedEvent | undefined => run.labelled(run.scenario.proof?.until ?? "");

/** `usual`: the moment that is shown unless the options name one. */
function slideOf(run: Run, options: ShotOptions, usual?: RecordedEvent): Omit<Slide, "kind" | "caption"> {
  const moment = run.labelled(options.until ?? "") ?? usual;
  const look = (options.look ?? []).flatMap((name) => run.labelled(name) ?? []);
  let panels: readonly Panel[] | undefined;
  const compute = () =>
    panelsOf(run.scenario.picture, options.picture, {
      scenario: run.scenario,
      eventLog: run.until(moment),
      whole: run.until(endOf(run)),
      start: run.start,
      look,
      labelled: (name) => run.labelled(name),
    });
  return {
    text: null,
    events: look.map(({ id }) => id),
    at: moment?.at ?? null,
    panels: () => (panels ??= compute()),
  };
}

function problemsOf(file: string, parsed: ParsedLesson, run: Run, twins: readonly Run[]): string[] {
  const absent = labelsOfSlides(run.scenario).filter(({ name, change }) => {
    const its = change === null ? run : twins[change];
    return its !== undefined && its.labelled(name) === undefined;
  });
  return absent.map(
    ({ name, path }) =>
      new ScenarioError(
        file,
        parsed.lineOf(path),
        `no event of this run matches the label "${name}": correct it under "label"`,
      ).message,
  );
}
