/** Explains what damage to a log means for the data, and what to do about it, for readers of `validate`. */
import type { Damage, DamageKind } from "../../storage/log/transaction-log.ts";
import type { Finding } from "./report.ts";

const meanings: Record<Exclude<DamageKind, "torn-tail">, string> = {
  corrupt: "The transactions in this place cannot be read any more.",
  truncated: "The end of the file is gone, with all transactions that were in it.",
  gap: "Whole transactions are missing between two that are sound.",
  "missing-segment": "A file of the series is gone, and all of its transactions with it.",
  stale:
    "A record of an earlier use of the file, or of another one, lies where a record of this log should be.",
  "bad-header":
    "The head says whose file it is, and cannot be read. The records themselves can still be read.",
};

const ways =
  "Where other nodes have the data, start the node as usual: it fetches what it lost from them. Alone, start it with --recovery=truncate (everything before the damage) or --recovery=salvage (everything that is sound). A copy of everything is kept in set-aside. Where a sound snapshot was taken after the damaged transactions, nothing is lost and nothing need be done.";

/** Returns null for a torn tail, which is not damage. */
export function findingOf(damage: Damage): Finding | null {
  if (damage.kind === "torn-tail") return null;
  return { ...damage, meaning: meanings[damage.kind], advice: ways };
}
