/**
 * Explains why the search found no order: with few transactions, and a cycle for each order of their writes.
 *
 * A part of a history is judged without what its reads show of the other transactions. Any order that explains the
 * whole also explains the part, so a part that has no order is a proof.
 */
import { listed } from "../../text/listed.ts";
import { asSentence, plural } from "../../text/phrases.ts";
import { keyName } from "../describe.ts";
import { cutShort } from "../shrink.ts";
import type { Refutation } from "../types.ts";
import { inShort } from "../value.ts";
import { plainAnomaly, searchedAnomaly, versionsOf } from "./anomalies.ts";
import { becauseOf, cycleRefutation, dependencyOf, isOfOrder, nameOf } from "./cycles.ts";
import { LimitReached } from "./effort.ts";
import type { Run } from "./runs.ts";
import type { Case } from "./search.ts";
import { operationsOf, type Question, type Transaction, type Versions, withSteps } from "./transaction.ts";

const operationsShownMax = 20;
const casesShownMax = 6;

/** The effort for making the proof smaller, in states: a few seconds. */
const shrinkStatesMax = 300_000;

/** The sentence for a verdict whose proof is not known yet. */
export const noOrder = ({ rules }: Question): string =>
  `Not ${rules.label}: no order of the writes explains the answers.`;

/** `cases` are those of all transactions. When a limit is reached, the proof is as small as it has become. */
export function casesRefutation(
  cases: readonly Case[],
  transactions: readonly Transaction[],
  versions: Versions,
  whole: Question,
): Refutation {
  const question = { ...whole, effort: whole.effort.part(shrinkStatesMax) };
  const count = transactions.length;
  let proof = membersOf(cases, versions);
  let tell = () => told(cases, proof, versions.verb, question, count);
  const isRefuted = (part: readonly Transaction[]): boolean => {
    const kept = new Set(part);
    const alone = withSteps(part, (step) => versions.among(step, kept), question);
    const shown = versionsOf(alone, question);
    const plain = plainAnomaly(alone, shown, question, count);
    const found = plain === null ? searchedAnomaly(alone, shown, question) : [];
    if (found !== null) [proof, tell] = [part, () => plain ?? told(found, part, shown.verb, question, count)];
    question.effort.store(part.length);
    return found !== null;
  };
  try {
    isRefuted(proof);
    for (let size = proof.length >> 1; size > 0; size >>= 1) {
      for (let at = 0; at < proof.length;) if (!isRefuted(proof.toSpliced(at, size))) at += size;
    }
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
    const best = tell();
    return { ...best, notes: [...(best.notes ?? []), cutShort[error.limit]], isCutShort: true };
  }
  return tell();
}

/** The transactions of the cycles, and those whose answers show the edges, in the order of the history. */
function membersOf(cases: readonly Case[], versions: Versions): readonly Transaction[] {
  const runs = new Set(runsIn(cases));
  const members = new Set([
    ...cases.flatMap(({ cycle }) => cycle.map(({ from }) => from)),
    ...[...runs].flatMap(({ writes }) => writes.map(({ by }) => by)),
  ]);
  for (const member of new Set(members)) {
    for (const { from } of member.reads) if (from !== null) members.add(from.by);
  }
  for (const member of new Set(members)) {
    for (const write of member.writes)
      for (const witness of versions.witnessesOf(write)) members.add(witness);
  }
  return [...members].sort((a, b) => a.index - b.index);
}

const runsIn = (cases: readonly Case[]): Run[] =>
  cases.flatMap(({ choices }) => choices.flatMap(({ earlier, later }) => [earlier, later]));

const valuesOf = ({ writes }: Run) => writes.map(({ value }) => inShort(value));

/** The initial value comes first in every order, so that is not a guess. */
const guessesOf = ({ choices }: Case) => choices.filter(({ earlier }) => !earlier.isFirst);

/** What the cases take for granted about the order of the writes. A list may have others between them. */
const runSentences = (cases: readonly Case[]): string[] =>
  [...new Set(runsIn(cases))].flatMap((run) => {
    const values = [...(run.isFirst ? ["the initial value"] : []), ...valuesOf(run)];
    const few = values.length > 6 ? [...values.slice(0, 3), "…", ...values.slice(-2)] : values;
    return values.length < 2
      ? []
      : `The reads of ${keyName(run.key)} show that, among these transactions, ${listed(few)} follow each other directly.`;
  });

const conditionOf = (each: Case): string =>
  listed(
    guessesOf(each).map(
      ({ earlier, later }) =>
        `${valuesOf(earlier).at(-1)!} comes before ${valuesOf(later)[0]!} in ${keyName(later.key)}`,
    ),
  );

function told(
  cases: readonly Case[],
  proof: readonly Transaction[],
  verb: Versions["verb"],
  { rules }: Question,
  count: number,
): Refutation {
  const certain = cases.find((each) => guessesOf(each).length === 0);
  if (certain !== undefined) {
    const readers = proof.filter(({ reads }) => reads.length > 0);
    const basis = () => ({ sentence: runSentences([certain]).join(" "), proof, readers });
    const cycle = certain.cycle.map((edge, at) =>
      at === 0 && proof.length <= operationsShownMax ? { ...edge, basis } : edge,
    );
    return cycleRefutation(cycle, rules, { verb }, count);
  }
  const shown = cases.slice(0, casesShownMax);
  const keys = [...new Set(shown.flatMap(guessesOf).map(({ later }) => later.key))];
  const order = cases.flatMap(({ cycle }) => cycle).find(isOfOrder)?.why;
  const explained = order === undefined ? "the answers" : `both the answers and the ${order}s`;
  const names = [...new Set(cases.map(({ cycle }) => nameOf(cycle)))];
  const label = (order === undefined ? rules.untimedLabel : undefined) ?? rules.label;
  const sentenceOf = (each: Case) => {
    const reasons = each.cycle.map((edge) => becauseOf(edge, verb)).join("; ");
    return asSentence(`if ${conditionOf(each)}, there is a cycle (${nameOf(each.cycle)}): ${reasons}`);
  };
  const left = cases.length - shown.length;
  return {
    summary: `Not ${label}: no order of the writes explains ${explained} of ${operationsOf(...proof).length} of the ${plural(count, "transaction")} (${names.toSorted().join(" or ")}).`,
    proof: operationsOf(...proof.slice(0, operationsShownMax)),
    why: [
      `The answers do not show the order of the writes to ${listed(keys.map(keyName))}, so each order was tried.`,
      ...runSentences(shown),
      ...shown.map(sentenceOf),
      `${left === 0 ? "" : `${plural(left, "more case")} like these ${left === 1 ? "is" : "are"} left out. `}One of the cases holds in every order, and then a transaction comes before itself.`,
    ],
    anomaly: { kind: "unordered", key: keys[0]!, ...(names.length === 1 && { name: names[0]! }) },
    ...(proof.length > operationsShownMax && { isAbridged: true }),
    cases: {
      first: shown.map((each) => ({
        condition: conditionOf(each),
        name: nameOf(each.cycle),
        cycle: each.cycle.map((edge) => dependencyOf(edge)),
      })),
      count: cases.length,
    },
    notes:
      proof.length > operationsShownMax
        ? [`Only the first ${operationsShownMax} of these transactions are shown.`]
        : [],
  };
}
