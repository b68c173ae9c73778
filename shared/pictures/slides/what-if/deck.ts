/** The slides of a what-if: the original run and the changed one, under a headline that compares them. */
import type { Source } from "../../../contract/source.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import type { Work } from "../../../work.ts";
import { type Side, sides } from "../../../trace/compare/comparison.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import type { Deck, Panel, Slide } from "../types.ts";
import { describeWhatIf, hitBy } from "./aims.ts";
import { type Outcome, outcomeOf } from "./outcome.ts";
import { ownFiguresOf } from "./own-figures.ts";
import { playingWhatIfs, whatIfFile, type WhatIfRuns } from "./runs.ts";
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
  side === "left" ? "The lesson's run" : questionOf(runs);

/** Says what a slide leaves out of one run. `before`: the part of that run on the slide before. */
function remarksOn({ side, begin, isLast }: Part, before: Part | undefined): string[] {
  const skipped = begin - (before?.end ?? 0);
  return [
    ...(skipped > 0 ? [`after ${plural(skipped, "step")} not drawn`] : []),
    ...(before !== undefined && skipped === 0 ? ["continued"] : []),
    ...(isLast ? [] : [side === "left" ? "without its end" : "more on the next slide"]),
  ];
}

/** The panels of each slide. */
function* diagramsOf(runs: WhatIfRuns, scripts: Scripts, outcome: Outcome): Work<Panel[][]> {
  const pages = yield* pagesOf(runs, scripts, outcome);
  return pages.map((parts, slide) =>
    parts.map((part) => {
      const remarks = remarksOn(
        part,
        pages[slide - 1]?.find(({ side }) => side === part.side),
      );
      if (part.side === "right" && scripts.repeats.some((event) => part.figure.leavesOut(event)))
        remarks.unshift("without repeats");
      if (scripts.undrawn > 0) remarks.push(`without ${plural(scripts.undrawn, "node")}`);
      const heading = `${nameOf(runs, part.side)}${remarks.length === 0 ? "" : `: ${remarks.join(", ")}`}`;
      return { heading, figure: part.figure, isChanged: part.side === "right" };
    }),
  );
}

function questionOf({ scenario, whatIfs, right }: WhatIfRuns): string {
  const met = whatIfs.filter((whatIf) => hitBy(right.eventLog, whatIf) !== undefined);
  return `What if ${listed(met.map((whatIf) => describeWhatIf(whatIf, scenario, right.eventLog)))}`;
}

/** `recorded`: the run that the slides show. Throws an error with a sentence when there is no such what-if. */
export function* whatIfDeck(
  source: Source,
  recorded: EventLog,
  whatIfs: readonly WhatIf[],
): Work<WhatIfDeck> {
  const runs = yield* playingWhatIfs(source, recorded, whatIfs);
  const ownFigures = ownFiguresOf(runs);
  const scripts = yield* scriptsOf(runs, ownFigures);
  yield 1;
  const outcome = outcomeOf(runs);
  const { headline: caption, text } = outcome;
  const diagrams = yield* diagramsOf(runs, scripts, outcome);
  const figures = ownFigures.map((both) =>
    sides.map((side): Panel => ({
      heading: `${nameOf(runs, side)}: (final state)`,
      figure: both[side],
      isChanged: side === "right",
    })),
  );
  // The picture that the class knows from the lesson comes first.
  const pages =
    runs.scenario.picture?.diagram === undefined ? [...figures, ...diagrams] : [...diagrams, ...figures];
  const slides = pages.map((panels): Slide => ({
    kind: "what-if",
    ...(panels.some(({ isChanged }) => isChanged)
      ? { caption, text }
      : { caption: "For comparison: without the change.", text: null }),
    events: [],
    at: null,
    panels: () => panels,
  }));
  // The name of a lesson waits for its answer. Its summary need not be true of the changed run.
  const title = `In the lesson: ${runs.scenario.summary ?? runs.scenario.name}`;
  const deck = { title, notes: null, choices: [], right: null, slides, problems: [] };
  return { runs, outcome, deck, file: () => whatIfFile(runs) };
}
