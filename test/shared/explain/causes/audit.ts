/** Asks a simulated run its questions, and counts the claims of the answers. In a whole recording, none may fail. */
import { createRandom } from "../../../../shared/random.ts";
import type { ScenarioSource } from "../../../../shared/scenario/schema.ts";
import type { Explanation } from "../../../../shared/explain/explanation.ts";
import { explainPath } from "../../../../shared/explain/causes/path.ts";
import { questionsAbout } from "../../../../shared/explain/causes/questions.ts";
import { explainVerdict } from "../../../../shared/explain/causes/verdict.ts";
import { played } from "./played.ts";

export interface Audit {
  readonly sentences: number;
  readonly claims: number;
  /** Each with its question. */
  readonly refuted: readonly string[];
}

/** With quorums of one, a storm has stale reads and many conflicts. */
export function weakened(source: ScenarioSource): void {
  source.cluster.r = source.cluster.w = 1;
}

/** `most`: so many questions of each kind are asked, spread over the run. */
export function audit(name: string, seed: number, most: number, change?: typeof weakened): Audit {
  const { eventLog, inquiry, verdict } = played(name, seed, change);
  const { checker } = inquiry;
  const refute = checker.refute.bind(checker);
  let claims = 0;
  checker.refute = (claim) => ((claims += 1), refute(claim));

  const random = createRandom(seed);
  const anyOf = <Item>(items: readonly Item[]) => items[Math.floor(random() * items.length)]!;
  const questions = eventLog.all
    .filter((event) => event.name !== "request")
    .flatMap((event) => questionsAbout(inquiry, event));
  const asked: (() => Explanation)[] = [
    ...[...Map.groupBy(questions, ({ kind, event }) => `${kind} ${event.name}`).values()].flatMap((same) =>
      same.filter((_, index) => index % Math.ceil(same.length / most) === 0).map(({ explain }) => explain),
    ),
    ...verdict.results.map((each, result) => () => explainVerdict(inquiry, each, { result })),
    ...Array.from({ length: Math.ceil(most / 10) }, () => () => {
      const one = anyOf(eventLog.all);
      return explainPath(inquiry, one, anyOf(eventLog.between(one.at - 20, one.at + 20)));
    }),
  ];
  let sentences = 0;
  const refuted = asked.flatMap((explain) => {
    const { question, answer, sentences: chain } = explain();
    sentences += chain.length + answer.split(". ").length;
    return inquiry.refuted.splice(0).map(({ text, why }) => `${name} ${seed}: ${question} ${text} ${why}`);
  });
  return { sentences, claims, refuted };
}
