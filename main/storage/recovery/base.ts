/** Finds where a start begins: the newest snapshot that is sound to its last byte, or nothing. Changes nothing. */
import { emptyClock, merge, type VectorClock } from "../../../shared/clock/vector-clock.ts";
import { Replay } from "../../../shared/node/tables/replay.ts";
import type { Schema } from "../../../shared/node/tables/schema.ts";
import { Tables } from "../../../shared/node/tables/tables.ts";
import type { Mutation, Position } from "../../../shared/node/tables/types.ts";
import {
  type DamagedSnapshot,
  SnapshotError,
  type SnapshotInfo,
  type SnapshotStore,
} from "../snapshots/snapshot-store.ts";
import { progressOf, type RecoveryProgress } from "./recovered.ts";

export interface Base {
  readonly replay: Replay;
  /** Null when there is no sound snapshot: then everything comes from the log. */
  readonly info: SnapshotInfo | null;
  readonly position: Position;
  /** The newest snapshot whose head can be read, sound or not. The log had reached its position. */
  readonly newest: SnapshotInfo | null;
  /** Merged clock of this snapshot and of newer, damaged ones: the node has used the counters in them. */
  readonly clock: VectorClock;
  /** Highest number of an entry, from the same snapshots. */
  readonly index: number;
  /** Newer snapshots that are damaged, and those whose head cannot even be read. */
  readonly broken: readonly DamagedSnapshot[];
}

/** Takes the rows that a start reads. */
export interface Loader {
  /** Returns the function that fills these empty tables. */
  into(tables: Tables): (mutation: Mutation) => void;
  /** Asked after each row and transaction. Returns steps that must run before the next one, and may throw. */
  check(): Generator | null;
}

/** Few, because each may hold megabytes. */
const rowsAtOnce = 50;

/** Throws SnapshotError for anything but damage, and SchemaError. */
export function* readBase(
  snapshots: SnapshotStore,
  schema: Schema,
  loader?: Loader,
): Generator<RecoveryProgress, Base> {
  const broken = [...snapshots.damaged()];
  let clock = emptyClock;
  let index = 0;
  const infos = snapshots.list();
  const newest = infos[0] ?? null;
  const replayFrom = (position: Position) => {
    const tables = new Tables(index);
    return new Replay(tables, schema, position, loader?.into(tables));
  };
  for (const info of infos) {
    const { position, name } = info;
    clock = merge(clock, info.clock);
    index = Math.max(index, info.index);
    const replay = replayFrom(position);
    try {
      for (const row of snapshots.open(position).rows()) {
        replay.rows([row], info.versions);
        for (const _ of loader?.check() ?? []) yield progressOf(replay);
        if (replay.counts.rows % rowsAtOnce === 0) yield progressOf(replay);
      }
      yield progressOf(replay);
      return { replay, info, position, newest, clock, index, broken };
    } catch (error) {
      if (!(error instanceof SnapshotError) || error.kind !== "damaged") throw error;
      broken.push({ name, message: error.message });
    }
  }
  const replay = replayFrom(0);
  return { replay, info: null, position: 0, newest, clock, index, broken };
}
