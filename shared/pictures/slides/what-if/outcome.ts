/**
 * The outcome of a what-if: the answer to the lesson's question in the changed run, and what else differs.
 *
 * The answer is made of the facts with the events that the lesson names under `proof.asked`, or else at which its proof looks.
 */
import { kindOutcomeOf } from "../../../kinds/outcomes.ts";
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
}

/** Two lines each. */
const headlineMax = 120;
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
      : { topic, sentence: otherwise, ...(role === "detail" && { role }) },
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
  return [...kindOutcomeOf(run.scenario.cluster).facts(run), { topic: "down", sentence }];
}

/** An alarm comes first. One with events does so only if it happens before the answer, because a reader takes it for the cause. */
function withAlarm(answers: readonly Fact[], alarm: Fact | undefined): readonly Fact[] {
  if (alarm === undefined) return answers;
  const isLater = (alarm.events?.[0]?.id ?? 0) > (answers[0]?.events?.[0]?.id ?? 0);
  return answers.toSpliced(isLater ? 1 : 0, 0, alarm);
}

const sentencesOf = (facts: readonly Fact[]): string[] => facts.map(({ sentence }) => sentence);

export function outcomeOf(runs: WhatIfRuns): Outcome {
  const { scenario, whatIfs } = runs;
  const lesson = new Run(scenario, runs.left.eventLog);
  const settled = (played: Played): SettledRun => {
    const up = played.record.nodes.filter((node) => isUpAt(played.eventLog, node, Infinity));
    return { ...played, scenario, start: lesson.start, up };
  };
  const changed = settled(runs.right);
  const before = factsOf(settled(runs.left));
  const now = completed(factsOf(changed), before);
  const news = now.filter(({ sentence }) => !sentencesOf(before).includes(sentence));
  const newsAs = (...roles: Fact["role"][]) => sentencesOf(news.filter(({ role }) => roles.includes(role)));
  const isSame = news.length === 0 && now.length === before.length;

  const asked = answersIn(before, lesson);
  const answers = asked.flatMap(({ topic }) => now.find((fact) => fact.topic === topic) ?? []);
  const alarms = news.filter(
    ({ role, topic }) => role === "alarm" && !before.some((fact) => fact.topic === topic),
  );
  const leading = sentencesOf(withAlarm(answers, alarms[0]));
  const headline = [...(isSame ? ["The same outcome."] : []), ...fitting(leading, headlineMax)];
  const isAnswerSame = !answers.some((fact) => news.includes(fact));
  const former = sentencesOf(asked).find((sentence) => !sentencesOf(now).includes(sentence));
  const others = [
    ...(!isSame && isAnswerSame && alarms.length === 0 ? ["That is as in the lesson."] : []),
    ...whatIfs.flatMap((whatIf) => kindOutcomeOf(scenario.cluster).brokenAssumption?.(changed, whatIf) ?? []),
    ...newsAs("wait"),
    ...leading,
    ...restartsIn(runs),
    ...newsAs(undefined, "answer", "alarm"),
    ...(newsAs("detail").length === news.length ? newsAs("detail") : []),
    ...(former === undefined ? [] : [`(In the lesson: ${former})`]),
  ].filter((sentence) => !headline.includes(sentence));
  return {
    kind: isSame ? "same" : newsAs("wait").length > 0 ? "stuck" : "other",
    headline: headline.join(" "),
    text: others.length === 0 ? null : fitting(others, textMax).join(" "),
  };
}
