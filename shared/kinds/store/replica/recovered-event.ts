/**
 * The trace event "recovered": what a start did with the data on the disk, and which versions the node holds now.
 *
 * Readers of the trace normally know a node's copies from its "stored" events. That is not enough after an older disk
 * was restored, after damaged data was removed, or in a session that begins later than its cluster. So each start
 * reports its versions.
 */
import type { TimeMs } from "../../../ids.ts";
import {
  firstHeld,
  recoveredEvent as plainEvent,
  type RecoveryReport,
} from "../../../node/recovered-event.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import type { Emitted } from "../../../node/types.ts";
import type { Detail } from "../../../events/event.ts";
import { valueBeginning } from "../../../events/traced-value.ts";
import { heldRow, listKeys } from "../replication/listing.ts";
import { Strategies } from "../replication/strategies/behaviours.ts";
import { originOf } from "../strong/charter.ts";
import { isOfKey } from "../strong/describe.ts";
import type { Versioned } from "../strong/operations.ts";
import type { Replica } from "./replica.ts";

export const hintsMax = 500;

/** The host puts it into the node's lane. */
export function recoveredEvent(replica: Replica, report: RecoveryReport, at: TimeMs): Emitted {
  const hints = replica.allHints();
  const heldHints = hints
    .slice(0, hintsMax)
    .map(({ target, key, state }) => [target, ...heldRow(key, state)]);
  const more = hints.length > hintsMax && { moreHints: hints.length - hintsMax };
  return plainEvent({ ...report, ...heldDetail(replica), heldHints, ...more }, at);
}

/** The details that list the keys that a node holds now. */
export function heldDetail(replica: Replica): Detail {
  const strategies = new Strategies(replica.replication.conflicts);
  const strongKeys = listStrongKeys(replica);
  return {
    ...listKeys(replica.keys, strategies, replica.allHints().slice(0, hintsMax)),
    ...(strongKeys.length > 0 && { strongKeys }),
  };
}

function listStrongKeys({ strong: { charter, groups, looseRows } }: Replica): Detail[] {
  if (looseRows.length > 0)
    return [{ group: 0, charter: "", member: "", index: 0, ...listRows(looseRows.filter(isOfKey), 1) }];
  return groups.map(({ number: group, machine, raft }) => ({
    group,
    charter: originOf(charter, group)!,
    member: raft.self,
    index: raft.log.commit,
    ...listRows(machine.tables.rows("strong", "keys"), groups.length),
  }));
}

/** The room in the event is divided among this many `lists`. */
function listRows(mutations: Iterable<Mutation>, lists: number): Detail {
  let isWhole = false;
  function* rows(): Generator<string[]> {
    for (const { key, row } of mutations) yield [key, valueBeginning((row as unknown as Versioned).value!)];
    isWhole = true;
  }
  const values = firstHeld(rows(), 0.3 / lists);
  return { values, isWhole };
}
