/** Checks transactions on lists or registers against consistency models. ./anomalies.ts says how. */
import { listed } from "../../text/listed.ts";
import { capitalised, plural } from "../../text/phrases.ts";
import { verdictsOf, withNotes } from "../describe.ts";
import type { History, Limits, ModelOptions, Refutation, Verdict } from "../types.ts";
import { inShort, isList } from "../value.ts";
import { plainAnomaly, searchedAnomaly, versionsOf } from "./anomalies.ts";
import { casesRefutation, noOrder } from "./cases.ts";
import { consistencyDefault, consistencyModelNamed, type Rules, rulesOf } from "./consistency.ts";
import { Effort, LimitReached, withinLimits } from "./effort.ts";
import { otherStepsIn } from "./steps.ts";
import {
  type Question,
  type Transaction,
  transactionsOf,
  type Versions,
  withSteps,
  Writes,
} from "./transaction.ts";
import { standInOf, unsharedNote, withoutAmbiguousReads } from "./values.ts";

/** What became of one consistency model. */
interface Finding {
  readonly refutation?: Refutation;
  /** Why the verdict is "unknown". */
  readonly doubt?: string | null;
  readonly notes: readonly string[];
}

/**
 * `checker` is the name of the model. Without a consistency model, the question is strict serializability. Throws an
 * Error with one sentence for a transaction or an initial value that does not fit the kind.
 */
export function checkIsolation(
  checker: string,
  kind: Question["kind"],
  history: History,
  limits: Limits,
  options: ModelOptions = {},
): Verdict {
  const { consistency = [], initial, maelstromRules: isMaelstrom = false, onInvalid } = options;
  const verdicts = verdictsOf(checker, history.length);
  const names = consistency.length === 0 ? [consistencyDefault] : [...new Set(consistency)];
  const all = names.map((name) => rulesOf(consistencyModelNamed(name)));
  if (kind === "lists" && !isList(initial ?? [])) {
    throw new Error(
      `The initial value of the model "${checker}" is a list such as [1,2], not ${inShort(initial!)}.`,
    );
  }
  return withinLimits(verdicts, limits, (effort) => {
    const otherSteps = isMaelstrom ? null : otherStepsIn(history, effort);
    if (otherSteps !== null) return verdicts.refuted(otherSteps);
    const given = transactionsOf(history, checker, kind, effort);
    const writes = new Writes(given, effort);
    const standIn = kind === "registers" && initial === undefined ? standInOf(given, writes, effort) : null;
    const asked = { kind, initial: standIn?.value ?? initial ?? null, isMaelstrom, effort };
    const { transactions, doubt } = withoutAmbiguousReads(given, writes, asked);
    const findings: Finding[] = [
      {
        doubt,
        notes: [standIn?.note, unsharedNote(given, writes, asked)].filter((note) => note !== undefined),
      },
    ];
    for (const [at, rules] of all.entries()) {
      const fresh = at === 0 ? transactions : withSteps(transactions, (step) => step, asked);
      const question = { ...asked, rules, effort: new Effort(limits) };
      const versions = versionsOf(fresh, question, fresh === given ? writes : undefined);
      findings.push(judge(fresh, versions, question, onInvalid));
      if (findings.at(-1)!.refutation !== undefined) break;
    }
    const { refutation } = findings.at(-1)!;
    const [open] = findings.flatMap((finding) => finding.doubt ?? []);
    const unrefuted =
      open === undefined ? verdicts.valid(validSummary(all, history.length, asked)) : verdicts.unknown(open);
    const notes = new Set(findings.flatMap((finding) => finding.notes));
    return withNotes(refutation === undefined ? unrefuted : verdicts.refuted(refutation), [...notes]);
  });
}

function judge(
  transactions: readonly Transaction[],
  versions: Versions,
  question: Question,
  onInvalid: ModelOptions["onInvalid"],
): Finding {
  const plain = plainAnomaly(transactions, versions, question);
  if (plain !== null) return { refutation: plain, notes: versions.notes };
  const allowed = versions.ownWriteMissed ?? versions.changedRead;
  const notes = [
    ...versions.notes,
    ...(allowed === null ? [] : [`${allowed.why.join(" ")} Read atomic and stronger models forbid that.`]),
  ];
  try {
    const cases = searchedAnomaly(transactions, versions, question);
    if (cases === null) return { notes };
    onInvalid?.(noOrder(question));
    return { refutation: casesRefutation(cases, transactions, versions, question), notes };
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
    return { doubt: tooOpen(question, error), notes };
  }
}

function tooOpen({ rules, kind }: Question, { limit }: LimitReached): string {
  const clearer = kind === "lists" ? "read the lists more often" : "read each key before writing it";
  const more = limit === "time" ? "time" : "memory";
  return `No anomaly was found, but the writes have too many possible orders to reach a verdict (${rules.label}); allow the check more ${more}, use fewer clients or fewer writes for each key, or ${clearer}.`;
}

function validSummary(
  all: readonly Rules[],
  count: number,
  { kind, isMaelstrom }: Omit<Question, "rules">,
): string {
  const label = capitalised(listed([...new Set(all.map((rules) => rules.label))]));
  const transactions = plural(count, "transaction");
  const isSerial = all.some(({ misses }) => misses === "all");
  if (isMaelstrom && !(isSerial && kind === "lists"))
    return `${label}: no forbidden anomaly was found among ${transactions}.`;
  if (isSerial) return `${label}: ${transactions} can be put in an order that explains every response.`;
  return all.some(({ misses }) => misses === "apart")
    ? `${label}: ${transactions} can be given snapshots and an order of commits that explain every response.`
    : `${label}: ${transactions} can be put in an order that has no forbidden anomaly.`;
}
