/**
 * Compares two runs. The result is a list of rows, step by step through the scenario; each row has an event of the left
 * run, one of the right run, or both. Every compared event is in exactly one row.
 */
import { isRecord } from "../../events/detail.ts";
import { type Detail, labLane, type RecordedEvent } from "../../events/event.ts";
import { isProof } from "../proof.ts";
import { type EventLog, timeOrder } from "../event-log.ts";
import { type Change, changesOf, isBackground, outcomeOf } from "./likeness.ts";
import { type Entry, entryOf, outOfOrder, pair, rounds } from "./pairing.ts";
import { fieldOf } from "../../events/typed.ts";
import { isClientNote } from "../clients/requests.ts";
import { isProcessStart, processStartOf } from "../faults/processes.ts";

export const sides = ["left", "right"] as const;
export type Side = (typeof sides)[number];
export type Both<Value> = Readonly<Record<Side, Value>>;

export const differenceKinds = [
  "answers",
  "data",
  "application",
  "processes",
  "membership",
  "consensus",
  "messages",
  "lab",
] as const;
export type DifferenceKind = (typeof differenceKinds)[number];

export interface Row extends Both<RecordedEvent | null> {
  /** 0 before the first step. */
  readonly step: number;
  readonly how: "same" | "changed" | "reordered" | "only left" | "only right";
  readonly kind: DifferenceKind;
  readonly changes: readonly Change[];
}

export interface Comparison {
  /** Settings in which the two clusters differ. */
  readonly settings: readonly Change[];
  readonly rows: readonly Row[];
  /** Number of rows before the first difference. */
  readonly joined: number;
  readonly differences: readonly Row[];
  /** Kinds without a difference are left out. */
  readonly counts: readonly (readonly [DifferenceKind, number])[];
}

export const isStep = ({ node, name }: RecordedEvent): boolean => node === labLane && name === "step";

/** `isWhole`: background events are compared too. The generator pauses often, with the share of the work that is done. */
export function* compareRuns(runs: Both<EventLog>, isWhole = false): Generator<number, Comparison> {
  const left = yield* entriesOf(runs.left, isWhole, 0);
  const right = yield* entriesOf(runs.right, isWhole, 1 / 3);
  for (const [index, round] of rounds.entries()) {
    yield (2 + index / rounds.length) / 3;
    pair(left, right, round);
  }
  const rows = rowsOf(left, right);
  const differences = rows.filter(({ how }) => how !== "same");
  const byKind = Map.groupBy(differences, ({ kind }) => kind);
  return {
    settings: changesOf(settingsOf(runs.left), settingsOf(runs.right)),
    rows,
    joined: differences[0] === undefined ? rows.length : rows.indexOf(differences[0]),
    differences,
    counts: differenceKinds
      .filter((kind) => byKind.has(kind))
      .map((kind) => [kind, byKind.get(kind)!.length]),
  };
}

function* entriesOf(eventLog: EventLog, isWhole: boolean, done: number): Generator<number, Entry[]> {
  // In a log from another system, the background cannot be distinguished from the rest.
  const isForeign = !eventLog.lab.some(({ name }) => name === "cluster");
  // A proof is said about a run, and did not happen in it.
  const events = eventLog.all
    .filter((event) => !isProof(event) && !isClientNote(event))
    .filter((event) => (isWhole || isForeign ? event.name !== "cluster" : !isBackground(eventLog, event)));
  const entries: Entry[] = [];
  let step = 0;
  for (const event of events.sort(timeOrder)) {
    if (entries.length % 1_000 === 0) yield done + entries.length / events.length / 3;
    if (isStep(event)) step += 1;
    entries.push(entryOf(event, step));
  }
  return entries;
}

/** In the order of the left run. An event of only the right run follows everything that came before it there. */
function rowsOf(left: readonly Entry[], right: readonly Entry[]): Row[] {
  const moved = outOfOrder(left);
  const places = new Map(left.map((entry, place) => [entry, place]));
  const placed = left.map((entry, place) => ({ place, row: rowOf(entry, moved.has(entry)) }));
  let place = -1;
  for (const { event, step, partner } of right) {
    if (partner?.step === step) place = Math.max(place, places.get(partner)!);
    if (partner !== null) continue;
    placed.push({
      place,
      row: { step, left: null, right: event, how: "only right", kind: kindOf(event), changes: [] },
    });
  }
  return placed.sort((a, b) => a.row.step - b.row.step || a.place - b.place).map(({ row }) => row);
}

function rowOf({ event, step, outcome, partner }: Entry, isMoved: boolean): Row {
  const row = { step, left: event, right: partner?.event ?? null, kind: kindOf(event), changes: [] };
  if (partner === null) return { ...row, how: "only left" };
  if (partner.outcome === outcome) return { ...row, how: isMoved ? "reordered" : "same" };
  const changes = changesOf(outcomeOf(event), outcomeOf(partner.event));
  // If only the replicas that replied first differ, or the place in a Raft log, the client got the same answer.
  const isRace =
    event.name === "reply" &&
    changes.every(({ field }) => ["answered", "group", "term", "index", "version"].includes(field));
  return { ...row, how: "changed", changes, kind: isRace ? "messages" : row.kind };
}

function kindOf(event: RecordedEvent): DifferenceKind {
  const { type, op, name, key } = event;
  if (type !== "local") return "messages";
  if (op === "lab" || op === "membership" || op === "consensus") return op;
  if (["reply", "minted", "reducer"].includes(name)) return "answers";
  if (["start", "stop", "recovered"].includes(name)) return "processes";
  return name !== "request" && (key ?? fieldOf(event, "keys")) !== undefined ? "data" : "application";
}

function settingsOf({ lab }: EventLog): Detail {
  const { name: _, replication, ...cluster } = lab.find(({ name }) => name === "cluster")?.detail ?? {};
  const { clockStore } = processStartOf(lab.find(isProcessStart));
  return {
    ...cluster,
    ...(isRecord(replication) && replication),
    ...(clockStore !== undefined && { clockStore }),
  };
}

/** The differences of one kind, each under the row that begins its step. Null lists every row. */
export function rowsOfKind({ rows }: Comparison, kind: DifferenceKind | null): readonly Row[] {
  if (kind === null) return rows;
  const isListed = (row: Row) => row.how !== "same" && row.kind === kind;
  const steps = new Set(rows.filter(isListed).map(({ step }) => step));
  return rows.filter((row) => isListed(row) || (steps.has(row.step) && isStep((row.left ?? row.right)!)));
}

/** The result in two sentences. */
export function summaryOf({ rows, joined, differences }: Comparison): string {
  const [first] = differences;
  if (first === undefined) return `The runs agree in all ${rows.length} events that were compared.`;
  const agreed =
    joined === 0
      ? "differ from the first event on"
      : `agree for ${joined === 1 ? "1 event" : `${joined} events`}`;
  const count =
    differences.length === 1 ? "There is 1 difference" : `There are ${differences.length} differences`;
  return `The runs ${agreed}${first.step === 0 ? "" : `, and first differ in step ${first.step}`}. ${count}.`;
}
