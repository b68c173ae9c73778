/** The slides of a what-if: the table of what has changed with a diagram of one row, and the lesson's own figures. */
import { eventsOfRow } from "./chains.ts";
import { lanesMax, rowDiagrams } from "./diagrams.ts";
import { reasonOf } from "./reason.ts";
import { firstDrawn, mayBeChance, tableRowsOf } from "./table-rows.ts";
import type { Source } from "../../../contract/source.ts";
import { questionsAbout } from "../../../explain/causes/questions.ts";
import { eventsIn, type Explanation, Inquiry } from "../../../explain/explanation.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import { listed } from "../../../text/listed.ts";
import { withCommas } from "../../../text/phrases.ts";
import { Causality } from "../../../trace/order/causality.ts";
import type { Side } from "../../../trace/compare/comparison.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { sentenceOf } from "../../../trace/words/sentences.ts";
import type { Work } from "../../../work.ts";
import type { Deck, Slide, SlideLink, Table } from "../types.ts";
import { describeWhatIf, hitBy } from "./aims.ts";
import { compare, type Comparison, type Row, withControl } from "./comparison.ts";
import { runDiagrams, toldEvents } from "./diagrams.ts";
import { headlineOf } from "./headline.ts";
import type { Drawing } from "./script.ts";
import { ownFiguresOf } from "./own-figures.ts";
import { playingControl, playingWhatIfs, whatIfFile, type WhatIfRuns } from "./runs.ts";
import { assumptionLine, cellsOf, resultColumns, restLine, stagingLine } from "./table.ts";

export interface WhatIfDeck {
  readonly runs: WhatIfRuns;
  readonly comparison: Comparison;
  readonly deck: Deck;
  /** Of the changed run. It has what Why has left out. */
  readonly inquiry: Inquiry;
  /** The text of a scenario with the changed run. */
  file(): string;
}

/** The rows above a diagram, and on a slide of results or of steps. */
const rowsMax = { shown: 4, results: 9, steps: 14 };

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
  readonly #rows: readonly Row[];

  constructor(played: WhatIfRuns, comparison: Comparison) {
    const { eventLog, scenario } = comparison.runs.right;
    this.#played = played;
    this.#comparison = comparison;
    this.inquiry = new Inquiry(eventLog, new Causality(eventLog));
    const met = played.whatIfs.filter((whatIf) => hitBy(eventLog, whatIf) !== undefined);
    this.#title = `What if ${listed(met.map((whatIf) => describeWhatIf(whatIf, scenario, eventLog)))}?`;
    this.#rows = tableRowsOf(comparison);
  }

  readonly main = once((): Deck => this.#ofRow(this.#rows[0]!, firstDrawn(this.#comparison, this.#rows)));

  #deck(
    slides: readonly (Partial<Slide> & Pick<Slide, "caption">)[],
    first: readonly SlideLink[] = [{ text: "What changed", deck: this.main }],
  ): Deck {
    const links = [
      ...first,
      { text: "All results", deck: () => this.#results() },
      { text: "The whole run", deck: () => this.#run("right") },
      { text: "The lesson's run", deck: () => this.#run("left") },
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

  #drawing(side: Side): Drawing {
    return { run: this.#comparison.runs[side], whatIfs: side === "left" ? [] : this.#played.whatIfs };
  }

  #tableRows(rows: readonly Row[], chosen?: Row): Table["rows"] {
    return rows.map((row) => ({
      cells: cellsOf(row),
      isChosen: row === chosen && rows.length > 1,
      deck: () => this.#ofRow(row),
    }));
  }

  #table(chosen: Row): Table {
    const { rows, broken } = this.#comparison;
    const first = this.#rows.slice(0, rowsMax.shown);
    const shown = first.includes(chosen) ? first : [...first.slice(0, rowsMax.shown - 1), chosen];
    const others = rows.filter((row) => !shown.includes(row) && row.difference !== "staging");
    const more = others.filter(({ difference }) => difference !== "none").length;
    const rest = [
      ...new Set(shown.map(({ topic }) => topic.caveat ?? null)),
      stagingLine(rows),
      shown.some((row) => mayBeChance(this.#comparison, row))
        ? "The first answers count; their order may vary by chance."
        : null,
      rows[0]!.difference === "none" ? null : restLine(more, others.length),
    ];
    const notes = [
      { text: rest.filter((line) => line !== null).join(" "), fill: "text-3" },
      { text: assumptionLine(broken) ?? "", fill: "danger" },
    ];
    return {
      columns: resultColumns,
      rows: this.#tableRows(shown, chosen),
      notes: notes.filter(({ text }) => text !== ""),
    };
  }

  /** `told` is the row of the headline. */
  #ofRow(told: Row, row = told): Deck {
    const { runs } = this.#comparison;
    const caption = headlineOf(told, this.#comparison).headline;
    const table = this.#table(row);
    const events = eventsOfRow(runs.right, row.right);
    const [why] = events
      .toReversed()
      .flatMap((event) => questionsAbout(this.inquiry, event))
      .filter(({ kind }) => kind !== "knowledge");
    const explanation = why?.explain();
    const links = explanation === undefined ? [] : [{ text: "Why?", deck: () => this.#why(explanation) }];
    const reason = reasonOf(this.inquiry, this.#comparison, row, {
      why: explanation,
      isHeadline: row === told,
    });
    const text = reason.map(({ words }) => words).join(" ") || null;
    const cited = eventsIn(reason).flatMap((id) => runs.right.eventLog.event(id) ?? []);
    const stretches = rowDiagrams({ ...this.#drawing("right"), cited }, [
      ...new Set([row, ...this.#rows.slice(0, rowsMax.shown)]),
    ]);
    const diagrams = stretches.map(({ figure, footnote }, index) => ({
      caption: index === 0 ? caption : `Later: ${row.topic.sentence(row.right.value)}.`,
      footnote,
      panels: () => [{ heading: null, figure, isChanged: true }],
    }));
    const figures = ownFiguresOf(this.#played, events).map((panels) => ({ caption, panels: () => panels }));
    // A figure shows a crash as well as a diagram does, and the class knows it. Only a diagram shows a message.
    const isKnown =
      runs.hits.every(({ name }) => name === "kill") && runs.right.scenario.picture?.diagram === undefined;
    const [first, ...others] = isKnown
      ? [...figures, ...(runs.right.record.nodes.length > lanesMax && figures.length > 0 ? [] : diagrams)]
      : [...diagrams, ...figures];
    return this.#deck([{ ...first!, text, table }, ...others], links);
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
    const pages = inPages(this.#tableRows(this.#comparison.rows), rowsMax.results);
    return this.#deck(
      pages.map((rows) => ({ caption: "All results", table: { columns: resultColumns, rows } })),
    );
  }

  #run(side: Side): Deck {
    const isChanged = side === "right";
    return this.#deck(
      runDiagrams(this.#drawing(side)).map((figure) => ({
        caption: isChanged ? "The whole run, with the change" : "The lesson's run, without the change",
        panels: once(() => [{ heading: null, figure: figure(), isChanged }]),
      })),
    );
  }

  #steps(): Deck {
    const { eventLog, start } = this.#comparison.runs.right;
    const rows = toldEvents(this.#drawing("right")).map((event) => ({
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
  const control = plain.rows[0]!.difference === "value" ? yield* playingControl(runs) : null;
  const comparison = control === null ? plain : withControl(plain, control);
  yield 1;
  const { main, inquiry } = new Views(runs, comparison);
  return { runs, comparison, deck: main(), inquiry, file: () => whatIfFile(runs) };
}
