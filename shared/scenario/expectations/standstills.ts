/**
 * What a standstill of the lab means for a verdict.
 *
 * The run does not count that time, but the nodes' own clocks do. At waking their time-outs fire and their leases have
 * ended, and they need a while to recover. So a violation that rests on time is unknown. One that no timing excuses, such
 * as a stale read, stays. A pass stays too.
 */
import type { AnomalyKind, Operation } from "../../checks/types.ts";
import type { TimeMs } from "../../ids.ts";
import { fatalIn } from "../../trace/misbehaviour.ts";
import { describeStandstills, type Standstill } from "../../trace/standstills.ts";
import type { CallRecord, ExpectationResult } from "../run.types.ts";
import { blamingStandstills, standstillsOf } from "../standstills.ts";
import { catchUpMs } from "../workload/final-readers.ts";
import { perSubject, result, type Subject } from "./subject.ts";

/** After waking, the nodes may take so long to elect a leader and to connect again. */
const recoveryMs = 5_000;
const nsPerMs = 1e6;

export const standstillsDuring = perSubject(({ record }): readonly Standstill[] => standstillsOf(record));

const isDisturbed = (from: TimeMs, to: TimeMs | null, subject: Subject): boolean =>
  standstillsDuring(subject).some((each) => from <= each.to + recoveryMs && (to ?? Infinity) >= each.from);

/** Whether a call that did not succeed was under way in a standstill, or in the recovery from it. */
export const isFailedByStandstill = ({ outcome, invokedAt, returnedAt }: CallRecord, subject: Subject) =>
  outcome !== "ok" && isDisturbed(invokedAt, returnedAt, subject);

/** Whether a standstill has shortened the quiet time before a read that misses something, in a model that lets nodes lag. */
export function mayLackCalm({ refuted }: ExpectationResult, subject: Subject): boolean {
  const { anomaly, operations = [] } = refuted?.counterExample ?? {};
  if (anomaly !== undefined && !anomaliesOfLag.has(anomaly.kind)) return false;
  const calmMs = subject.scenario.calm ?? catchUpMs;
  const isAfterStandstill = ({ invokedNs }: Operation) =>
    standstillsDuring(subject).some(
      ({ to }) => to < invokedNs / nsPerMs && invokedNs / nsPerMs < to + calmMs,
    );
  // A run without final reads is judged by its last read.
  const reads = subject.record.ending ? operations.filter(({ isFinal }) => isFinal) : operations.slice(-1);
  return reads.some(isAfterStandstill);
}

const anomaliesOfLag: ReadonlySet<AnomalyKind> = new Set(["lost", "stale", "miscounted"]);

/** Whether a process broke down on waking, as one does that takes a time-out for fatal. */
export function isBreakdownOnWaking(subject: Subject): boolean {
  const { events, span } = subject.record;
  const fatal = events.find((event) => fatalIn(event) !== null);
  if (fatal === undefined) return false;
  const at = fatal.at - (span?.from ?? 0);
  return isDisturbed(at, at, subject);
}

/** The violation as an unknown result. It has no proof, because nobody is accused. */
export function excused({ words, found, refuted, evidence }: ExpectationResult, subject: Subject) {
  const cause = describeStandstills(standstillsDuring(subject));
  const sentences = `${cause}, so this proves nothing: run it again. ${refuted?.summary ?? found}`;
  return { ...result(words, "unknown", sentences), ...(evidence && { evidence }) };
}

/** `restsOnTime` is asked only about a violation in a run with a standstill. */
export function withStandstills(
  judged: ExpectationResult,
  subject: Subject,
  restsOnTime: () => boolean,
): ExpectationResult {
  if (judged.verdict === "holds" || standstillsDuring(subject).length === 0) return judged;
  if (judged.verdict === "violated") return restsOnTime() ? excused(judged, subject) : judged;
  return subject.record.calls.some((call) => isFailedByStandstill(call, subject))
    ? { ...judged, found: blamingStandstills(judged.found, standstillsDuring(subject)) }
    : judged;
}
