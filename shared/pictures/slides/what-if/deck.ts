/** The slides of a what-if: the original run and the changed one, under a headline that compares them. */
import type { Source } from "../../../contract/source.ts";
import { kindOutcomeOf } from "../../../kinds/outcomes.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import type { Work } from "../../../work.ts";
import { type Side, sides } from "../../../trace/compare/comparison.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isReply, isRequest } from "../../../trace/requests.ts";
import type { Deck, Panel, Slide } from "../types.ts";
import { describeWhatIf, hitBy } from "./aims.ts";
import {
  answerCaptionOf,
  type Caption,
  captionsOf,
  finalCaptionOf,
  sequelOf,
  withRemark,
} from "./captions.ts";
import { isFailedRequest } from "./failed-requests.ts";
import { type Outcome, outcomeOf } from "./outcome.ts";
import { ownFiguresOf } from "./own-figures.ts";
import { playingWhatIfs, whatIfFile, type WhatIfRuns, withFailedRequests } from "./runs.ts";
import { pagesOf, type Part } from "./pages.ts";
import { type Scripts, scriptsOf } from "./scripts.ts";

export interface WhatIfDeck {
  readonly runs: WhatIfRuns;
  readonly outcome: Outcome;
  readonly deck: Deck;
  /** The text of a scenario with the changed run. */
  file(): string;
}

const nameOf = (runs: WhatIfRuns, side: Side): string =>
  side === "left" ? "The lesson's run" : `What if ${changesOf(runs)}`;

/** True if it has no step and no failed request. */
const isBlank = ({ figure: { story } }: Part): boolean =>
  story.marks.length === 0 && story.faults.every(({ kind }) => kind !== "act");

/** Says what a slide leaves out of one run. `before`: the part on the slide before. */
function panelOf(runs: WhatIfRuns, scripts: Scripts, part: Part, before: Part | undefined): Panel {
  const { side, begin, isLast, figure } = part;
  const isChanged = side === "right";
  const remarks: string[] = [];
  if (before !== undefined)
    remarks.push(begin === before.end && !isBlank(before) ? "continued" : "later in the run");
  else if (begin > 0 || !isLast) remarks.push("around the change");
  if (isChanged && scripts.repeats.some((event) => figure.leavesOut(event))) remarks.push("without repeats");
  if (scripts.undrawn > 0) remarks.push(`${plural(scripts.undrawn, "other node")} not drawn`);
  else if (begin > 0 || !isLast) {
    const senders = [...new Set([...part.bystanders, ...figure.undrawnSenders()])].sort();
    if (senders.length > 0) remarks.push(`messages of ${listed(senders)} not drawn`);
  }
  if (isChanged && remarks.length < 2) remarks.push("time not to scale");
  const heading = `${nameOf(runs, side)}${remarks.length === 0 ? "" : `: ${remarks.join(", ")}`}`;
  return { heading, figure, isChanged };
}

/** A lesson's own figure shows the headline, and what nodes tell their clients. These events are left for the diagrams. */
const reasonsIn = ({ told, headline, events: named }: Outcome): RecordedEvent[] => [
  ...named.filter(isFailedRequest).slice(0, 1),
  ...told
    .filter(({ sentence }) => !headline.includes(sentence))
    .flatMap(({ events, isOfWhole }) =>
      isOfWhole && events.every((event) => isRequest(event) || isReply(event)) ? [] : events,
    ),
];

/** A sentence about a step that the arrows of a diagram do not explain. */
function remarkOn({ scenario, right }: WhatIfRuns, { figure }: Part): string | null {
  const { arrows, stubs } = figure.story;
  const ends = [...arrows.map(({ to }) => to.events[0]!), ...stubs.flatMap(({ events }) => events)];
  return kindOutcomeOf(scenario.cluster).remarkOnDiagram?.(right.eventLog, ends) ?? null;
}

const slideOf = (words: Caption, panels: readonly Panel[]): Slide => ({
  kind: "what-if",
  ...words,
  events: [],
  at: null,
  panels: () => panels,
});

function changesOf({ scenario, whatIfs, right }: WhatIfRuns): string {
  const met = whatIfs.filter((whatIf) => hitBy(right.eventLog, whatIf) !== undefined);
  return listed(met.map((whatIf) => describeWhatIf(whatIf, scenario, right.eventLog)));
}

/** `recorded`: the run that the slides show. Throws an error with a sentence when there is no such what-if. */
export function* whatIfDeck(
  source: Source,
  recorded: EventLog,
  whatIfs: readonly WhatIf[],
): Work<WhatIfDeck> {
  const played = yield* playingWhatIfs(source, recorded, whatIfs);
  const runs = withFailedRequests(played);
  const outcome = outcomeOf(runs);
  yield 1;
  const isCrash = runs.whatIfs.every((whatIf) => "crash" in whatIf);
  const ownFigures = ownFiguresOf(runs, outcome.events).filter(
    ({ right }) => isCrash || right.simplifiesMessages !== true,
  );
  // The picture that the class knows from the lesson comes first.
  const opensWithFigure = ownFigures.length > 0 && runs.scenario.picture?.diagram === undefined;
  const scripts = yield* scriptsOf(runs, ownFigures, outcome.events);
  // A figure marks a crashed node. If no sentence names a step, a diagram would show nothing of its words.
  const marksCrash = opensWithFigure && isCrash && ownFigures[0]!.right.hidesCrashes !== true;
  const drafts =
    marksCrash && reasonsIn(outcome).length === 0
      ? []
      : yield* pagesOf(runs, scripts, outcome, opensWithFigure ? reasonsIn(outcome) : outcome.events);
  // Nor would one of empty lanes.
  const needsDiagram = !marksCrash || drafts.flat().some(({ figure }) => figure.story.marks.length > 0);
  const pages = needsDiagram ? drafts : [];
  const captions = captionsOf(
    pages.map((parts) => parts.at(-1)!),
    outcome,
    changesOf(runs),
  );
  const answer = answerCaptionOf(outcome, opensWithFigure, captions.slice(1));
  const diagrams = pages.flatMap((parts, index) => {
    const changed = parts.at(-1)!;
    if (marksCrash && index === 0 && pages.length > 1 && isBlank(changed)) return [];
    const isWhole = changed.begin === 0 && changed.isLast && scripts.undrawn === 0;
    const hasAnswer = index === 0 && (!opensWithFigure || isWhole);
    const words = hasAnswer ? answer : captions[index]!;
    const sequel = index === pages.length - 1 ? sequelOf(changed, outcome) : undefined;
    // Behind a reason, the remark would seem to be a part of it.
    const remark = index === 0 && words.text === null ? remarkOn(runs, changed) : null;
    return slideOf(
      withRemark(words, sequel ?? remark),
      parts.map((part) => panelOf(runs, scripts, part, pages[index - 1]?.at(-1))),
    );
  });
  const final = needsDiagram ? finalCaptionOf(outcome) : { caption: outcome.headline, text: outcome.text };
  const text = final.text ?? kindOutcomeOf(runs.scenario.cluster).remarkOnEnd?.(runs.right.eventLog) ?? null;
  const figures = ownFigures.map((both) => {
    const panels = sides.map((side): Panel => ({
      // Half a slide may need two lines. A number stays with its unit.
      heading: `${nameOf(runs, side).replaceAll(/ (m?s) late/g, "\u00a0$1\u00a0late")}: (${both[side].extent ?? "final state"})`,
      figure: both[side],
      isChanged: side === "right",
    }));
    return slideOf({ ...final, text }, both.right.needsWholeSlide === true ? panels.slice(1) : panels);
  });
  const slides = opensWithFigure ? [...figures, ...diagrams] : [...diagrams, ...figures];
  // The name of a lesson waits for its answer. Its summary need not be true of the changed run.
  const title = `In the lesson: ${runs.scenario.summary ?? runs.scenario.name}`;
  const deck = { title, notes: null, choices: [], right: null, slides, problems: [] };
  return { runs: played, outcome, deck, file: () => whatIfFile(played) };
}
