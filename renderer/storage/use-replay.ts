/** The data of a node after the chosen record and at the end of its log, for the keys that are in sight. */
import { useEffect, useState } from "react";
import {
  isSameRow,
  type ReplayedLog,
  type RowName,
  type StoredValue,
} from "../../shared/contract/log-contents.ts";
import type { NodeStorage, RecordView } from "../../shared/contract/storage.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { naturalOrder } from "../../shared/trace/event-log.ts";
import { plural } from "../base/format.ts";
import { idOf } from "./describe.ts";
import { callLab, untilIndexed } from "./lab-calls.ts";

export interface Replayed {
  readonly log: ReplayedLog;
  /** The position that was asked for. The chosen one may be another by now. */
  readonly position: number | undefined;
  /** False when the end of the log cannot be read. */
  readonly isToEnd: boolean;
  /** By the id of a record, the values of its row just before it. */
  readonly before: ReadonlyMap<string, readonly StoredValue[] | null | undefined>;
}

export interface Replay {
  readonly replayed: Replayed | null;
  /** The progress of indexing, or why the log cannot be read. */
  readonly status: string | null;
}

interface Asked {
  readonly view: NodeStorage;
  readonly records: readonly RecordView[];
  readonly position: number | undefined;
  readonly subject: RowName | null;
  readonly othersAfter: RowName | undefined;
}

export function useReplay(
  { view, records, position, subject, othersAfter }: Asked,
  isReadable: boolean,
): Replay {
  const [replay, setReplay] = useState<Replay>({ replayed: null, status: null });
  useEffect(() => {
    if (!isReadable) return undefined;
    let isWanted = true;
    const tell = (status: string) => isWanted && setReplay({ replayed: null, status });
    const onProgress = (rows: number, recent?: Replayed) =>
      setReplay(({ replayed }) => ({
        replayed: recent ?? replayed,
        status: `Reading the log: ${plural(rows, "record")} so far…`,
      }));
    read({ view, records, position, subject, othersAfter }, () => isWanted, onProgress).then(
      (replayed) => replayed !== null && setReplay({ replayed, status: null }),
      (error: unknown) => tell(messageOf(error)),
    );
    return () => {
      isWanted = false;
    };
  }, [view, records, position, subject, othersAfter, isReadable]);
  return replay;
}

async function read(
  asked: Asked,
  isWanted: () => boolean,
  onProgress: (rows: number, recent?: Replayed) => void,
): Promise<Replayed | null> {
  const { view, records, position, subject, othersAfter } = asked;
  const ofData = records.flatMap((record) =>
    record.meaning?.kind === "data"
      ? { record, name: { key: record.meaning.key, scope: record.meaning.scope } }
      : [],
  );
  const names = ofData
    .map(({ name }) => name)
    .sort((a, b) => naturalOrder(a.key, b.key) || naturalOrder(a.scope, b.scope));
  const rows = [...(subject === null ? [] : [subject]), ...names].filter(
    (name, index, all) => all.findIndex((other) => isSameRow(name, other)) === index,
  );
  const changes = ofData.map(({ record, name }) => ({
    ...name,
    position: record.position,
    ordinal: record.ordinal,
  }));
  const params = { node: view.node, position, rows, changes, othersAfter };
  const replayedOf = (log: ReplayedLog): Replayed => {
    const endsInDamage = view.log.damage.some(
      ({ kind, before }) => kind !== "torn-tail" && (before ?? Infinity) > log.last,
    );
    const before = new Map(ofData.map(({ record }, index) => [idOf(record), log.before[index]]));
    return { log, position, before, isToEnd: log.last >= view.log.last && !endsInDamage };
  };
  const log = await untilIndexed(
    () => callLab("node.replay", params),
    isWanted,
    ({ rows: count, recent }) => onProgress(count, recent && replayedOf(recent)),
  );
  return log && replayedOf(log);
}
