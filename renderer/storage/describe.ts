/** Describes a node's storage in sentences. */
import type {
  LogKind,
  NodeStorage,
  RecordView,
  RecoveryMode,
  SnapshotKind,
  SyncPolicy,
} from "../../shared/contract/storage.ts";
import { clockWords } from "../../shared/trace/diagram/names.ts";
import { naturalOrder } from "../../shared/trace/event-log.ts";
import { isTable } from "./geometry.ts";

interface Option {
  readonly label: string;
  readonly text: string;
}

export const recoveryLabels: Record<RecoveryMode, Option> = {
  rebuild: {
    label: "Rebuild",
    text: "It keeps its intact rows, and resyncs from the other replicas before it uses those rows. If it knows no other node, it refuses to start.",
  },
  strict: { label: "Strict", text: "It refuses to start and says where the damage is." },
  truncate: {
    label: "Truncate",
    text: "It starts with the records before the first damage; the rest is set aside.",
  },
  salvage: { label: "Salvage", text: "It starts with all intact records and reports each gap." },
};

export const logLabels: Record<LogKind, Option> = {
  sqlite: { label: "SQLite", text: "A table of the node’s database, in one commit with everything else." },
  file: { label: "Files", text: "Separate segment files, which you can inspect and corrupt byte by byte." },
  memory: { label: "Memory", text: "Kept in memory only: a restart loses it." },
};

export const snapshotLabels: Record<SnapshotKind, Option> = {
  sqlite: { label: "SQLite", text: "In the node’s database." },
  file: { label: "Files", text: "One file per snapshot, written to a temporary file and renamed." },
  memory: { label: "Memory", text: "Kept in memory only: a restart replays the whole log." },
};

export const clockLabels: Record<"sqlite" | "file" | "memory", Option> = {
  sqlite: { label: "SQLite", text: "In the node’s database." },
  file: { label: "File", text: "A small JSON file, replaced whole." },
  memory: { label: "Memory", text: "Kept in memory only: after a restart its timestamps repeat." },
};

export const syncLabels: Record<SyncPolicy, Option> = {
  commit: {
    label: "Each commit",
    text: "Each commit is flushed before the node sends anything that depends on it.",
  },
  group: {
    label: "In groups",
    text: "Group commit: several commits share one flush before the node sends anything that depends on them.",
  },
  off: { label: "Left to the OS", text: "A power cut can lose acknowledged writes." },
};

/** The last position that survives a power cut. A snapshot is always flushed, even where the log is not. */
export const flushedTo = (view: NodeStorage): number | null =>
  view.log.durable === null ? null : Math.max(view.log.durable, startSnapshot(view)?.position ?? 0);

/** Says how much of the log survives a power cut. */
export function describeDurable(view: NodeStorage): string {
  const [{ log, kinds }, durable] = [view, flushedTo(view)];
  if (kinds.log === "memory") return "Kept in memory only: a restart loses it.";
  if (log.last < log.first) return "Its log is empty.";
  if (durable === null) return "Which records were flushed is known only while the node is running.";
  if (durable >= log.last)
    return `Every record is flushed${log.damage.length === 0 ? ", and survives a power cut" : ""}.`;
  return durable + 1 === log.last
    ? `Record ${log.last} is not flushed. It survives a kill, but may not survive a power cut.`
    : `Records ${durable + 1} to ${log.last} are not flushed. They survive a kill, but may not survive a power cut.`;
}

/** The snapshot that a start loads. One in memory is gone by then. */
export const startSnapshot = ({ snapshots, kinds, log }: NodeStorage) =>
  kinds.snapshots === "memory"
    ? undefined
    : snapshots.find(({ position, problem }) => problem === null && position === log.replayFrom);

/** Says what a start would have to do. Only the lab's check of the files decides whether it would find damage. */
export function describeReplay(view: NodeStorage): string {
  const { node, log, kinds } = view;
  const start = `At its next start, ${node}`;
  if (kinds.log === "memory") return `${start} has nothing to replay.`;
  if (log.isDamagedAtStart === true) return `${start} will find damage in its log.`;
  if (log.isChecking === true) return `Checking the older records of ${node} for damage…`;
  const snapshot = startSnapshot(view);
  const from = Math.max((snapshot?.position ?? 0) + 1, log.first);
  const replay =
    from > log.last
      ? "has nothing to replay"
      : from === log.last
        ? `replays record ${from}`
        : `replays records ${from} to ${log.last}`;
  const loads = snapshot === undefined ? "" : "loads one snapshot, and ";
  // The lab cannot read the files of a joined node.
  const unchecked = log.isDamagedAtStart === undefined ? ", unless its files are damaged" : "";
  return `${start} ${loads}${replay}${unchecked}.`;
}

/** One sentence for each finding in the log and the snapshots. A torn tail is one of them, although it is not damage. */
export const describeFindings = ({ log, snapshots }: NodeStorage): string[] => [
  ...new Set([
    ...log.damage.map(({ message }) => message),
    ...snapshots.flatMap(({ problem }) => problem ?? []),
  ]),
];

export const hasDamage = ({ log, snapshots }: NodeStorage): boolean =>
  log.damage.some(({ kind }) => kind !== "torn-tail") || snapshots.some(({ problem }) => problem !== null);

/** What the damage means for the node. Null without damage, and until all files are checked. */
export function describeDamage(view: NodeStorage, isRunning: boolean): string | null {
  const { node, log } = view;
  if (!hasDamage(view) || log.isDamagedAtStart === undefined) return null;
  if (!log.isDamagedAtStart) return `A file is damaged, but ${node} does not need that part to start.`;
  return isRunning
    ? `A file is damaged, and ${node} has not noticed: the node reads its log when it starts.`
    : "A file is damaged. Start the node and watch how it recovers.";
}

/** Whether a record survives a power cut. Null when only the running node could tell. */
export function isDurable(view: NodeStorage, { position }: RecordView): boolean | null {
  if (view.kinds.log === "memory") return false;
  const durable = flushedTo(view);
  return durable === null ? null : position <= durable;
}

/**
 * The problem with a record. The report of the whole log comes first, because it knows more than the record's own
 * check.
 */
export function problemOf({ log }: NodeStorage, { file, offset, bytes, problem }: RecordView): string | null {
  const end = offset + Math.max(1, bytes);
  const damage = log.damage.find(
    (each) => each.file === file && each.offset < end && offset < each.offset + Math.max(1, each.length),
  );
  return problem === null ? null : (damage?.message ?? problem);
}

/** Descriptions for types of records that are not rows of a table. */
export const typeLabels: Readonly<Record<string, string>> = {
  delete: "the row is gone",
  versions: "versions of the modules that wrote the rows after it",
  seal: "nothing is added to this file any more",
  empty: "a transaction that changed no row",
  damaged: "not what was written",
};

/**
 * In a file, a damaged record does not tell its transaction, so it is named by the undamaged one before it.
 */
export function describePlace(view: NodeStorage, { position, ordinal, type }: RecordView): string {
  if (type === "damaged" && !isTable(view)) return `after ${position}`;
  return ordinal === 0 ? `${position}` : `${position}, part ${ordinal + 1}`;
}

/** Whether a record is damaged or flushed, for screen readers. */
export function describeState(view: NodeStorage, record: RecordView): string {
  const durable = isDurable(view, record);
  return record.problem ?? (durable === null ? "perhaps durable" : durable ? "durable" : "not flushed");
}

export function clockText(clock: Readonly<Record<string, number>>): string {
  const entries = Object.entries(clock);
  return entries.length === 0 ? "empty" : entries.map(([node, count]) => `${node}: ${count}`).join(", ");
}

/** The clock that the chosen record has, and the one in the node's clock store. */
export function storedClocks(view: NodeStorage, chosen: RecordView | null) {
  const { kind, value } = view.clock;
  const rows = [
    ...(chosen !== null && chosen.at > 0
      ? [{ name: `at record ${chosen.position}`, clock: chosen.clock }]
      : []),
    ...(value === null ? [] : [{ name: "now", clock: value }]),
  ];
  const nodes = [...new Set(rows.flatMap(({ clock }) => Object.keys(clock)))].sort(naturalOrder);
  const title = `${clockWords.node.title}, ${kind === "memory" ? "in memory only" : "as stored"}`;
  return { title, nodes, rows };
}

/** What a person can do when a start was refused. */
export const refusalHelp =
  "Start it again. If its files are damaged, choose another mode, restore a backup of its data directory, or wipe its disk: the other nodes keep their replicas.";

/** An id for a record that is unique in its log. */
export const idOf = ({ file, offset, ordinal }: Pick<RecordView, "file" | "offset" | "ordinal">) =>
  `${file} ${offset} ${ordinal}`;

export const fileName = (path: string): string => path.split(/[\\/]/).at(-1)!;

export const placeOfKind = (kind: string) =>
  ({ sqlite: "SQLite", file: "files", memory: "memory" })[kind] ?? fileName(kind);

/** "Log in files, snapshots in SQLite, clock in SQLite; flushed at each commit." */
export function describeKinds({ kinds }: NodeStorage): string {
  const flush = {
    commit: "flushed at each commit",
    group: "flushed in groups",
    off: "flushing left to the OS",
  }[kinds.sync];
  return `Log in ${placeOfKind(kinds.log)}, snapshots in ${placeOfKind(kinds.snapshots)}, clock in ${placeOfKind(kinds.clocks)}; ${flush}.`;
}
