/**
 * The search for a smaller reduction that still fails, when each run costs seconds and is only a sample.
 *
 * Delta debugging (../../simulation/minimise.ts) takes hundreds of runs, and believes each. This search follows the
 * proof instead: it tries no faults, then those near the proof, then halves, then the load around the failure. A run
 * that fails shows that its reduction can fail, and the search goes on from there. A run that holds shows little, so its reduction
 * gets another try once all others have had theirs. The result is small, and is never known to be the smallest.
 *
 * Where operations can be replayed, a few of them are tried first: the faults make their race likelier.
 */
import type { TimeMs } from "../../ids.ts";
import { fewOperations, partsOf, type Seen } from "./operations.ts";
import { distance, type Reduction, type Span } from "./reduction.ts";

/** A run that has failed in the way that is looked for. */
export interface Sighting {
  /** From the first to the last event of the proof, in the whole scenario's time. Null when the failure has no proof. */
  readonly proof: Span | null;
  /** Its load, if that can be replayed. */
  readonly load?: readonly Seen[] | undefined;
}

export interface Searched {
  readonly faults: readonly Span[];
  readonly canBeginLater: boolean;
}

/** The load runs this long before and after what matters. No load is shorter. */
const marginMs = 1_000;
/** A load is cut only if that saves this share of it. */
const savingMin = 0.2;
/** Tries of a reduction. One of the sets of faults probably has the cause, so they get more. */
const triesMax = { someFaults: 3, others: 2 };
/** So many parts of a long load are tried before its faults. If all hold, the budget must still serve for those. */
const earlyPartsMax = 5;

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
    const parts = operationCuts(best, load);
    const early = parts.splice(0, load.length > fewOperations ? earlyPartsMax : 0);
    const [next] = [
      ...early,
      ...fewerFaults(searched, best, proof),
      ...shorterLoads(searched, best, proof),
      ...parts,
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

function fewerFaults({ faults: spans }: Searched, best: Reduction, proof: Span | null): Candidate[] {
  const distanceOf = (index: number) => (proof === null ? 0 : distance(spans[index]!, proof));
  // Of the faults during the proof, the one closest to its beginning is the likeliest cause.
  const offsetOf = (index: number) => Math.abs(spans[index]!.from - (proof?.from ?? 0));
  const { faults } = best;
  const nearestFirst = faults.toSorted((a, b) => distanceOf(a) - distanceOf(b) || offsetOf(a) - offsetOf(b));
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
      reduction: { ...best, faults: kept },
      name: `faults ${kept.join()}`,
      triesMax: kept.length > 0 ? triesMax.someFaults : triesMax.others,
    }));
}

const operationCuts = (best: Reduction, load: readonly Seen[]): Candidate[] =>
  partsOf(load).map((operations) => ({
    reduction: { ...best, operations },
    name: `operations ${operations.map(({ id }) => id).join()}`,
    triesMax: triesMax.others,
  }));

/** A replayed load begins shortly before its first operation or fault, and ends with its last operation. */
function fitted({ faults, canBeginLater }: Searched, reduction: Reduction): Reduction {
  const times = reduction.operations?.map(({ at }) => at) ?? [];
  if (times.length === 0) return reduction;
  const first = Math.min(...times, ...reduction.faults.map((index) => faults[index]!.from));
  const from = Math.max(reduction.from, canBeginLater ? tenths(first - marginMs, Math.floor) : 0);
  return { ...reduction, from, to: tenths(Math.max(...times) + 1, Math.ceil) };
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

/** Round times are easier to read in the saved scenario. */
const tenths = (ms: TimeMs, round: (value: number) => number) => 100 * round(ms / 100);
