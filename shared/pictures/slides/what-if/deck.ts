/** The slides of a what-if: a result with its reason and its diagram, and behind links the table and both runs. */
import type { Source } from "../../../contract/source.ts";
import { questionsAbout } from "../../../explain/causes/questions.ts";
import { type Explanation, Inquiry } from "../../../explain/explanation.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import { listed } from "../../../text/listed.ts";
import { withCommas } from "../../../text/phrases.ts";
import type { Side } from "../../../trace/compare/comparison.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { Causality } from "../../../trace/order/causality.ts";
import { sentenceOf } from "../../../trace/words/sentences.ts";
import type { Work } from "../../../work.ts";
import type { Deck, SlideLink } from "../types.ts";
import { describeWhatIf, hitBy } from "./aims.ts";
import { eventsOfRow } from "./chains.ts";
import { compare, type Comparison, type Row, withControl } from "./comparison.ts";
import { decisionsOf, lackedBy } from "./decisions.ts";
import { runDiagrams, toldEvents } from "./diagrams.ts";
import { headlineOf } from "./headline.ts";
import { type Decisions, type Reason, reasonOf } from "./reason.ts";
import { headlineRemarks, tableRemarks } from "./remarks.ts";
import { type OwnSlide, resultSlides } from "./result-slides.ts";
import { lessonAsLongAs, playingControl, playingWhatIfs, whatIfFile, type WhatIfRuns } from "./runs.ts";
import { drawingOf } from "./script.ts";
import { cellsOf, resultColumns } from "./table.ts";
import { headlineRow, nearestRow } from "./told-rows.ts";

export interface WhatIfDeck {
  readonly runs: WhatIfRuns;
  readonly comparison: Comparison;
  readonly deck: Deck;
  /** The rows of the first slide's headline, and its reason. */
  readonly told: readonly Row[];
  readonly reason: Reason | null;
  /** Of the changed run. It has what Why has left out. */
  readonly inquiry: Inquiry;
  /** The text of a scenario with the changed run. */
  file(): string;
}

/** The rows on a slide of results or of steps. */
const rowsMax = { results: 9, steps: 14 };

const once = <Value>(make: () => Value): (() => Value) => {
  let made: Value | undefined;
  return () => (made ??= make());
};

const inPages = <Item>(items: readonly Item[], size: number): Item[][] =>
  Array.from({ length: Math.max(1, Math.ceil(items.length / size)) }, (_, page) =>
    items.slice(page * size, (page + 1) * size),
  );

/** The decks of one what-if, which link to each other. */
class Views {
  readonly #played: WhatIfRuns;
  readonly #comparison: Comparison;
  readonly inquiry: Inquiry;
  readonly #title: string;
  readonly #decisions: Decisions;

  constructor(played: WhatIfRuns, comparison: Comparison, decisions: Decisions) {
    const { eventLog, scenario } = comparison.runs.right;
    this.#played = played;
    this.#comparison = comparison;
    this.inquiry = new Inquiry(eventLog, new Causality(eventLog));
    const met = played.whatIfs.filter((whatIf) => hitBy(eventLog, whatIf) !== undefined);
    this.#title = `What if ${listed(met.map((whatIf) => describeWhatIf(whatIf, scenario, eventLog)))}?`;
    this.#decisions = decisions;
  }

  readonly main = once(() => {
    const row = headlineRow(this.#comparison);
    return this.#ofRow(row, nearestRow(this.#comparison, row));
  });

  #deck(
    slides: readonly OwnSlide[],
    first: readonly SlideLink[] = [{ text: "What changed", deck: () => this.main().deck }],
  ): Deck {
    const links = [
      ...first,
      { text: "The lesson's run", deck: () => this.#run("left") },
      { text: "The whole run", deck: () => this.#run("right") },
      { text: "All results", deck: () => this.#results() },
      { text: "All steps", deck: () => this.#steps() },
    ];
    const usual = { kind: "what-if", text: null, events: [], at: null, panels: () => [], links } as const;
    return {
      title: this.#title,
      notes: null,
      choices: [],
      right: null,
      problems: [],
      slides: slides.map((slide) => ({ ...usual, ...slide })),
    };
  }

  #ofRow(row: Row, nearest = row): Pick<WhatIfDeck, "deck" | "told" | "reason"> {
    const comparison = this.#comparison;
    const { headline, instead, rows } = headlineOf(row, comparison);
    const why = eventsOfRow(comparison.runs.right, nearest.right)
      .toReversed()
      .flatMap((event) => questionsAbout(this.inquiry, event))
      .find(({ kind }) => !["knowledge", "outage", "recovery"].includes(kind))
      ?.explain();
    const told = { rows, nearest, why };
    const reason = reasonOf(this.inquiry, comparison, this.#decisions, told);
    const [first, ...others] = resultSlides(this.#played, comparison, headline, told, reason);
    const words = { instead, text: reason?.text ?? null, remarks: headlineRemarks(comparison, rows) };
    const links = why === undefined ? [] : [{ text: "Why?", deck: () => this.#why(why) }];
    return { deck: this.#deck([{ ...first!, ...words }, ...others], links), told: rows, reason };
  }

  #why({ question, answer, sentences }: Explanation): Deck {
    const rows = sentences.map(({ words }) => ({ cells: [{ text: words, fill: "text" }] }));
    return this.#deck(
      inPages(rows, rowsMax.results).map((page) => ({
        caption: question,
        text: answer,
        table: { columns: [], rows: page },
      })),
    );
  }

  #results(): Deck {
    const tableRowOf = (row: Row) => ({ cells: cellsOf(row), deck: () => this.#ofRow(row).deck });
    return this.#deck(
      inPages(this.#comparison.rows, rowsMax.results).map((rows) => ({
        caption: "All results",
        table: { columns: resultColumns, rows: rows.map(tableRowOf) },
        remarks: tableRemarks(this.#comparison, rows),
      })),
    );
  }

  #run(side: Side): Deck {
    const isChanged = side === "right";
    return this.#deck(
      runDiagrams(drawingOf(this.#played, this.#comparison, side)).map((figure) => ({
        caption: isChanged ? "The whole run, with the change" : "The lesson's run, without the change",
        panels: once(() => [{ heading: null, figure: figure(), isChanged }]),
      })),
    );
  }

  #steps(): Deck {
    const { eventLog, start } = this.#comparison.runs.right;
    const rows = toldEvents(drawingOf(this.#played, this.#comparison, "right")).map((event) => ({
      cells: [
        { text: `${withCommas(Math.round(event.at - start.at))} ms`, fill: "text-3" },
        { text: sentenceOf(event, eventLog), fill: "text" },
      ],
      isChosen: this.#comparison.runs.hits.includes(event),
    }));
    const footnote = "Without idle heartbeats and gossip";
    return this.#deck(
      inPages(rows, rowsMax.steps).map((page) => ({
        caption: "All steps",
        footnote,
        table: { columns: [], rows: page },
      })),
    );
  }
}

/** `recorded`: the run that the slides show. Throws an error with a sentence when there is no such what-if. */
export function* whatIfDeck(
  source: Source,
  recorded: EventLog,
  whatIfs: readonly WhatIf[],
): Work<WhatIfDeck> {
  const runs = yield* playingWhatIfs(source, recorded, whatIfs);
  const plain = compare(runs);
  const all = yield* decisionsOf(plain.runs.right.eventLog);
  const later = all.filter(({ event }) => timeOrder(plain.runs.hits[0]!, event) < 0);
  const lacked = later.length === 0 ? [] : lackedBy(yield* decisionsOf(lessonAsLongAs(runs)), later);
  const differs = plain.rows[0]!.difference === "value" || lacked.length > 0;
  const control = differs ? yield* playingControl(runs) : null;
  const comparison = control === null ? plain : withControl(plain, control);
  const novel = control === null ? lacked : lackedBy(yield* decisionsOf(control.eventLog), lacked);
  yield 1;
  const { main, inquiry } = new Views(runs, comparison, { all, novel });
  return { runs, comparison, ...main(), inquiry, file: () => whatIfFile(runs) };
}
