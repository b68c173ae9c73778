/**
 * The places of a node's restarts in its log, and the records that one of them replayed.
 *
 * A start records the positions of the log as it was then. They name the same records now only if nothing has replaced
 * or renumbered the log since. So the search goes back from the latest start, and ends where that is no longer certain.
 */
import type { NodeStorage, RecordView } from "../../shared/contract/storage.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { detailOf, isLab } from "../../shared/events/typed.ts";
import { downtimeBefore, endLabel } from "../../shared/pictures/story/down-faults.ts";
import { recoveredAfter } from "../../shared/pictures/story/restart-note.ts";
import { type EventLog, timeOrder } from "../../shared/trace/event-log.ts";
import { bands } from "../../shared/trace/faults/bands.ts";
import { holderOf } from "../../shared/trace/keys/holdings.ts";
import { holdingsOf } from "../../shared/trace/search/subjects.ts";

interface Replayed {
  readonly first: number;
  readonly last: number;
}

interface Restart {
  /** The id of its event. */
  readonly start: number;
  /** The last position that it found. */
  readonly position: number;
  readonly text: string;
  readonly replayed: Replayed | null;
}

export interface Restarts {
  /** Oldest first. */
  readonly all: readonly Restart[];
  /** By the selected restart, or else by the latest one. */
  readonly replayed: Replayed | null;
}

export const noRestarts: Restarts = { all: [], replayed: null };

export const wasReplayed = ({ replayed }: Restarts, { position }: RecordView): boolean =>
  replayed !== null && replayed.first <= position && position <= replayed.last;

const replacesDisk = (event: RecordedEvent): boolean => isLab(event, "wipe", "old-disk");

/** `selected`: the id of the event "start" of a restart. */
export function restartsIn(eventLog: EventLog, view: NodeStorage, selected?: number): Restarts {
  const starts = bands(eventLog).flatMap(
    ({ kind, event }) => (kind === "restart" && eventLog.event(event)) || [],
  );
  const turns = [...starts, ...holdingsOf(eventLog).filter(replacesDisk)]
    .filter((event) => holderOf(event) === view.node)
    .sort(timeOrder);
  const all: Restart[] = [];
  for (const [index, start] of [...turns.entries()].toReversed()) {
    const down = replacesDisk(start) ? undefined : downtimeBefore(eventLog, start);
    const { replay, damage } = detailOf(recoveredAfter(eventLog, start), "recovered");
    if (down === undefined || replay?.log !== view.kinds.log) break;
    if (damage !== undefined || replay.isDatabaseDamaged === true) break;
    const { first, last, snapshot } = replay;
    const position = last ?? snapshot?.position ?? 0;
    // The running process may be newer than the events, and a later start may have found a shorter log.
    if (all.length === 0 && position !== (view.lastStart?.position ?? position)) break;
    if (position > (all[0]?.position ?? view.log.last)) break;
    const before = turns[index - 1]?.name;
    const how =
      before === "wipe"
        ? "disk wiped"
        : before === "old-disk"
          ? "backup restored"
          : `${endLabel(eventLog, down)} here`;
    const replayed = first === undefined || last === undefined ? null : { first, last };
    all.unshift({ start: start.id, position, text: `${how}, and restarted`, replayed });
  }
  const shown = selected === undefined ? all.at(-1) : all.find(({ start }) => start === selected);
  return { all, replayed: shown?.replayed ?? null };
}
