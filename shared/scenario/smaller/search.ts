/**
 * The search for a smaller reduction that still fails, when each run costs seconds and is only a sample.
 *
 * Delta debugging (../../simulation/minimise.ts) takes hundreds of runs, and believes each. This search follows the
 * proof instead: it tries no faults, then those near the proof, then halves, then the load around the failure. A run
 * that fails shows that its reduction can fail, and the search goes on from there. A run that holds shows little, so its reduction
 * gets another try once all others have had theirs. The result is small, and is never known to be the smallest.
 *
 * Where operations can be replayed, a few of them are tried first: the faults make their race likelier. They are tried
 * as a steady reduction (./steady.ts) before they are tried as they were. What is steady stays so while it shrinks.
 */
import type { TimeMs } from "../../ids.ts";
import { singleLosses } from "./lost-requests.ts";
import { fewOperations, focusOf, partsOf, type Seen } from "./operations.ts";
import { distance, type Reduction, type Span } from "./reduction.ts";
import {
  asSeen,
  delayed,
  fitted,
  hasRandomDelay,
  marginMs,
  narrowed,
  type Searched,
  steadied,
  tenths,
} from "./steady.ts";

/** A run that has failed in the way that is looked for. */
export interface Sighting {
  /** From the first to the last event of the proof, in the whole scenario's time. Null when the failure has no proof. */
  readonly proof: Span | null;
  /** Its load, if that can be replayed. */
  readonly load?: readonly Seen[] | undefined;
}

/** A load is cut only if that saves this share of it. */
const savingMin = 0.2;
/** Tries of a reduction. One of the sets of faults probably has the cause, so they get more. */
const triesMax = { someFaults: 3, others: 2 };
/** So many parts of a long load are tried before its faults. If all hold, the budget must still serve for those. */
const earlyPartsMax = 5;
/** After so many steady parts, the first part is tried as it was. */
const steadyFirst = 3;

interface Candidate {
  readonly reduction: Reduction;
  /** Candidates with the same name share their tries. */
  readonly name: string;
  readonly triesMax: number;
}

/**
 * Yields the reductions to run, and takes a sighting for each run that has failed, or else null. The last reduction with a sighting
 * is the smallest, so the caller may stop at any time.
 */
export function* smallerCuts(
  searched: Searched,
  start: Reduction,
  first: Sighting,
): Generator<Reduction, void, Sighting | null> {
  const misses = new Map<string, number>();
  const missesOf = ({ name }: Candidate) => misses.get(name) ?? 0;
  let [best, { proof, load = [] }] = [start, first];
  for (;;) {
    const parts = operationCuts(searched, best, load);
    const early = parts.splice(0, load.length > fewOperations ? earlyPartsMax : 0);
    const single = singleLosses(searched, best, load);
    const [unnamed, named] = [single.unnamed.map(candidateOf), single.named.map(candidateOf)];
    // Beside other faults, a lost answer may have nothing to do with the failure.
    const hasOnlyLosses = best.faults.every((index) => searched.faults[index]!.random === "answers");
    const [next] = [
      ...(best.operations === undefined ? [] : steadier(searched, best, load)),
      ...(hasOnlyLosses ? [...early.toSpliced(1, 0, ...unnamed), ...named] : early),
      ...(best.operations === undefined ? steadier(searched, best, load) : []),
      ...fewerFaults(searched, best, proof, load),
      ...shorterLoads(searched, best, proof),
      ...parts,
      ...(hasOnlyLosses ? [] : [...unnamed, ...named]),
    ]
      .filter((each) => missesOf(each) < each.triesMax)
      .toSorted((a, b) => missesOf(a) - missesOf(b));
    if (next === undefined) return;
    const reduction = fitted(searched, next.reduction);
    const sighting = yield reduction;
    if (sighting === null) misses.set(next.name, missesOf(next) + 1);
    else [best, { proof, load = [] }] = [reduction, sighting];
  }
}

/** A candidate whose tries count apart from those with other operations, another delay or other times. */
function candidateOf(reduction: Reduction): Candidate {
  const { operations, delayMs, overlaps, resetsOnly, losesAfter } = reduction;
  const name = JSON.stringify([
    operations?.map(({ id }) => id).toSorted(),
    delayMs,
    overlaps,
    resetsOnly,
    losesAfter,
  ]);
  return { reduction, name, triesMax: triesMax.others };
}

/** Reductions of the same load that depend less on chance and on the machine. */
function steadier(searched: Searched, best: Reduction, load: readonly Seen[]): Candidate[] {
  if (best.overlaps !== undefined) return narrowed(searched, best, load).map(candidateOf);
  const isReplayed = best.operations !== undefined && load.length > 0;
  const steady = isReplayed ? steadied(searched, best, load) : best;
  const needsDelay = steady.delayMs !== undefined || hasRandomDelay(searched, best);
  return [
    ...(isReplayed ? narrowed(searched, steady, load) : []),
    steady,
    needsDelay ? delayed(searched, best) : best,
  ]
    .filter(({ overlaps, delayMs }) => overlaps !== undefined || delayMs !== best.delayMs)
    .map(candidateOf);
}

function fewerFaults(
  searched: Searched,
  best: Reduction,
  proof: Span | null,
  load: readonly Seen[],
): Candidate[] {
  const { faults: spans } = searched;
  const focus = focusOf(load);
  // A fault that has come before the operations is a likelier cause than one that came as long after them.
  const gapOf = (index: number) =>
    Math.min(
      Number.MAX_VALUE,
      ...focus.map((each) => distance(spans[index]!, each) * (spans[index]!.from > each.to ? 4 : 1)),
    );
  const distanceOf = (index: number) => (proof === null ? 0 : distance(spans[index]!, proof));
  // Of the faults during the proof, the one closest to its beginning is the likeliest cause.
  const offsetOf = (index: number) => Math.abs(spans[index]!.from - (proof?.from ?? 0));
  const { faults } = best;
  const nearestFirst = faults.toSorted(
    (a, b) => gapOf(a) - gapOf(b) || distanceOf(a) - distanceOf(b) || offsetOf(a) - offsetOf(b),
  );
  const near = [nearestFirst.slice(0, 1), faults.filter((index) => distanceOf(index) <= marginMs)];
  const middle = Math.ceil(faults.length / 2);
  const halves = [faults.slice(0, middle), faults.slice(middle)];
  if (!halves[0]!.includes(nearestFirst[0]!)) halves.reverse();
  // Two faults that are needed together may lie in different halves.
  const quarter = Math.ceil(faults.length / 4);
  const allButSome = [0, 1, 2, 3].map((part) => {
    const dropped = nearestFirst.toReversed().slice(part * quarter, (part + 1) * quarter);
    return faults.filter((index) => !dropped.includes(index));
  });
  return [[], ...(proof === null ? [] : near), ...halves, ...allButSome]
    .filter((kept) => kept.length < faults.length)
    .map((kept) => ({
      reduction:
        best.overlaps && load.length > 0
          ? steadied(searched, { ...best, faults: kept }, load)
          : { ...best, faults: kept },
      name: `faults ${kept.join()}`,
      triesMax: kept.length > 0 ? triesMax.someFaults : triesMax.others,
    }));
}

function operationCuts(searched: Searched, best: Reduction, load: readonly Seen[]): Candidate[] {
  const faults = best.faults
    .map((index) => searched.faults[index]!)
    .filter(({ random }) => random !== "delay");
  const parts = partsOf(load, faults);
  const steady = () =>
    parts.flatMap((part, index) => {
      const reduction = steadied(searched, best, part);
      return [...(index === 0 ? narrowed(searched, reduction, part) : []), reduction].map(candidateOf);
    });
  if (best.overlaps !== undefined) return steady();
  const plain = parts.map((part) => candidateOf(asSeen(searched, best, part)));
  if (best.operations !== undefined && load.length <= fewOperations) return plain;
  // A single operation says too little about whether the margins are in the way.
  const first = plain.find(({ reduction }) => reduction.operations!.length > 1);
  return [...steady().toSpliced(steadyFirst, 0, ...(first ? [first] : [])), ...plain];
}

/** A failure without a proof may be that too little has happened, which any shorter load would show too. */
function shorterLoads({ faults, canBeginLater }: Searched, best: Reduction, proof: Span | null): Candidate[] {
  if (proof === null || best.operations !== undefined) return [];
  const kept = best.faults.map((index) => faults[index]!);
  const begins = kept.map(({ from }) => from);
  const earliest = canBeginLater ? Math.min(proof.from, ...begins) - marginMs : best.from;
  const afterProof = Math.max(proof.to, ...begins) + marginMs;
  const afterFaults = Math.max(afterProof, ...kept.map(({ to }) => to + marginMs));
  const spans: [TimeMs, TimeMs][] = [
    [earliest, afterProof],
    [earliest, afterFaults],
    // The failure may need what the load has built up before.
    [best.from, afterFaults],
  ];
  if (kept.length === 0) spans.push([best.from, (best.from + best.to) / 2]);
  return spans.flatMap(([first, last]) => {
    const to = Math.min(best.to, Math.max(best.from + marginMs, tenths(last, Math.ceil)));
    const from = Math.max(best.from, Math.min(tenths(first, Math.floor), to - marginMs));
    if (to - from >= (1 - savingMin) * (best.to - best.from)) return [];
    return { reduction: { ...best, from, to }, name: `load ${from} ${to}`, triesMax: triesMax.others };
  });
}
