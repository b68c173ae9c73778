/**
 * The numbers behind a conflict or an overwrite, with the conclusion that follows from them. There is no comparison where
 * the recording lacks the numbers, or where they do not imply what the node did.
 */
import { nodeOf } from "../../../../clock/dotted.ts";
import { compareTimes } from "../../../../clock/hybrid.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLocal } from "../../../../events/typed.ts";
import { claiming } from "../../../../explain/claims/sentence.ts";
import { type DraftComparison, is } from "../../../../explain/explanation.ts";
import type { TimeMs } from "../../../../ids.ts";
import type { Compared } from "../../../../trace/decisions/decision.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { vectorOf, type VersionNumbers } from "../decisions/version-numbers.ts";
import {
  type Contender,
  numbersOrDot,
  rowsMax,
  stampTable,
  vectorTable,
} from "../decisions/version-table.ts";
import { versionsNamed } from "../decisions/words.ts";
import { keyWrites, type KeyWrites } from "../replicas/key-writes.ts";

/** An event at which a node has merged versions. `at` is the moment whose notation is used. */
interface Scene {
  readonly writes: KeyWrites;
  readonly event: RecordedEvent;
  readonly at: TimeMs;
}

const hybridClockNote =
  "The number after “+” is the logical counter of a hybrid clock. The counter orders a write after the writes that its node has seen, when the wall clock does not.";

function comparisonOf(
  { writes, event }: Scene,
  table: Compared,
  sentences: readonly string[],
): DraftComparison {
  const claim = is(event, { node: event.node, key: writes.key, mentions: table.rows.map(({ dot }) => dot!) });
  return { ...table, key: writes.key, event: event.id, conclusion: claiming(sentences.join(" "), claim) };
}

/** Whether the numbers say that one version replaces the other. */
function covers({ writes, at }: Scene, newer: VersionNumbers, older: VersionNumbers): boolean {
  if (writes.needsDotsAt(at)) return older.counter <= (newer.context.get(older.writer) ?? 0);
  const vector = vectorOf(newer);
  return vectorOf(older)
    .entries()
    .every(([node, counter]) => counter <= (vector.get(node) ?? 0));
}

/** What a reader must know to read this table of `count` versions. */
function notesOn({ writes, at }: Scene, { rows, columns }: Compared, count: number): string[] {
  const actor = columns
    .flatMap((column) => ("name" in column ? column.name : []))
    .findLast((name) => nodeOf(name) !== name);
  const notation = writes.needsDotsAt(at) ? "dots and contexts" : "vectors";
  const raw = `These ${notation} show raw counters: each counts all events of its node, not only the writes of this key.`;
  return [
    ...(rows.length < count ? [`The table shows the last ${rows.length} of ${count} versions.`] : []),
    ...(writes.isCountedAt(at) ? [] : [raw]),
    ...(actor === undefined
      ? []
      : [
          `${writes.labelOf(actor)} is ${nodeOf(actor)} under a new actor name. It has an entry of its own, so its writes cannot be mistaken for earlier ones.`,
        ]),
    ...(rows.some(({ dot }) => writes.get(dot!) === undefined)
      ? ["“?” marks a context that is not recorded."]
      : []),
  ];
}

const inWriteOrder = (writes: KeyWrites, dots: readonly string[]): string[] =>
  dots.toSorted((a, b) => (writes.get(a)?.event.at ?? 0) - (writes.get(b)?.event.at ?? 0));

function describeConcurrency({ writes, at }: Scene, { rows }: Compared): string {
  if (rows.some(({ dot }) => writes.get(dot!) === undefined))
    return "No recorded context includes the dot of another version.";
  if (writes.needsDotsAt(at))
    return rows.length === 2
      ? "Neither context includes the other version's dot, so the versions are concurrent."
      : "No context includes the dot of another version, so the versions are concurrent.";
  const leads = rows.map(({ cells }) => cells.filter(({ isDecisive }) => isDecisive).length);
  if (leads.includes(0))
    return "No vector is at least as great as another in every entry, so the versions are concurrent.";
  const entries = leads.every((count) => count === 1) ? "one entry" : "at least one entry";
  return `Each vector is ${rows.length === 2 ? "greater" : "the greatest"} in ${entries}, so the versions are concurrent.`;
}

function compareSiblings(scene: Scene, dots: readonly string[]): DraftComparison | undefined {
  const { writes, event, at } = scene;
  const shown = inWriteOrder(writes, dots).slice(-rowsMax);
  const all = shown.flatMap((dot) => numbersOrDot(writes, dot, at) ?? []);
  if (all.length < Math.max(2, shown.length) || shown.every((dot) => writes.get(dot) === undefined))
    return undefined;
  if (all.some((one) => all.some((other) => one !== other && covers(scene, one, other)))) return undefined;
  const table = vectorTable(
    writes,
    shown.map((dot) => ({ dot, role: "", side: dot })),
    at,
  );
  return comparisonOf(scene, table, [
    describeConcurrency(scene, table),
    `${event.node} keeps ${dots.length === 2 ? "both" : `all ${dots.length}`}.`,
    ...notesOn(scene, table, dots.length),
  ]);
}

const sideOf = (role: string, dots: readonly string[]): Contender[] =>
  dots.map((dot) => ({ dot, role, side: role }));

/** `action` follows the name of the node. */
function compareStamps(
  scene: Scene,
  [loser, winner]: readonly Contender[],
  action: string,
): DraftComparison | undefined {
  const { writes, event, at } = scene;
  const table = stampTable(writes, [loser!, winner!], [winner!.dot], at);
  if (table === undefined) return undefined;
  const [lower, higher] = [loser!, winner!].map(({ dot }) => writes.stampOf(dot, at)!);
  const order = compareTimes(higher!, lower!);
  if (order < 0) return undefined;
  const reason =
    order === 0
      ? `The timestamps are equal, so the names of the writers decide: ${event.node} ${action}.`
      : `The ${winner!.role} version has the later timestamp, so ${event.node} ${action}.`;
  const hasTicks = [lower!, higher!].some(({ tick }) => tick > 0);
  return comparisonOf(scene, table, [reason, ...(hasTicks ? [hybridClockNote] : [])]);
}

function compareConflict(scene: Scene): DraftComparison | undefined {
  const { event } = scene;
  const { dot, by } = detailOf(event, "discarded");
  if (dot === undefined || by === undefined)
    return compareSiblings(scene, detailOf(event, "conflict").dots ?? []);
  const sides = [...sideOf("discarded", [dot]), ...sideOf("kept", [by])];
  return compareStamps(scene, sides, `discards ${versionsNamed(scene.writes, [dot], event.at)}`);
}

function describeDominance({ writes, at }: Scene, { rows }: Compared): string {
  const isOne = rows.length === 2;
  if (writes.needsDotsAt(at))
    return `The new version's context includes ${isOne ? "the dot of the old one" : "the dots of the old ones"}`;
  const leads = rows.at(-1)!.cells.filter(({ isDecisive }) => isDecisive).length;
  return isOne
    ? `The new vector is greater in ${leads === 1 ? "one entry" : `${leads} entries`} and smaller in none`
    : "The new vector is at least as great as each old one in every entry";
}

function compareReplaced(scene: Scene): DraftComparison | undefined {
  const { writes, event, at } = scene;
  const { dot, had = [], dots = [] } = detailOf(event, "stored");
  const dropped = had.filter((each) => !dots.includes(each));
  if (dot === undefined || dropped.length === 0) return undefined;
  const replacing = (old: readonly string[]) =>
    `replaces ${versionsNamed(writes, old, at)} with ${versionsNamed(writes, [dot], at)}`;
  if (writes.strategy === "last-write-wins")
    return compareStamps(
      scene,
      [...sideOf("old", dropped.slice(0, 1)), ...sideOf("new", [dot])],
      replacing(dropped),
    );
  const own = writes.get(dot) && numbersOrDot(writes, dot, at);
  // A replica may get siblings of the write in the same message, and drop a version for one of them.
  const replaced = inWriteOrder(writes, dropped).filter((each) => {
    const old = numbersOrDot(writes, each, at);
    return own && old && covers(scene, own, old);
  });
  if (replaced.length === 0) return undefined;
  const table = vectorTable(
    writes,
    [...sideOf("old", replaced.slice(1 - rowsMax)), ...sideOf("new", [dot])],
    at,
  );
  return comparisonOf(scene, table, [
    `${describeDominance(scene, table)}, so ${event.node} ${replacing(replaced)}.`,
    ...notesOn(scene, table, replaced.length + 1),
  ]);
}

/** For an event "conflict", "discarded" or "stored". */
export function compareAt(
  eventLog: EventLog,
  event: RecordedEvent,
  at = event.at,
): DraftComparison | undefined {
  if (event.key === undefined) return undefined;
  const scene = { writes: keyWrites(eventLog, event.key), event, at };
  return isLocal(event, "stored") ? compareReplaced(scene) : compareConflict(scene);
}

/** `stores`: the events in which replicas stored one write. The first at which it replaced something is shown. */
export const overwriteComparison = (
  eventLog: EventLog,
  stores: readonly RecordedEvent[],
): DraftComparison | undefined =>
  stores
    .values()
    .map((event) => compareAt(eventLog, event))
    .find((comparison) => comparison !== undefined);
