/**
 * Lost writes and stale reads: that there are none, or how many there are in a demonstration that breaks a promise. Dots
 * find them. What dots do not find counts only if there is no reason to doubt them (./doubts).
 */
import { checkDurability, missingWrites } from "../../checks/durability.ts";
import { checkFreshReads, staleReads } from "../../checks/fresh-reads.ts";
import type { Operation, Verdict } from "../../../../checks/types.ts";
import { did } from "../../../../checks/describe.ts";
import type { ExpectationResult } from "../../../../scenario/run.types.ts";
import { doubtsOf, type Readers } from "./doubts.ts";
import { describeQuorums } from "./quorums.ts";
import { plural } from "../../../../text/phrases.ts";
import {
  amountOf,
  isSingular,
  type Range,
  rangeOf,
  verdictOn,
} from "../../../../scenario/expectations/ranges.ts";
import { isWrite } from "../../../../scenario/expectations/clients.ts";
import { asResult, result } from "../../../../scenario/expectations/subject.ts";
import type { Judge, Subject } from "./subject.ts";
import { accessesWithPurges } from "./purged-reads.ts";
import { requestedVersions, writtenVersions } from "./writes.ts";

const ofKey = (key: string | undefined) => (key === undefined ? "" : ` of key ${key}`);
const isOf = (key: string | undefined) => (operation: Operation) =>
  key === undefined || operation.key === key;
const shownMax = 3;

/** The first few, in words. */
const inShort = (operations: readonly Operation[]) =>
  operations.length === 0 ? "" : ` ${operations.slice(0, shownMax).map(did).join("; ")}.`;

/** The requests and replies of those first few. */
const proofOf = (operations: readonly Operation[], subject: Subject): number[] =>
  operations
    .slice(0, shownMax)
    .flatMap(({ events = [] }) => events.flatMap((event) => subject.idOf(event) ?? []));

function unlessDoubted(
  words: string,
  verdict: Verdict,
  subject: Subject,
  readers: Readers,
): ExpectationResult {
  const [doubt] = verdict.verdict === "invalid" ? [] : doubtsOf(subject, readers);
  if (doubt === undefined) return asResult(words, verdict, subject);
  return result(words, doubt.isLoss ? "violated" : "unknown", doubt.found, proofOf(doubt.proof, subject));
}

export const judgeNoLostWrites: Judge<"no-lost-writes"> = (_, subject) => {
  const words = "every acknowledged write is there at the end, or was overwritten by one that had seen it";
  const { calls, events } = subject.record;
  const writes = calls.filter(isWrite);
  if (!writes.some((call) => call.outcome === "ok")) {
    return result(words, "unknown", "No write was acknowledged.");
  }
  // The trace is needed only when the answers do not explain every write that is gone.
  const byAnswers = checkDurability(requestedVersions(subject), subject.running);
  const verdict =
    byAnswers.verdict === "valid" ? byAnswers : checkDurability(writtenVersions(subject), subject.running);
  if (
    verdict.verdict === "invalid" &&
    events.length === 0 &&
    writes.some((call) => call.outcome === "unknown")
  ) {
    return result(
      words,
      "unknown",
      `${verdict.summary} Without events, the check cannot determine whether a write that got no response overwrote it.`,
    );
  }
  return unlessDoubted(words, verdict, subject, "final read");
};

export const judgeFreshReads: Judge<"fresh-reads"> = (_, subject) => {
  const words = "a read that begins after a write was acknowledged has seen it";
  const accesses = accessesWithPurges(subject);
  const reads = accesses.filter(({ dot }) => dot === null).length;
  if (reads === 0 || reads === accesses.length) {
    return result(words, "unknown", "The check needs an acknowledged write and a read that got a response.");
  }
  const verdict = checkFreshReads(accesses, (write, read) => describeQuorums(subject, write, read));
  return unlessDoubted(words, verdict, subject, "clients");
};

/** What the dots show. */
interface Count {
  readonly words: string;
  readonly found: string;
  readonly range: Range;
  readonly key: string | undefined;
  readonly operations: readonly Operation[];
  /** So many more may count. */
  readonly open?: number;
}

/** If the dots are doubted, their count is only the least that there is. */
function judgeCount(
  { words, found, range, key, operations, open = 0 }: Count,
  subject: Subject,
  readers: Readers,
): ExpectationResult {
  const shown = new Set(operations.map((operation) => operation.key));
  const doubts = doubtsOf(
    subject,
    readers,
    (each) => key === undefined || each === key,
    (each) => shown.has(each),
  );
  const least = operations.length + doubts.filter(({ isLoss }) => isLoss).length;
  const [doubt] = doubts;
  return result(
    words,
    verdictOn(range, least, doubt === undefined ? open : Infinity),
    `${found}${inShort(operations)}${doubt === undefined ? "" : ` There may be more. ${doubt.found}`}`,
    proofOf([...operations, ...(doubt?.proof ?? [])], subject),
  );
}

export const judgeLostWrites: Judge<"lost-writes"> = ({ key, ...numbers }, subject) => {
  const range = rangeOf(numbers);
  const words = `${amountOf(range, "acknowledged write")}${ofKey(key)} ${isSingular(range) ? "is" : "are"} lost`;
  const writes = subject.record.calls.filter(isWrite);
  if (!writes.some((call) => call.outcome === "ok")) {
    return result(words, "unknown", "No write was acknowledged.");
  }
  if (subject.running.length === 0) return result(words, "unknown", "No node was running at the end.");
  const missing = missingWrites(writtenVersions(subject), subject.running);
  const withFate = (wanted: string): Operation[] =>
    missing.flatMap(({ write, fate }) => (fate === wanted ? write.operation : [])).filter(isOf(key));
  const [lost, open] = [withFate("lost"), withFate("doubtful").length];
  const doubt = ` Another ${open} ${open === 1 ? "is" : "are"} gone, but a write without a response may have replaced ${open === 1 ? "it" : "them"}.`;
  const found = `${open === 0 ? "" : "At least "}${plural(lost.length, "acknowledged write")} lost.${open === 0 ? "" : doubt}`;
  return judgeCount({ words, found, range, key, operations: lost, open }, subject, "final read");
};

export const judgeStaleReads: Judge<"stale-reads"> = ({ key, ...numbers }, subject) => {
  const range = rangeOf(numbers);
  const words = `${amountOf(range, "stale read")}${ofKey(key)}`;
  const accesses = accessesWithPurges(subject).filter(({ operation }) => isOf(key)(operation));
  const reads = accesses.filter(({ dot }) => dot === null).length;
  if (reads === 0) return result(words, "unknown", `No read${ofKey(key)} was answered.`);
  const stale = [...staleReads(accesses)].map(({ read }) => read.operation);
  const found = `${stale.length} of ${plural(reads, "read")} missed a write acknowledged before.`;
  return judgeCount({ words, found, range, key, operations: stale }, subject, "clients");
};
