/**
 * The verdict on a history under a user's rules. It needs the evidence of any other verdict, and some more, because the
 * rules themselves may be unable to fail.
 */
import { listed } from "../../text/listed.ts";
import { asSentence, plural } from "../../text/phrases.ts";
import { weighed } from "../check-model.ts";
import { verdictsOf, withNotes } from "../describe.ts";
import { evidenceOf } from "../evidence/evidence.ts";
import { mayPassWithGaps } from "../evidence/least.ts";
import type { Circumstances } from "../evidence/types.ts";
import { isOfFinalClient } from "../evidence/final-reads.ts";
import { takesWrites } from "../evidence/replay.ts";
import { isReading } from "../functions.ts";
import { checkLinearizable } from "../linearizability/check.ts";
import { unknownFunction } from "../models/model.ts";
import type { Access, History, Limits, Verdict } from "../types.ts";
import { checkInvariant, labelOf, recordedOf } from "./invariants.ts";
import { calling, kindOfValue, Mistake } from "./mistake.ts";
import { searchedModel } from "./model.ts";
import type { Rules, SequentialModel } from "./types.ts";

/** A model that is not in the table. */
export interface OwnModel {
  readonly name: string;
  /** Throws an Error with one sentence for a mistake in the rules, or an operation that they do not know. */
  judge(history: History, limits: Limits, circumstances: Circumstances): Verdict;
}

/** A verdict on the answers, and why its pass would mean nothing. */
type Part = readonly [verdict: Verdict, ...missing: string[]];

/** The only gap of a part that has compared answers. */
const unchanged = "No operation has changed the state of the model, so there was nothing to lose.";
const hasCompared = ([, gap = unchanged]: Part): boolean => gap === unchanged;

/** Without `access`, all operations are known, and any but read and get may change something. */
export const ownModel = (
  name: string,
  rules: Rules,
  access?: Readonly<Record<string, Access>>,
): OwnModel => ({
  name,
  judge(given, limits, circumstances) {
    const whole = given.map((operation) => {
      const { f } = operation;
      if (access === undefined) return { ...operation, access: isReading(f) ? "read" : "both" } as const;
      if (!Object.hasOwn(access, f)) throw unknownFunction(name, Object.keys(access), operation);
      return { ...operation, access: access[f]! };
    });
    // A final read that was repeated came too early, and an invariant may take each such read for the last word.
    const history = whole.filter((each) => !isOfFinalClient(each) || each.isFinal);
    // An invariant may rely on its final reads. Without them it would find all writes lost, or nothing at all.
    const isUnread =
      "finalReads" in rules && !history.some(({ isFinal, outcome }) => isFinal && outcome === "ok");
    const advice = circumstances.nodes
      ? 'add a read to "finalReads"'
      : 'mark the final reads with "final?": true';
    const parts = [
      ...(isUnread ? [] : invariantParts(history, rules, limits, circumstances)),
      ...(rules.model ? [modelPart(history, rules.model, limits)] : []),
    ];
    const verdict = { ...together(parts, history), checker: name };
    const gaps = verdict.verdict === "valid" && !isUnread ? gapsIn(history, rules, parts, circumstances) : [];
    // A replay has only the operations of one failure, so one rule that has judged them is enough.
    const onlyWarns = circumstances.isReplay === true && takesWrites(history) && parts.some(hasCompared);
    const missing = [
      ...(circumstances.missing ?? []),
      ...(isUnread && !history.some(({ isFinal }) => isFinal)
        ? [`No final read was made, so a loss would not show: ${advice}.`]
        : []),
      ...(onlyWarns ? [] : gaps),
    ];
    const seen = asReadsSee(whole);
    const evidence = evidenceOf(name, seen, { ...circumstances, missing });
    const isJudged = !isUnread && history.some(({ outcome }) => outcome === "ok") && parts.every(hasCompared);
    return withNotes(
      weighed(verdict, evidence, isJudged && mayPassWithGaps(name, seen, circumstances)),
      onlyWarns ? gaps.map((gap) => `Warning: ${gap}`) : [],
    );
  },
});

/** A read without a key shows all keys. */
const asReadsSee = (history: History): History =>
  history.some(({ access, key }) => access === "read" && key === null)
    ? history.map((each) => (each.access === "read" ? each : { ...each, key: null }))
    : history;

function invariantParts(
  history: History,
  { check = {} }: Rules,
  limits: Limits,
  { isReplay }: Circumstances,
): Part[] {
  const verdicts = verdictsOf("", history.length);
  const named = typeof check === "function" ? [[null, check] as const] : Object.entries(check);
  return named.map(([name, invariant]): Part => {
    if (limits.isTimeUp()) return [verdicts.outOfTime()];
    const found = checkInvariant(history, name, invariant, limits);
    if (typeof found === "object") {
      const verdict = verdicts.refuted(found);
      return [{ ...verdict, counterExample: { ...verdict.counterExample!, check: name ?? "check" } }];
    }
    const holds = verdicts.valid(name === null ? "the check" : `"${name}"`);
    const advice = isReplay
      ? " in this replay"
      : ": check that the operation names in its code match the history";
    const blind = `${labelOf(name)} has not looked at the outcome or the output of any operation, so it could not fail${advice}`;
    return found === "holds" ? [holds] : [holds, asSentence(blind)];
  });
}

function modelPart(history: History, model: SequentialModel, limits: Limits): Part {
  const [keyed, plain] = [true, false].map((has) => history.find(({ key }) => (key !== null) === has));
  if (keyed && plain)
    throw new Mistake(
      `the model has a state for each key, and ${plain.f} has no key although ${keyed.f} has one: give a key to all operations, or to none`,
      model.step,
    );
  const exercise = { hasCompared: false, hasChanged: false };
  const verdict = checkLinearizable(history, searchedModel(model, exercise), limits);
  if (verdict.verdict !== "valid") return [verdict];
  const holds = { ...verdict, summary: "linearizability" };
  if (!exercise.hasCompared)
    return [
      holds,
      "The model was not compared with any response, so it could not fail: let step return an output.",
    ];
  return exercise.hasChanged ? [holds] : [holds, unchanged];
}

/** The summary of a valid part is only its name. */
function together(parts: readonly Part[], { length }: History): Verdict {
  const all = parts.map(([verdict]) => verdict);
  const [first, ...others] = all.filter(({ verdict }) => verdict === "invalid");
  if (first !== undefined)
    return withNotes(
      first,
      others.map(({ summary, counterExample }) =>
        // The summary of the model needs no more, but that of an invariant only names it.
        counterExample?.check === undefined ? summary : `${summary} ${counterExample.why.join(" ")}`,
      ),
    );
  const names = listed(all.map(({ summary }) => summary));
  return (
    all.find(({ verdict }) => verdict === "unknown") ??
    verdictsOf("", length).valid(`The history of ${plural(length, "operation")} satisfies ${names}.`)
  );
}

function gapsIn(
  history: History,
  { sometimes = {} }: Rules,
  parts: readonly Part[],
  { isReplay }: Circumstances,
): string[] {
  const unreached = Object.entries(sometimes).filter(([name, happened]) => {
    const label = `sometimes "${name}"`;
    const result: unknown = calling(label, happened, () => happened(recordedOf(history)));
    if (typeof result === "boolean") return !result;
    throw new Mistake(`${label} has returned ${kindOfValue(result)}: return true or false`, happened);
  });
  return [
    ...parts.flatMap(([, ...missing]) => missing),
    ...(history.every(({ access }) => access === "read")
      ? ["The history has only reads, so there was nothing to lose."]
      : []),
    ...unreached.map(([name]) =>
      isReplay
        ? `"${name}" never happened in this replay.`
        : `"${name}" never happened: let the load run longer, or find out why.`,
    ),
  ];
}
