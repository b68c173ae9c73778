/**
 * Puts steps into the order of time, and folds them. Steps that do not touch the topic are folded, and so are repeats.
 * The others form parts, and a long part keeps only its two ends open.
 */
import { type EventLog, naturalOrder, timeOrder } from "../../trace/event-log.ts";
import type { Candidate } from "./source.ts";
import type { Fold, Step, StepList } from "./types.ts";

/** A list of this length keeps its repeats open. */
const shortMax = 40;
/** A longer part keeps only `endRows` open at each end. */
const partMax = 80;
const endRows = 20;
/** A shorter stretch is not worth a fold. */
const stretchMin = 3;
/** Limits of the folded steps that a list holds, for each reason. Only the timeline has the others. */
const foldedMax = { steps: 300, letters: 100_000 };

export interface Emphasis {
  /** The events of the steps that are always open. */
  readonly landmarks: ReadonlySet<number>;
  /** The name of a step's part. By default there is one. The steps of no part are open, however many they are. */
  readonly partOf?: (step: Candidate) => string | null;
  /** Steps that fold like repeats, however short the list is. */
  readonly quiet?: ReadonlySet<Candidate>;
}

interface Moment {
  readonly id: number;
  readonly at: number;
}

/** The event at whose time a step stands. */
export const placeOf = ({ arrival, events }: Candidate): number => arrival ?? events[0]!;

const groupOf = (step: Candidate): unknown => step.group ?? step.transaction ?? step;

/** The steps that touch the topic, with the rest of their groups. */
export function touching(steps: readonly Candidate[]): Candidate[] {
  const groups = new Set(steps.filter(({ touches }) => touches).map(groupOf));
  return steps.filter((step) => groups.has(groupOf(step)));
}

const likenessOf = ({ likeness, lane, arrow, text, fields, answer }: Candidate): string =>
  [lane, arrow?.to, arrow?.lost, likeness ?? [text, fields, answer]].join("\n");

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

const endsOf = (part: readonly Candidate[]): readonly Candidate[] =>
  part.length <= partMax ? part : [...part.slice(0, endRows), ...part.slice(-endRows)];

/** Faults, losses, writes and notable steps are parts of their own too, so that other steps cannot crowd them out. */
function findOpen(
  steps: readonly Candidate[],
  { landmarks, quiet, partOf = () => "" }: Emphasis,
): Set<Candidate> {
  const isLandmark = ({ events }: Candidate) => events.some((id) => landmarks.has(id));
  const repeats = findRepeats(steps, isLandmark);
  const isRepeat = (step: Candidate) => repeats.has(step) && (steps.length > shortMax || step.lacksTopic);
  const distinct = steps.filter((step) => !isRepeat(step) && !quiet?.has(step));
  const open = new Set([
    ...steps.filter(isLandmark),
    ...[...Map.groupBy(distinct, partOf)].flatMap(([name, part]) => (name === null ? part : endsOf(part))),
    ...endsOf(distinct.filter(({ kind, isNotable }) => kind === "fault" || isNotable)),
    ...endsOf(distinct.filter(({ arrow }) => arrow?.lost)),
    ...endsOf(distinct.filter(({ isWrite }) => isWrite)),
  ]);
  const positions = steps.flatMap((step, position) => (open.has(step) ? position : []));
  const wider = withShortStretches(positions, steps.length);
  return new Set(steps.filter((_, position) => wider.has(position)));
}

/**
 * The statements whose answers get rows of their own, because one of another connection arrived in between. A statement
 * behind such a one in a pipeline waits for it, so that the answers of a connection keep their order. Folded statements
 * never add a row to the open ones.
 */
function findLateAnswers(
  statements: readonly Candidate[],
  open: ReadonlySet<Candidate>,
  momentOf: (event: number) => Moment,
): Set<Candidate> {
  const late = new Set<Candidate>();
  const lastLateReply = new Map<string | undefined, number>();
  const arrivesBefore = (step: Candidate | undefined, reply: number | undefined) =>
    step !== undefined && reply !== undefined && timeOrder(momentOf(placeOf(step)), momentOf(reply)) < 0;
  for (const [index, step] of statements.entries()) {
    const { connection, reply } = step;
    if (reply === undefined) continue;
    let end = index + 1;
    while (arrivesBefore(statements[end], reply)) end += 1;
    const meanwhile = statements.slice(index + 1, end);
    const isOvertaken = open.has(step)
      ? meanwhile.some((other) => open.has(other) && other.connection !== connection)
      : meanwhile.length > 0 && meanwhile.every((other) => other.connection !== connection);
    if (!isOvertaken && !arrivesBefore(step, lastLateReply.get(connection))) continue;
    late.add(step);
    lastLateReply.set(connection, reply);
  }
  return late;
}

/** A statement and its answer as two rows. */
function splitAnswer({ answer = "", ...step }: Candidate, reply: number): Candidate[] {
  const { from, to, lost } = step.arrow!;
  const { effects: _effects, ...common } = step;
  const back = { from: to, to: from, ...(lost && { lost: "message" as const }) };
  return [
    { ...step, arrow: { from, to } },
    { ...common, text: `response to ${step.text}`, answer, arrow: back, arrival: reply },
  ];
}

function withinLimits(steps: readonly Candidate[]): Candidate[] {
  let letters = 0;
  return steps
    .slice(0, foldedMax.steps)
    .filter((step) => (letters += JSON.stringify(step).length) <= foldedMax.letters);
}

/** Puts candidates into the order of time, and folds them. */
export function foldSteps(
  eventLog: Pick<EventLog, "first"> & { event(id: number): Moment | undefined },
  rule: string,
  candidates: readonly Candidate[],
  emphasis: Emphasis,
): StepList {
  const momentOf = (step: Candidate) => eventLog.event(placeOf(step))!;
  const byTime = (a: Candidate, b: Candidate) => timeOrder(momentOf(a), momentOf(b));
  const all = candidates.toSorted(byTime);
  const related = new Set(touching(all));
  const open = findOpen([...related], emphasis);
  const folded = [...related].filter((step) => !open.has(step));
  const kept = new Map<Candidate, Fold | null>([...open].map((step) => [step, null]));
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
  const late = findLateAnswers(
    all.filter((step) => step.kind === "statement" && kept.has(step)),
    open,
    (id) => eventLog.event(id)!,
  );
  const rowsOf = (step: Candidate) => (late.has(step) ? splitAnswer(step, step.reply!) : [step]);
  const sinceStart = (at: number) => Math.round((at - eventLog.first) * 1_000) / 1_000;
  const rows = all
    .filter((step) => kept.has(step))
    .flatMap((step) => rowsOf(step).map((candidate) => ({ candidate, fold: kept.get(step) })))
    .sort((a, b) => byTime(a.candidate, b.candidate));
  const steps = rows.map(({ candidate, fold }): Step => {
    const {
      touches: _touches,
      group: _group,
      likeness: _likeness,
      isNotable: _isNotable,
      isWrite: _isWrite,
      isSetup: _isSetup,
      isChosen: _isChosen,
      isUndecoded: _isUndecoded,
      lacksTopic: _lacksTopic,
      arrival: _arrival,
      reply: _reply,
      openUntil,
      ...step
    } = candidate;
    return {
      ...step,
      at: sinceStart(momentOf(candidate).at),
      ...(openUntil !== undefined && { openUntil: sinceStart(openUntil) }),
      ...(fold && { fold }),
    };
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
