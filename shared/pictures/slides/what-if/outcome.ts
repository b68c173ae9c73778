/**
 * The outcome of a what-if: the answer to the lesson's question in the changed run, and what else differs.
 *
 * The answer is made of the facts with the events that the lesson names under `proof.asked`, or else at which its proof looks.
 */
import { kindOutcomeOf } from "../../../kinds/outcomes.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { fieldOf } from "../../../trace/typed.ts";
import { Run } from "../shot.ts";
import { hitBy, isUpAt } from "./aims.ts";
import { type Fact, type SettledRun, withVerb } from "./facts.ts";
import type { Played, WhatIfRuns } from "./runs.ts";

export interface Outcome {
  /** "stuck": a node waits for ever, and did not in the lesson. */
  readonly kind: "same" | "other" | "stuck";
  readonly headline: string;
  readonly text: string | null;
  /** The events of the changed run that the sentences name. */
  readonly events: readonly RecordedEvent[];
}

/** Two lines each. */
const headlineMax = 138;
const textMax = 190;

/** The first sentence, and those others that have room. */
function fitting(sentences: readonly string[], lettersMax: number): string[] {
  const told: string[] = [];
  for (const sentence of new Set(sentences))
    if (told.length === 0 || [...told, sentence].join(" ").length <= lettersMax) told.push(sentence);
  return told;
}

function answersIn(facts: readonly Fact[], lesson: Run): Fact[] {
  const { proof } = lesson.scenario;
  const about = (proof?.asked ?? proof?.look ?? []).flatMap((name) => lesson.labelled(name) ?? []);
  const own = facts.filter(({ role }) => role === "answer");
  const answers =
    own.length > 0
      ? own
      : about.flatMap((event) => facts.find(({ events }) => events?.includes(event)) ?? []);
  return answers.length > 0 ? answers : facts.slice(0, 1);
}

/** With a fact for each topic that only the lesson's run has. */
const completed = (now: readonly Fact[], before: readonly Fact[]): Fact[] => [
  ...now,
  ...before.flatMap(({ topic, otherwise, role }) =>
    otherwise === undefined || now.some((fact) => fact.topic === topic)
      ? []
      : { topic, sentence: otherwise, ...((role === "detail" || role === "violation") && { role }) },
  ),
];

/** A crash does not last if the lesson restarts that node. */
const restartsIn = ({ whatIfs, right: { eventLog } }: WhatIfRuns): string[] =>
  whatIfs.flatMap((whatIf) => {
    const kill = hitBy(eventLog, whatIf);
    if (!("crash" in whatIf) || kill === undefined) return [];
    const { node } = whatIf.crash;
    const isRestarted = eventLog.lab.some(
      (act) => act.id > kill.id && act.name === "restart" && fieldOf(act, "node") === node,
    );
    return isRestarted ? `${node} restarts later, as in the lesson.` : [];
  });

function factsOf(run: SettledRun): Fact[] {
  const down = run.record.nodes.filter((node) => !run.up.includes(node));
  const sentence = down.length === 0 ? "All nodes run in the end." : `${withVerb(down, "stays")} down.`;
  return [...kindOutcomeOf(run.scenario.cluster).facts(run), { topic: "down", sentence, role: "aside" }];
}

/** An alarm comes first. One with events does so only if it happens before the answer, because a reader takes it for the cause. */
function withAlarm(answers: readonly Fact[], alarm: Fact | undefined): readonly Fact[] {
  if (alarm === undefined) return answers;
  const isLater = (alarm.events?.[0]?.id ?? 0) > (answers[0]?.events?.[0]?.id ?? 0);
  return answers.toSpliced(isLater ? 1 : 0, 0, alarm);
}

const sentencesOf = (facts: readonly Fact[]): string[] => facts.map(({ sentence }) => sentence);

const singleSentencesOf = (facts: readonly Fact[]): string[] =>
  sentencesOf(facts).flatMap((text) => text.split(/(?<=\.) (?![^“]*”)/));
const tellsEnd = (sentence: string): boolean => sentence.startsWith("In the end");
const withRole = (facts: readonly Fact[], ...roles: Fact["role"][]): Fact[] =>
  facts.filter(({ role }) => roles.includes(role));
const missingFrom = (others: readonly Fact[], facts: readonly Fact[]): Fact[] =>
  facts.filter(({ sentence }) => !sentencesOf(others).includes(sentence));

/** What the lesson has instead of the told facts, without the words that hold in both runs. */
function contrastTo(told: readonly Fact[], before: readonly Fact[]): string[] {
  const now = singleSentencesOf(told);
  const former = singleSentencesOf(
    told.flatMap(({ topic }) => before.find((fact) => fact.topic === topic) ?? []),
  )
    .filter((sentence) => !now.includes(sentence))
    .map((sentence) =>
      sentence.replace(/^[^:]*: /, (opening) => (now.some((own) => own.startsWith(opening)) ? "" : opening)),
    );
  return former.length === 0 ? [] : [`(In the lesson: ${fitting(former, textMax / 2).join(" ")})`];
}

/** `isHarmless`: the answer is that of the lesson, and nothing of weight differs. */
function reasonFor(run: SettledRun, whatIf: WhatIf, isHarmless: boolean): string | null {
  const kind = kindOutcomeOf(run.scenario.cluster);
  const hit = hitBy(run.eventLog, whatIf);
  if (hit === undefined) return null;
  if (!("crash" in whatIf)) return isHarmless ? kind.copingWith(run, hit) : null;
  const { node } = whatIf.crash;
  const runsAgain = run.eventLog.lane(node).some(({ id, name }) => id > hit.id && name === "start");
  return runsAgain ? null : (kind.remarkOnCrash?.(run, node, hit) ?? null);
}

interface Comparison {
  readonly changed: SettledRun;
  readonly before: readonly Fact[];
  /** The facts that only the changed run has. */
  readonly news: readonly Fact[];
  /** The answer to the lesson's question, with what must be said beside it. */
  readonly leading: readonly Fact[];
  /** The main difference, if the answer does not tell it. */
  readonly difference: Fact | undefined;
  readonly isSame: boolean;
}

function compare(runs: WhatIfRuns): Comparison {
  const { scenario } = runs;
  const lesson = new Run(scenario, runs.left.eventLog);
  const settled = (played: Played): SettledRun => {
    const up = played.record.nodes.filter((node) => isUpAt(played.eventLog, node, Infinity));
    return { ...played, scenario, start: lesson.start, up };
  };
  const original = settled(runs.left);
  const changed = settled(runs.right);
  const before = factsOf(original);
  const now = completed(factsOf(changed), before);
  const news = missingFrom(before, now);
  const answers = answersIn(before, lesson).flatMap(
    ({ topic }) => now.find((fact) => fact.topic === topic) ?? [],
  );
  const alarm = withRole(news, "alarm").find(({ topic }) => !before.some((fact) => fact.topic === topic));
  const leading = [...withRole(now, "violation"), ...withAlarm(answers, alarm)];

  // A sentence that only leaves out a crashed node tells no difference.
  const survivors = original.up.filter((node) => changed.up.includes(node));
  const differences = missingFrom(factsOf({ ...original, up: survivors }), news);
  const [difference] = leading.some((fact) => differences.includes(fact))
    ? []
    : withRole(differences, undefined, "alarm").sort(
        (a, b) => (a.askedAt ?? Number.MAX_VALUE) - (b.askedAt ?? Number.MAX_VALUE),
      );
  return {
    changed,
    before,
    news,
    leading,
    difference,
    isSame: news.length === 0 && now.length === before.length,
  };
}

export function outcomeOf(runs: WhatIfRuns): Outcome {
  const { scenario, whatIfs } = runs;
  const { changed, before, news, leading, difference, isSame } = compare(runs);
  const newsAs = (...roles: Fact["role"][]) => sentencesOf(withRole(news, ...roles));
  const isAnswerSame = !leading.some((fact) => news.includes(fact));
  const isStuck = newsAs("wait").length > 0;
  const isHarmless = isAnswerSame && difference === undefined;

  const answer = [...new Set(singleSentencesOf(leading))];
  const main = [
    ...(difference === undefined ? [] : [difference.sentence]),
    ...(isAnswerSame && !isHarmless ? [`Unchanged: ${answer.join(" ")}`] : answer),
  ];
  const verdict = isSame ? "The same outcome." : "The same answer.";
  const headline = isHarmless
    ? [verdict, ...fitting(main, headlineMax - verdict.length - 1)]
    : fitting(main, headlineMax);
  if (difference === undefined) headline.sort((a, b) => Number(tellsEnd(a)) - Number(tellsEnd(b)));
  const told = difference === undefined ? leading : [difference, ...leading];
  const others = [
    ...whatIfs.flatMap((whatIf) => kindOutcomeOf(scenario.cluster).brokenAssumption?.(changed, whatIf) ?? []),
    ...newsAs("wait"),
    ...main,
    ...restartsIn(runs),
    ...sentencesOf(missingFrom(told, withRole(news, undefined, "answer", "alarm"))),
    ...(isStuck ? [] : whatIfs.flatMap((whatIf) => reasonFor(changed, whatIf, isHarmless) ?? [])),
    ...newsAs("aside"),
    ...(newsAs("detail", "untold").length === news.length ? newsAs("detail") : []),
    ...contrastTo(told, before),
  ].filter((sentence) => !headline.includes(sentence));
  return {
    kind: isSame ? "same" : isStuck ? "stuck" : "other",
    headline: headline.join(" "),
    text: others.length === 0 ? null : fitting(others, textMax).join(" "),
    events: told.flatMap(({ events }) => events ?? []),
  };
}
