/** What a wipe took from a node, and what came back before its disk was replaced again or the node was removed. */
import type { Key, TimeMs } from "../../../../ids.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { type EventLog, naturalOrder, timeOrder } from "../../../../trace/event-log.ts";
import { holderOf } from "../../../../trace/keys/holdings.ts";
import { justBefore } from "../../../../trace/search/subject.ts";
import { isLab } from "../../../../events/typed.ts";
import { type Change, ledgerOf } from "./ledger.ts";

export interface Wiped {
  /** The eventual keys of which the node had a value or a tombstone. */
  readonly keys: readonly Key[];
  /** False when it may have had others too. */
  readonly isComplete: boolean;
  /** The first copy that it got again of each key, oldest first. */
  readonly returns: readonly Change[];
  /** The keys that it is known to lack at `until`, and has not had since the wipe. */
  readonly missing: readonly Key[];
  readonly until: TimeMs;
}

export function wipedBy(eventLog: EventLog, wipe: RecordedEvent): Wiped {
  const [ledger, node, before] = [ledgerOf(eventLog), holderOf(wipe), justBefore(wipe.at)];
  const next = eventLog.lab.find(
    (act) =>
      isLab(act, "wipe", "old-disk", "node-removed") && holderOf(act) === node && timeOrder(act, wipe) > 0,
  );
  const until = next === undefined ? eventLog.last : Math.max(wipe.at, justBefore(next.at));
  // In the simulator, a write and the wipe after it may have the same time.
  const wasHeld = (key: Key) => {
    const last = ledger.changeAt(key, node, wipe.at);
    return last?.event.at === wipe.at ? last.held : ledger.heldAt(key, node, before);
  };
  const keys = [...ledger.keys].filter(wasHeld).sort(naturalOrder);
  const returns: Change[] = [];
  const missing: Key[] = [];
  for (const key of keys) {
    const change = ledger.changeAfter(key, node, wipe.at);
    if (change !== undefined && change.event.at <= until) returns.push(change);
    else if (ledger.heldAt(key, node, until) === "") missing.push(key);
  }
  returns.sort((a, b) => timeOrder(a.event, b.event));
  return { keys, isComplete: !eventLog.isPart && ledger.isListed(node, before), returns, missing, until };
}
