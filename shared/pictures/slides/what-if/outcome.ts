/** The outcome of a what-if in words: a headline that answers the lesson's question, and up to three sentences that say why. */
import { kindOutcomeOf } from "../../../kinds/outcomes.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { compare, type Comparison } from "./comparison.ts";
import { type Fact, type Statement, stating, withRole } from "./facts.ts";
import { missingCrashes, reasonsOf } from "./reasons.ts";
import type { WhatIfRuns } from "./runs.ts";

interface Told extends Required<Statement> {
  /** False if the lesson's run has the same sentence. */
  readonly isNew: boolean;
}

export interface Outcome {
  /** "stuck": a node waits for ever, and did not in the lesson. */
  readonly kind: "same" | "other" | "stuck";
  readonly headline: string;
  readonly text: string | null;
  /** The parts of the headline and the text, in order. */
  readonly told: readonly Told[];
  /** For later slides: the reasons for which the text has no room, and the steps of the answer. */
  readonly spare: readonly Statement[];
  /** The events of the changed run that the sentences name. */
  readonly events: readonly RecordedEvent[];
}

/** Two lines each. */
const headlineMax = 138;
export const textMax = 198;
const sentencesMax = 3;

const joined = (statements: readonly Statement[]): string =>
  statements.map(({ sentence }) => sentence).join(" ");

/** The first, and those others that have room and say something new. */
function fitting(statements: readonly Statement[], lettersMax: number): Statement[] {
  const told: Statement[] = [];
  for (const statement of statements) {
    const hasRoom = told.length === 0 || joined([...told, statement]).length <= lettersMax;
    if (hasRoom && !joined(told).includes(statement.sentence)) told.push(statement);
  }
  return told.slice(0, sentencesMax);
}

/** The answer of the lesson's run, for when no reason is known. */
function contrastIn({ leading, differing, before }: Comparison): Statement[] {
  const former = before
    .find(({ topic }) => topic === differing[0]?.topic)
    ?.sentence.split(/(?<=\.) (?![^“]*”)/)
    .find((sentence) => !joined(leading).includes(sentence));
  return former === undefined ? [] : stating(`(In the lesson: ${former.replace(/^Then /, "")})`);
}

/** Has as much of the answer as fits beside the broken assumptions. Without news, it says that the answer stays. */
function headlineOf(
  { leading, news, isSame }: Comparison,
  answer: readonly Statement[],
  broken: readonly string[],
): Statement[] {
  const assumes = broken.length === 0 ? null : `protocol assumes that ${broken.join(", and that ")}`;
  if (leading.some((fact) => news.includes(fact))) {
    const reason = assumes === null ? [] : stating(`The ${assumes}.`);
    return [...fitting(answer, headlineMax - joined(reason).length), ...reason];
  }
  const same = isSame ? "The same outcome" : "The same answer";
  const verdict = assumes === null ? `${same}.` : `${same} this time, but the ${assumes}.`;
  return fitting([...stating(verdict), ...answer], headlineMax);
}

const clauseOf = ({ sentence }: Fact): string =>
  sentence.replace(/^(The|Client) /, (word) => word.toLowerCase());
const asBefore = (fact: Fact): string => `As before, ${clauseOf(fact)}`;

/** A request that ends as before must not seem to follow from the news before it. */
function linked({ leading, differing, news, exception }: Comparison, fact: Fact): string {
  if (fact === exception) return `But ${clauseOf(fact)}`;
  const stays = fact.askedAt !== undefined && !news.includes(fact) && differing.includes(leading[0]!);
  return stays ? asBefore(fact) : fact.sentence;
}

export function outcomeOf(runs: WhatIfRuns): Outcome {
  const comparison = compare(runs);
  const { changed, before, news, leading, isSame } = comparison;
  const kind = kindOutcomeOf(runs.scenario.cluster);
  const answer = leading.map((fact) => ({ ...fact, sentence: linked(comparison, fact) }));
  const broken = [
    ...new Set(runs.whatIfs.flatMap((whatIf) => kind.brokenAssumption?.(changed, whatIf) ?? [])),
  ];
  // The headline has room for one broken assumption, and not always for more.
  const inHeadline = joined(headlineOf(comparison, answer, broken)).length > headlineMax ? 1 : broken.length;
  const headline = headlineOf(comparison, answer, broken.slice(0, inHeadline));
  const further = broken.slice(inHeadline).flatMap((each) => stating(`It also assumes that ${each}.`));

  const waits = withRole(news, "wait");
  const reasons = reasonsOf(comparison, runs.whatIfs, textMax);
  const prevented = before
    .filter(({ otherwise }) => leading.some(({ sentence }) => sentence === otherwise))
    .flatMap(({ preventedIn }) => preventedIn?.(changed) ?? []);
  const contrast = prevented.length + reasons.length + waits.length > 0 ? [] : contrastIn(comparison);
  const spared = missingCrashes(comparison);
  const byWeight = [...further, ...answer, ...prevented, ...spared, ...waits, ...reasons, ...contrast];
  const chosen = fitting(
    byWeight.filter(({ sentence }) => !joined(headline).includes(sentence)),
    textMax,
  );
  const text = [...further, ...answer, ...prevented, ...reasons, ...spared, ...waits, ...contrast].filter(
    (each) => chosen.includes(each),
  );

  const told = [...headline, ...text].map((statement) => ({
    sentence: statement.sentence,
    events: statement.events ?? [],
    isOfWhole: statement.isOfWhole ?? !reasons.includes(statement),
    isOfFigure: statement.isOfFigure === true,
    isNew: !before.some((fact) => [fact.sentence, asBefore(fact)].includes(statement.sentence)),
  }));
  return {
    kind: isSame ? "same" : waits.length > 0 ? "stuck" : "other",
    headline: joined(headline),
    text: joined(text) || null,
    told,
    spare: [...reasons, ...leading.flatMap(({ steps = [] }) => steps)].filter(
      ({ sentence }) => !joined(told).includes(sentence),
    ),
    events: [...new Set(told.flatMap(({ events }) => events))].sort((a, b) => a.id - b.id),
  };
}
