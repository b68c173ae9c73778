/**
 * The rule of evidence, for runs and for history files: what a history must have before it may be called valid.
 *
 * A checker only asks whether the model explains every answer, and a system that answers nothing passes that. So a pass
 * also needs a history that could have shown the fault. Each function here finds one kind of gap, and says what to
 * change.
 */
import { processName } from "../describe.ts";
import { listed } from "../../text/listed.ts";
import { plural } from "../../text/phrases.ts";
import { hasSucceeded, isWrite, keysReadBy, keysWrittenBy, kindOf, readsWrittenKey } from "./touches.ts";
import type { FaultInterval, History, Operation } from "../types.ts";
import { canonical, isList, type Value } from "../value.ts";
import { healedAt } from "./faults.ts";
import type { Circumstances } from "./types.ts";
import { isRetry, unluckyMax } from "./final-reads.ts";
import { explainsFailures, isOwnRefusal, mayFailInReplay } from "./replay.ts";

/** A history as the rule sees it. */
export interface Observed extends Circumstances {
  readonly model: string;
  readonly history: History;
  /** The same operations, with errors that say something turned into answers. */
  readonly answers: History;
  readonly faults: readonly FaultInterval[];
  readonly tested: ReadonlySet<FaultInterval>;
}

/** So many operations in a row without any answer are not bad luck. */
const silentMin = 10;
const namedMax = 5;
const errorLead = " The last error was: ";
const nothingWritten =
  "The history has no write, and no read found data, so a loss would not show: let a client write.";

export function missingIn(observed: Observed): string[] {
  const { history, missing = [], seesNodes = false } = observed;
  if (history.length === 0)
    return ["No client made a request that this model judges, so there is nothing to check."];
  const unread = seesNodes
    ? []
    : (unansweredFinalReads(observed) ?? silentNodes(observed) ?? unreadKeys(observed));
  const kinds = kindsWithoutSuccess(observed);
  const all = [
    ...missing,
    ...(isVacuous(observed) ? [nothingWritten] : []),
    ...(kinds.length > 0 ? kinds : unwrittenReplay(observed)),
    ...(unread.length > 0 || seesNodes ? unread : unreadAfterFaults(observed)),
    ...untestedFaults(observed),
  ];
  // One error often explains several gaps, and is quoted at the last of them.
  return [...new Set(all)].map((sentences, index, gaps) => {
    const [gap, error] = sentences.split(errorLead) as [string, string?];
    return error !== undefined && gaps.slice(index + 1).some((later) => later.endsWith(error))
      ? gap
      : sentences;
  });
}

const isAnswered = ({ outcome, isMismatch }: Operation): boolean => outcome === "ok" || isMismatch === true;
export const isAnsweredRead = (operation: Operation): boolean =>
  isAnswered(operation) && keysReadBy(operation).length > 0;

/** The least that any pass needs, also by Maelstrom's rules. */
export const hasAnsweredRead = (history: History): boolean => history.some(isAnsweredRead);

const isEmpty = (value: Value): boolean => value === null || (isList(value) && value.length === 0);

function foundData({ f, outcome, output }: Operation, model: string): boolean {
  if (outcome !== "ok") return false;
  if (f === "txn" && isList(output)) return output.some((step) => isList(step) && !isEmpty(step[2] ?? null));
  return !isEmpty(output) && !(output === 0 && model.endsWith("counter"));
}

/** Reads of data that was there before the history could fail, and so could those of `echo` and `unique-ids`. */
export const isVacuous = ({ model, history, isOneKey }: Observed): boolean =>
  isOneKey !== true && !history.some((each) => isWrite(each) || foundData(each, model));

const some = (names: readonly string[]): string =>
  listed(
    names.length > namedMax + 1 ? [...names.slice(0, namedMax), `${names.length - namedMax} more`] : names,
  );

const seconds = ({ invokedNs, returnedNs }: Operation) => `${((returnedNs ?? invokedNs) / 1e9).toFixed(1)} s`;

/** Begins with a space, unless it is empty. */
function lastError(operations: History): string {
  const error = operations.findLast((operation) => operation.error !== undefined);
  return error === undefined ? "" : `${errorLead}${(error.reason ?? error.error!).replace(/\.?$/, ".")}`;
}

/** Whether some answer has the value that this operation wrote. That proves a write whose own answer was lost. */
export function shownIn(answers: History): (write: Operation) => boolean {
  let shown: Set<string> | undefined;
  const valuesIn = (value: Value): Value[] => (isList(value) ? [value, ...value.flatMap(valuesIn)] : [value]);
  return (write) => {
    shown ??= new Set(
      answers.flatMap((read) => (isAnsweredRead(read) ? valuesIn(read.output).map(canonical) : [])),
    );
    const { f, input, access } = write;
    // Nobody knows which part of a user's argument is written.
    if (access !== undefined) return false;
    const written =
      f === "cas" && isList(input) ? input.slice(1) : f === "txn" && isList(input) ? input : [input];
    return written.some((each) =>
      shown!.has(canonical(f === "txn" && isList(each) ? (each[2] ?? []) : each)),
    );
  };
}

/** The kinds of operation that never succeeded, each with its attempts. The crash of a kafka client ends as "info" by design. */
function failingKinds(history: History, answers: History): [string, History][] {
  const good = new Set(["crash"]);
  const failed: Operation[] = [];
  for (const [index, each] of history.entries()) {
    if (isWrite(each) ? hasSucceeded(each) : answers[index]!.outcome === "ok") good.add(kindOf(each));
    else failed.push(each);
  }
  return [...Map.groupBy(failed, kindOf)].filter(([kind]) => !good.has(kind));
}

/** For a kind of operation that failed throughout the load, and succeeded in the retries or final reads. */
export const onlyAtTheEnd = (kind: string, attempts: History): string =>
  `No ${kind} succeeded in ${plural(attempts.length, "attempt")} during the load (the first success came after the load), so that kind of operation was hardly tested: let the load run longer, or find out why.${lastError(attempts)}`;

/** Whether a read shows that a write with an unknown outcome took effect. */
function provedIn(answers: History): (write: Operation) => boolean {
  const isShown = shownIn(answers);
  return (write) => write.outcome === "unknown" && write.input !== null && isShown(write);
}

export function neverSucceeded({ history, answers }: Observed): [string, History][] {
  const isProved = provedIn(answers);
  return failingKinds(history, answers).filter(([, all]) => !all.some(isProved));
}

/** The retries of the ending show that the system takes writes, but they are not the writes that met the bug. */
function unwrittenReplay({ history, answers, tested, isReplay }: Observed): string[] {
  if (!isReplay) return [];
  const writes = history.filter((each) => isWrite(each) && !isRetry(each));
  if (writes.some(hasSucceeded) || writes.some(provedIn(answers)) || explainsFailures(tested, writes))
    return [];
  return [
    `None of the replayed writes succeeded, so the replay could not meet its bug: find out why, or hunt again.${lastError(writes)}`,
  ];
}

function kindsWithoutSuccess(observed: Observed): string[] {
  const { history, answers, faults, isReplay } = observed;
  const isProved = provedIn(answers);
  const never = neverSucceeded(observed);
  // A run tries a write again at its end, for long enough to tell whether the system has recovered.
  const retries = history.filter((each) => isRetry(each) && isWrite(each));
  const isOther = ([kind]: [string, History]) => !never.some(([other]) => other === kind);
  const stopped = failingKinds(retries, retries).filter(isOther);
  const load = retries.length === 0 ? [] : history.filter((each) => isWrite(each) && !isRetry(each));
  const late = failingKinds(load, load)
    .filter(isOther)
    .filter(([, all]) => all.length >= unluckyMax && !all.some(isProved));
  const when = faults.length === 0 ? "although there was no fault" : "after all faults had healed";
  const isGap = ([, all]: [string, History]) => !isReplay || !mayFailInReplay(all, history, faults);
  return [
    ...never
      .filter(isGap)
      .map(
        ([kind, all]) =>
          `No ${kind} succeeded in ${plural(all.length, "attempt")}, so that kind of operation was not tested: find out why, or leave it out.${lastError(all)}`,
      ),
    ...late.map(([kind, all]) => onlyAtTheEnd(kind, all)),
    ...stopped
      .filter(isGap)
      .map(
        ([kind, all]) =>
          `No ${kind} succeeded at the end, in ${plural(all.length, "attempt")}, ${when}: find out why${all.every(isOwnRefusal) ? ", or return a value where a refusal is expected" : ""}.${lastError(all)}`,
      ),
  ];
}

const readerOf = ({ node, process }: Operation): string => node ?? processName(process);
const questionOf = (read: Operation): string =>
  canonical(read.access === undefined ? keysReadBy(read) : [read.f, read.key, read.input]);

/** The final reads of each node, or of each process where the history does not name nodes, that got no answer. */
export function openFinalReads(answers: History): Map<string, History> {
  const finals = Map.groupBy(
    answers.filter(({ isFinal }) => isFinal),
    readerOf,
  );
  return new Map(
    [...finals].map(([reader, reads]) => {
      const answered = new Set(reads.filter(({ outcome }) => outcome === "ok").map(questionOf));
      return [reader, reads.filter((read) => !answered.has(questionOf(read)))];
    }),
  );
}

/** Null when nothing is missing there. */
function unansweredFinalReads({ answers, nodes }: Observed): string[] | null {
  if (nodes?.length === 0) return ["No node was up at the end, so no final read was made: restart a node."];
  const open = [...openFinalReads(answers)].filter(([, reads]) => reads.length > 0);
  if (open.length === 0) return null;
  const since = open.slice(0, namedMax).map(([reader]) => {
    const last = answers.findLast((each) => readerOf(each) === reader && each.outcome === "ok");
    return `${reader} ${last === undefined ? "never responded" : `last responded at ${seconds(last)}`}`;
  });
  const who = some(open.map(([reader]) => reader));
  const error = lastError(open.flatMap(([, reads]) => reads));
  return [
    `A final read got no response from ${who}, so ${open.length === 1 ? "its" : "their"} data could not be checked (${since.join(", ")}): find out why, or allow more time to recover.${error}`,
  ];
}

/** For a history without final reads: nodes that answered nothing at its end, while no fault was in force. */
function silentNodes({ answers, faults }: Observed): string[] | null {
  if (
    answers.some(({ isFinal }) => isFinal) ||
    faults.some(({ to, isSetting }) => to === Infinity && !isSetting)
  )
    return null;
  const healed = healedAt(faults);
  const silent = [...Map.groupBy(answers, ({ node }) => node)].flatMap(([node, all]) => {
    const last = all.slice(all.findLastIndex(({ outcome }) => outcome === "ok") + 1);
    const count = last.filter(({ invoked }) => invoked > healed).length;
    return count < silentMin
      ? []
      : `None of the last ${count} operations${node === undefined ? "" : ` at ${node}`} succeeded, so the stored data could not be checked: find out why.${lastError(last)}`;
  });
  return silent.length === 0 ? null : silent.slice(0, namedMax);
}

/** Each key must be read after a write of it has succeeded, after the faults, and in the final reads if there are any. */
function unreadKeys({ history, answers, faults }: Observed): string[] {
  const healed = healedAt(faults);
  // Maelstrom marks the `assign` before the final polls of a log, and not the polls.
  const hasFinals = answers.some((read) => read.isFinal && isAnsweredRead(read));
  const lastRead = new Map<string | null, Operation>();
  for (const read of hasFinals ? answers.filter(({ isFinal }) => isFinal) : answers)
    if (isAnswered(read)) for (const key of keysReadBy(read)) lastRead.set(key, read);
  const writes = new Map<string | null, Operation>();
  for (const write of history)
    for (const key of hasSucceeded(write) ? keysWrittenBy(write) : [])
      if (write.returned < (writes.get(key)?.returned ?? Infinity)) writes.set(key, write);
  const unread = [...writes].filter(([key, write]) => {
    const read = lastRead.get(key);
    if (read === undefined || read === write || read.invoked < healed) return true;
    return read.invoked < write.returned && !shownIn([read])(write);
  });
  if (unread.length === 0)
    return lastRead.size > 0
      ? []
      : ["No read succeeded, so nothing shows what the system holds: let a client read at the end."];
  const keys = unread.flatMap(([key]) => key ?? []);
  const what =
    keys.length === 0
      ? "The written data was"
      : `${keys.length === 1 ? "Key" : "Keys"} ${some(keys)} ${keys.length === 1 ? "was written, but" : "were written, but"}`;
  const isOfFaults = unread.some(([key]) => (lastRead.get(key)?.invoked ?? Infinity) < healed);
  const when = hasFinals ? "in a final read" : isOfFaults ? "after the last fault" : "afterwards";
  return [
    `${what} not read ${when}, so a loss would not show: let a client read ${keys.length > 1 ? "each" : "it"} at the end.`,
  ];
}

/** Reads that were tried after the last fault must not all fail, and only those of written keys count. Steps must try one. */
export function unreadAfterFaults({ history, answers, faults, isScript }: Observed): string[] {
  const began = faults.reduce(
    (last, { from, isSetting }) => (isSetting ? last : Math.max(last, from)),
    -Infinity,
  );
  if (began === -Infinity) return [];
  const ended = Math.max(began, healedAt(faults));
  const all = answers.filter((each) => keysReadBy(each).length > 0);
  const reads = all.filter(readsWrittenKey(history));
  const isLate = ({ invoked }: Operation) => invoked > ended;
  const tried = (isScript || reads.some(isLate) ? reads : all).filter(isLate);
  const isRead =
    tried.length > 0
      ? tried.some(isAnswered)
      : !isScript || reads.some((read) => isAnswered(read) && read.returned > began);
  if (isRead) return [];
  return [
    `No read ${isScript || all.filter(isLate).some(isAnswered) ? "of a written key " : ""}succeeded after the last fault, so a loss would not show: let a client read at the end.${lastError(tried)}`,
  ];
}

export function untestedFaults({ faults, tested, missing = [], isReplay, isScript }: Observed): string[] {
  // The run has better advice for them.
  if (faults.every(({ name }) => missing.some((gap) => gap.includes(`"${name}"`)))) return [];
  if (tested.size > 0 || faults.some(({ impact }) => impact === "moot")) return [];
  const names = some([...new Set(faults.map(({ name }) => name))]);
  const why = faults.every(({ impact }) => impact === "idle")
    ? "stopped a message"
    : "overlapped a client operation after the first write";
  const advice = isReplay
    ? "let the faults last longer, or hunt again"
    : isScript
      ? "make requests during the faults, and read after them"
      : "let the load run during the faults, or raise its rate";
  return [`No fault ${why}, so none has tested anything (${names}): ${advice}.`];
}
