/**
 * Chooses the key whose story shows best how a restarted node got its data back: one that it had missed, or else one
 * that it restored. A user's key comes before those of the load.
 */
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";
import type { Key } from "../../../ids.ts";
import { usedKeys } from "../../../trace/clients/latest-request.ts";
import { isRequest } from "../../../trace/clients/requests.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import type { Restart } from "../../../trace/faults/restarts.ts";
import { eventsOfKey } from "../../../trace/search/subjects.ts";
import { strongVersions } from "../trace/raft/versions.ts";
import { catchUpOf, type MissedKey } from "../trace/recovery/catch-up.ts";
import { raftCatchUpOf } from "../trace/recovery/raft-catch-up.ts";
import { ledgerOf } from "../trace/replicas/ledger.ts";

/** From the most telling to the least. */
const outcomes = ["repaired", "lacking", "superseded", "restored"] as const;

interface RecoveredKey {
  readonly key: Key;
  readonly isStrong: boolean;
  readonly outcome: (typeof outcomes)[number];
  /** The last event of its catch-up. */
  readonly end?: RecordedEvent | undefined;
}

function missedKey(eventLog: EventLog, { node }: Restart, { key, fate }: MissedKey): RecoveredKey {
  if (typeof fate === "string")
    return { key, isStrong: false, outcome: fate === "lacking" ? fate : "superseded" };
  // Until the acknowledgement, the other views would still show the hint.
  const acknowledged =
    fate.by === "hint"
      ? eventsOfKey(eventLog, key).find(
          (each) =>
            each.node === fate.from &&
            each.at >= fate.event.at &&
            detailOf(each, "hints-delivered").target === node,
        )
      : undefined;
  const outcome = fate.by === "later write" ? "superseded" : "repaired";
  return { key, isStrong: false, outcome, end: acknowledged ?? fate.event };
}

function strongKeys(eventLog: EventLog, restart: Restart): RecoveredKey[] {
  const keys = usedKeys(eventLog).flatMap(({ key, isStrong }) => (isStrong ? key! : []));
  const groups = keys.length === 0 ? [] : raftCatchUpOf(eventLog, restart);
  return keys.flatMap((key): RecoveredKey | [] => {
    const newest = strongVersions(eventLog, key, restart.start.at).at(-1);
    const own = newest && groups.find(({ group }) => group === fieldOf(newest.event, "group"));
    if (!own) return [];
    if (newest.index <= own.last) return { key, isStrong: true, outcome: "restored" };
    return { key, isStrong: true, outcome: own.reached ? "repaired" : "lacking", end: own.reached };
  });
}

const compare = (a: readonly number[], b: readonly number[]) =>
  a.map((value, index) => value - b[index]!).find((difference) => difference !== 0) ?? 0;

/** Undefined when the node has neither missed nor restored a key. */
export function recoveredKeyOf(eventLog: EventLog, restart: Restart): RecoveredKey | undefined {
  const [{ missed, since }, ledger] = [catchUpOf(eventLog, restart), ledgerOf(eventLog)];
  const behind = [
    ...missed.map((each) => missedKey(eventLog, restart, each)),
    ...strongKeys(eventLog, restart),
  ];
  const restored = (missed.length > 0 ? [] : [...ledger.keys])
    .filter((key) => ledger.heldAt(key, restart.node, since.at))
    .map((key): RecoveredKey => ({ key, isStrong: false, outcome: "restored" }));
  const ranked = [...behind, ...restored].map((each) => {
    const requests = eventsOfKey(eventLog, each.key).filter(
      (event) => isRequest(event) && event.at <= since.at,
    );
    const own = requests.findLast((event) => detailOf(event, "request").load !== true);
    // Of the user's keys the latest is remembered best. Of the load's, the quietest has the calmest picture.
    const rank = [Number(each.outcome === "restored"), Number(!own), outcomes.indexOf(each.outcome)];
    return { each, rank: [...rank, own ? -own.at : requests.length] };
  });
  return ranked.sort((a, b) => compare(a.rank, b.rank))[0]?.each;
}
