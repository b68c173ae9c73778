/**
 * What a fault, or a change of the load or the capacity, cost the clients: one sentence for its row in the outline. It
 * speaks of the first phase in which the change was in force, and of the phase that began with its end.
 */
import type { TimeMs } from "../../ids.ts";
import { capitalised, counted, withCommas } from "../../text/phrases.ts";
import { justBefore } from "../search/subject.ts";
import { describeLateness } from "../standstills.ts";
import type { PhaseTally } from "./phase-figures.ts";
import { describeRecovery, hasOwnFailures, type JudgedPhase } from "./phases.ts";
import { describePercent, describeUnseen, percentFrom } from "./table.ts";

/** It is plain JSON. */
export interface RowImpact {
  /** For the end of the row: "51 % failed", "not recovered". Null where it would say little. */
  readonly figure: string | null;
  readonly isBad: boolean;
  readonly sentence: string;
  /** The time of the phases that it speaks of. It has no end while the last of them lasts. */
  readonly span: { readonly from: TimeMs; readonly to: TimeMs | null };
}

/** A change has cost requests if so many have failed, and their share has at least doubled. */
const costlyMin = 5;

function figureOf({ requests, failed }: PhaseTally, isBrief: boolean): string | null {
  // A share of the calm after a brief fault would say little.
  if (isBrief) return failed === 0 ? null : `${counted(failed, "request")} failed`;
  if (requests >= percentFrom) return `${describePercent({ requests, failed })} failed`;
  return failed === 0 ? null : `${failed} of ${counted(requests, "request")} failed`;
}

function describeFailures({ phase, hasGap }: JudgedPhase, tally: PhaseTally): string {
  const { requests, failed, failedLater } = tally;
  const unseen = describeUnseen([tally], phase.unavailable) ?? (hasGap ? "some may be missing" : null);
  const noun = unseen === null ? "request" : "recorded request";
  const count = failed === 0 ? `no ${noun}` : `${withCommas(failed)} of ${counted(requests, noun)}`;
  const late = failedLater === failed ? (failed === 1 ? "" : " all") : ` ${withCommas(failedLater)} of them`;
  return (
    `${count} failed in the phase “${phase.name}”` +
    (failedLater === 0 ? "" : `,${late} only after the next change`) +
    (unseen === null ? "" : ` (${unseen})`)
  );
}

interface Course {
  /** The phase whose requests count. */
  readonly during: JudgedPhase;
  /** The phase that began with the end of the change. The same for a fault that was over at once. */
  readonly after: JudgedPhase | undefined;
  /** No later phase has a request. */
  readonly isLast: boolean;
  readonly isFault: boolean;
  /** How many faults are measured by the same phase, with this one. Its failures cannot be divided among them. */
  readonly faults?: number;
}

function impactOf({ during, after, isLast, isFault, faults = 1 }: Course): RowImpact {
  const { phase, tally } = during;
  const spanTo = (last: JudgedPhase) => ({
    from: phase.from,
    to: last.phase.to && justBefore(last.phase.to),
  });
  if (tally === null || tally.witness === "part") {
    const sentence =
      tally === null
        ? "This phase has no measurements, because it has more requests than the index of a long recording keeps."
        : "This page has only a part of the requests, and session.lightcone has them all.";
    return { figure: null, isBad: false, sentence, span: spanTo(during) };
  }
  const isCostly = hasOwnFailures(phase, tally);
  const recovery = after?.phase.recovery;
  // While another fault is in force, the failures may be its own.
  const isDown = recovery?.isRecovered === false && after!.phase.faults.length === 0;
  const isTold = isDown || (recovery?.isRecovered === true && (isCostly || recovery.ms > 0));
  const isAlreadyFailing = phase.isAlreadyFailing === true;
  const isShared = faults > 1 && tally.failed > 0;
  const clauses = [
    (isAlreadyFailing ? "the cluster was already failing before this fault: " : "") +
      describeFailures(during, tally),
    ...(tally.lateMs === undefined ? [] : [`${describeLateness(tally.lateMs)} in it`]),
    ...(isShared ? [`this count is for ${faults} faults together`] : []),
    ...(isTold
      ? [describeRecovery(after!.phase, isFault ? "the fault ended" : "the next change", isLast)!]
      : []),
  ];
  // They failed only after the next change, so either change may have caused that.
  const isOpen = !isCostly && tally.failed > 0;
  const share = isOpen ? `${withCommas(tally.failed)} failed later` : figureOf(tally, after === during);
  const remarks = [
    isShared && `${faults} faults`,
    tally.failed > 0 && tally.lateMs !== undefined && "lab late",
  ].filter(Boolean);
  const figure = remarks.length > 0 ? `${share!} (${remarks.join(", ")})` : share;
  const isUnexplained = isAlreadyFailing && !during.followsFault;
  return {
    figure: isUnexplained ? "already failing" : isDown ? "not recovered" : figure,
    isBad: isCostly || isDown || isUnexplained,
    sentence: `${capitalised(clauses.join("; "))}.`,
    span: spanTo(isTold ? after! : during),
  };
}

const hasRequests = ({ tally }: JudgedPhase): boolean => tally?.requests !== 0;

/** `begin` and `end` are the places of the phases in which a fault began and ended. */
export interface PlacedFault {
  readonly row: string;
  readonly begin: number;
  readonly end: number | null;
}

/** By row. A fault has none if no request was sent meanwhile. */
export function impactsOfFaults(
  phases: readonly JudgedPhase[],
  all: readonly PlacedFault[],
): Map<string, RowImpact> {
  const byPhase = Map.groupBy(all, ({ begin, end }) =>
    phases.slice(begin, end === null ? undefined : Math.max(end, begin + 1)).find(hasRequests),
  );
  const [impacts, last] = [new Map<string, RowImpact>(), phases.findLastIndex(hasRequests)];
  for (const [during, together] of byPhase) {
    if (during === undefined) continue;
    for (const { row, end } of together) {
      const [after, isLast] = [end === null ? undefined : phases[end], end !== null && last <= end];
      impacts.set(row, impactOf({ during, after, isLast, isFault: true, faults: together.length }));
    }
  }
  return impacts;
}

/** For the change of a setting that began the phase at this place. Null unless it has cost requests, without a fault. */
export function settingImpact(phases: readonly JudgedPhase[], place: number): RowImpact | null {
  const [before, during, after] = [phases[place - 1], phases[place]!, phases[place + 1]];
  const { phase, tally, wasFailing } = during;
  if (tally === null || tally.failed < costlyMin || !hasOwnFailures(phase, tally)) return null;
  if (wasFailing || phase.begunBy.includes("fault")) return null;
  const { requests = 0, failed = 0, failedLater = 0 } = before?.tally ?? {};
  if (2 * (failed - failedLater) * tally.requests > tally.failed * requests) return null;
  const isLast = phases.findLastIndex(hasRequests) <= place + 1;
  return impactOf({ during, after, isLast, isFault: false });
}
