/**
 * The comparison of the two runs of a what-if, fact by fact.
 *
 * The answer is made of the facts with the events that the lesson names under `proof.asked`, or else at which its proof looks.
 */
import { kindOutcomeOf } from "../../../kinds/outcomes.ts";
import { Run } from "../shot.ts";
import { isUpAt } from "./aims.ts";
import { type Fact, isOver, type SettledRun, withRole } from "./facts.ts";
import { isFailedRequest } from "./failed-requests.ts";
import { lastSharedIn, type Played, type WhatIfRuns } from "./runs.ts";

export interface Comparison {
  readonly original: SettledRun;
  readonly changed: SettledRun;
  readonly before: readonly Fact[];
  /** The facts that only the changed run has. */
  readonly news: readonly Fact[];
  /** The news that do more than leave out a crashed node. */
  readonly differences: readonly Fact[];
  /** The answer to the lesson's question, with what must be said beside it. */
  readonly leading: readonly Fact[];
  /** The differences among `leading`. */
  readonly differing: readonly Fact[];
  /** The first request that ends otherwise, if the answer stays. It is the last of `leading`. */
  readonly exception: Fact | undefined;
  /** The first request that ends otherwise, if another answer follows it. */
  readonly cause: readonly Fact[];
  readonly isSame: boolean;
}

function answersIn(facts: readonly Fact[], lesson: Run): Fact[] {
  const { proof } = lesson.scenario;
  const about = (proof?.asked ?? proof?.look ?? []).flatMap((name) => lesson.labelled(name) ?? []);
  const own = facts.filter(({ role }) => role === "answer");
  const answers =
    own.length > 0
      ? own
      : about.flatMap(
          (event) => facts.find(({ events, subjects = events }) => subjects?.includes(event)) ?? [],
        );
  return answers.length > 0 ? answers : facts.slice(0, 1);
}

/** With a fact for each topic that only the lesson's run has. */
const completed = (now: readonly Fact[], before: readonly Fact[]): Fact[] => [
  ...before.flatMap(({ topic, otherwise, role }) =>
    otherwise === undefined || now.some((fact) => fact.topic === topic)
      ? []
      : { topic, sentence: otherwise, ...(role !== "answer" && role !== undefined && { role }) },
  ),
  ...now,
];

const factsOf = (run: SettledRun): Fact[] => kindOutcomeOf(run.scenario.cluster).facts(run);

const missingFrom = (others: readonly Fact[], facts: readonly Fact[]): Fact[] =>
  facts.filter(({ sentence }) => !others.some((other) => other.sentence === sentence));

const endOf = ({ askedAt, events }: Fact): number => events?.at(-1)?.at ?? askedAt ?? Infinity;

/** An alarm with events comes first only if it happens first, because a reader takes it for the cause. */
function withAlarm(answers: readonly Fact[], alarm: Fact | undefined): readonly Fact[] {
  if (alarm === undefined || answers.some(({ topic }) => topic === alarm.partOf)) return answers;
  // A part of another topic is no news beside a fact that answers the whole lesson.
  if (alarm.partOf !== undefined && withRole(answers, "answer").length > 0) return answers;
  const isFirst = alarm.events === undefined || endOf(alarm) < endOf(answers[0] ?? alarm);
  return isFirst ? [alarm, ...answers] : [...answers, alarm];
}

/** Whether the other end of a request can be the reason for a fact. */
function mayCause(request: Fact, fact: Fact): boolean {
  // A request to a node that is down needs no other cause.
  if (fact.askedAt !== undefined && fact.events?.every(isFailedRequest) === true) return false;
  const failed = request.events?.find(isFailedRequest)?.detail?.["op"];
  // A read would have changed no log, while a write would have changed the final state.
  if (failed === "get" && fact.events?.some(({ op }) => op === "consensus") === true) return false;
  return endOf(request) < endOf(fact) || (failed === "put" && fact.isOfEnd === true);
}

export function compare(runs: WhatIfRuns): Comparison {
  const { scenario } = runs;
  const lesson = new Run(scenario, runs.left.eventLog);
  const lastShared = lastSharedIn(runs);
  const settled = (played: Played): SettledRun => {
    const up = played.record.nodes.filter((node) => isUpAt(played.eventLog, node, Infinity));
    return { ...played, scenario, start: lesson.start, lastShared, up };
  };
  const original = settled(runs.left);
  const changed = settled(runs.right);
  const before = factsOf(original);
  const now = completed(factsOf(changed), before);
  const news = missingFrom(before, now);
  const asked = answersIn(before, lesson).flatMap(
    ({ topic }) => now.find((fact) => fact.topic === topic) ?? [],
  );
  // An election that was over before the change only sets the scene for the rest of the answer.
  const isOpen = asked.some((fact) => !isOver(changed, fact));
  const answers = asked.filter((fact) => !(isOpen && fact.role === "untold" && isOver(changed, fact)));
  const alarm = withRole(news, "alarm").find(({ topic }) => !before.some((fact) => fact.topic === topic));
  const answer = [...new Set([...withRole(now, "violation"), ...withAlarm(answers, alarm)])];

  const survivors = original.up.filter((node) => changed.up.includes(node));
  const differences = missingFrom(factsOf({ ...original, up: survivors }), news);
  const [request] = differences
    .filter(({ askedAt }) => askedAt !== undefined)
    .sort((a, b) => a.askedAt! - b.askedAt!);
  const differing = answer.filter((fact) => differences.includes(fact));
  const exception = differing.length === 0 ? request : undefined;
  const isCause =
    request !== undefined && !answer.includes(request) && differing.some((fact) => mayCause(request, fact));
  return {
    original,
    changed,
    before,
    news,
    differences,
    leading: exception === undefined ? answer : [...answer, exception],
    differing: exception === undefined ? differing : [exception],
    exception,
    cause: isCause ? [request] : [],
    isSame: news.length === 0 && now.length === before.length && original.up.join() === changed.up.join(),
  };
}
