/**
 * Folds a list of steps to the size of a page.
 *
 * Steps that do not touch the topic are always folded. If too many others remain, those nearest to a landmark stay open.
 * Landmarks are the checker's operations and, at some distance, faults and losses. A repeat counts as far away, and the
 * first step of each sort as near, as does what a node did while it served one of the checker's operations. The steps of
 * a group stay together. On the way to a write, only other writes count.
 */
import { type EventLog, naturalOrder, timeOrder } from "../../trace/event-log.ts";
import type { Candidate } from "./source.ts";
import type { Fold, Step, StepList } from "./types.ts";

/** Number of open rows. Where landmarks take more than half of them, the others still get their half. */
const openMax = 40;
/** A list of this length is not folded, except for its repeats and settled steps. */
const wholeMax = 80;
/** A shorter stretch is not worth a fold. */
const stretchMin = 3;
/** Number of faults, losses and notable steps that come right after the landmarks. */
const notableMax = 6;
/** A larger group is folded step by step. */
const groupMax = 12;
/** Limits of the folded steps that a list holds, for each reason. Only the timeline has the others. */
const foldedMax = { steps: 300, letters: 100_000 };

/** Distances, in rows. */
const distances = {
  notable: 0.1,
  write: 0.2,
  fault: 2,
  loss: 2,
  firstOfSort: 3,
  minor: 3,
  settled: 100,
  repeat: 1_000,
};

/** The distance of a step that is `serving` counts by this factor. */
const servingFactor = 1 / 4;

export interface Emphasis {
  /** The events of the steps that are always open. */
  readonly landmarks: ReadonlySet<number>;
  /** The events of steps that say little, such as reads that the checker does not cite. */
  readonly minor?: ReadonlySet<number>;
  /** The steps of a node while it served an operation that is in question. */
  readonly serving?: ReadonlySet<Candidate>;
  /** The steps before the last right answer, except those of a write that was still under way. */
  readonly settled?: ReadonlySet<Candidate>;
}

const groupOf = (step: Candidate): unknown => step.group ?? step.transaction ?? step;

/** The steps that touch the topic, with the rest of their groups. */
export function touching(steps: readonly Candidate[]): Candidate[] {
  const groups = new Set(steps.filter(({ touches }) => touches).map(groupOf));
  return steps.filter((step) => groups.has(groupOf(step)));
}

const likenessOf = ({ likeness, lane, arrow, text, fields, answer }: Candidate): string =>
  [lane, arrow?.to, arrow?.lost, likeness ?? [text, fields, answer]].join("\n");

/** Steps are of one sort if they differ only in their nodes and values. */
const sortOf = ({ kind, arrow, text, answer = "" }: Candidate): string =>
  [kind, arrow?.lost, text.replaceAll(/\S*\d\S*/g, ""), /^\p{L}*/u.exec(answer)].join("\n");

/** Messages and log lines that an earlier one equals, with no fault or landmark between them. */
function findRepeats(steps: readonly Candidate[], isLandmark: (step: Candidate) => boolean): Set<Candidate> {
  const seen = new Set<string>();
  const repeats = new Set<Candidate>();
  for (const step of steps) {
    if (step.kind === "fault" || isLandmark(step)) seen.clear();
    else if (step.kind !== "message" && step.kind !== "log" && step.likeness === undefined) continue;
    else if (seen.has(likenessOf(step))) repeats.add(step);
    else seen.add(likenessOf(step));
  }
  return repeats;
}

/** The distance of each step from the nearest landmark. Repeats hardly lengthen the way. */
function measure(
  steps: readonly Candidate[],
  { landmarks, minor, serving, settled = new Set() }: Emphasis,
): Map<Candidate, number> {
  const isLandmark = ({ events }: Candidate) => events.some((id) => landmarks.has(id));
  const repeats = findRepeats(steps, isLandmark);
  const penaltyOf = (step: Candidate) =>
    repeats.has(step) ? distances.repeat : minor?.has(step.events[0]!) ? distances.minor : 0;
  const found = new Map<Candidate, number>();
  for (const direction of [steps, steps.toReversed()]) {
    let distance = steps.length;
    let writes = Infinity;
    for (const step of direction) {
      const penalty = isLandmark(step) ? 0 : penaltyOf(step);
      distance = isLandmark(step) ? 0 : distance + (repeats.has(step) ? 0.1 : 1);
      if (step.kind === "fault") distance = Math.min(distance, distances.fault);
      if (step.arrow?.lost === "answer" && !repeats.has(step)) distance = Math.min(distance, distances.loss);
      const own = distance * (serving?.has(step) ? servingFactor : 1) + penalty;
      if (isLandmark(step)) writes = 0;
      else if (step.isWrite) writes += 1;
      const asWrite = step.isWrite ? writes * distances.write + penalty : Infinity;
      found.set(step, Math.min(found.get(step) ?? Infinity, own, asWrite));
    }
  }
  for (const step of settled) if (found.has(step)) found.set(step, found.get(step)! + distances.settled);
  const ofNodes = steps.filter((step) => step.kind !== "operation" && !settled.has(step));
  for (const [first] of Map.groupBy(ofNodes, sortOf).values())
    found.set(first!, Math.min(found.get(first!)!, distances.firstOfSort));
  const notable = steps
    .filter((step) => !repeats.has(step) && (step.isNotable || step.kind === "fault" || step.arrow?.lost))
    .sort(
      (a, b) => Number(b.isNotable ?? false) - Number(a.isNotable ?? false) || found.get(a)! - found.get(b)!,
    );
  for (const step of notable.slice(0, notableMax))
    found.set(step, Math.min(found.get(step)!, distances.notable));
  return found;
}

/** Adds the positions of the stretches that are too short to fold, in a list of `count` steps. */
function withShortStretches(positions: readonly number[], count: number): Set<number> {
  const open = new Set(positions);
  let start = 0;
  for (const end of [...positions, count].sort((a, b) => a - b)) {
    if (end - start < stretchMin) for (let position = start; position < end; position++) open.add(position);
    start = end + 1;
  }
  return open;
}

/** Divides the steps into open and folded ones, each with the nearest first. */
function divide(
  steps: readonly Candidate[],
  emphasis: Emphasis,
): { open?: Candidate[]; folded?: Candidate[] } {
  const found = measure(steps, emphasis);
  const units = [...Map.groupBy(steps, groupOf).values()]
    .flatMap((group) => (group.length > groupMax ? group.map((step) => [step]) : [group]))
    .map((members) => ({ members, distance: Math.min(...members.map((step) => found.get(step)!)) }))
    .sort((a, b) => a.distance - b.distance);
  const positions = new Map(steps.map((step, position) => [step, position]));
  let open = new Set<number>();
  const isShort = steps.filter((step) => found.get(step)! < distances.settled).length <= wholeMax;
  let limit = isShort ? wholeMax : openMax;
  for (const { members, distance } of units) {
    const wider = withShortStretches([...open, ...members.map((step) => positions.get(step)!)], steps.length);
    if (distance >= distances.settled) limit = openMax;
    if (distance === 0) limit = Math.max(limit, wider.size + openMax / 2);
    else if (wider.size > limit || (distance >= distances.repeat && steps.length > openMax)) break;
    open = wider;
  }
  const nearestFirst = units.flatMap(({ members }) => members);
  return Object.groupBy(nearestFirst, (step) => (open.has(positions.get(step)!) ? "open" : "folded"));
}

function withinLimits(steps: readonly Candidate[]): Candidate[] {
  let letters = 0;
  return steps
    .slice(0, foldedMax.steps)
    .filter((step) => (letters += JSON.stringify(step).length) <= foldedMax.letters);
}

/** Puts candidates into the order of time, and folds them. */
export function foldSteps(
  eventLog: Pick<EventLog, "first"> & { event(id: number): { id: number; at: number } | undefined },
  rule: string,
  candidates: readonly Candidate[],
  emphasis: Emphasis,
): StepList {
  const moments = new Map(candidates.map((step) => [step, eventLog.event(step.events[0]!)!]));
  const all = candidates.toSorted((a, b) => timeOrder(moments.get(a)!, moments.get(b)!));
  const related = new Set(touching(all));
  const { open = [], folded = [] } = divide([...related], emphasis);
  const kept = new Map<Candidate, Fold | null>(open.map((step) => [step, null]));
  const omitted: Partial<Record<Fold, number>> = {};
  const keep = (fold: Fold, steps: readonly Candidate[]) => {
    const some = withinLimits(steps);
    for (const step of some) kept.set(step, fold);
    if (some.length < steps.length) omitted[fold] = steps.length - some.length;
  };
  keep("stretch", folded);
  keep(
    "unrelated",
    all.filter((step) => !related.has(step)),
  );
  const steps = all.flatMap((candidate): Step[] => {
    const fold = kept.get(candidate);
    if (fold === undefined) return [];
    const {
      touches: _touches,
      group: _group,
      likeness: _likeness,
      isNotable: _isNotable,
      isWrite: _isWrite,
      ...step
    } = candidate;
    const at = Math.round((moments.get(candidate)!.at - eventLog.first) * 1_000) / 1_000;
    return [{ ...step, at, ...(fold && { fold }) }];
  });
  const lanes = new Set(
    steps.flatMap(({ lane, arrow }) => [lane ?? [], arrow ? [arrow.from, arrow.to] : []].flat()),
  );
  return {
    rule,
    unit: "ms",
    lanes: [...lanes].sort(naturalOrder),
    steps,
    ...(Object.keys(omitted).length > 0 && { omitted }),
  };
}
