/** The rows that a quarantine gives up (shared/kinds/store/replication/rebalance/quarantine). */
import { mutationOf } from "../../../../shared/kinds/store/replica/durable.ts";
import { isSameRow } from "../../../../shared/node/tables/downgrade-mark.ts";
import type { Mutation } from "../../../../shared/node/tables/types.ts";
import type { QuarantineRules } from "../../../storage/data-layout.ts";

const mark = mutationOf({ kind: "quarantine", upTo: null });
const outdatedHints = mutationOf({ kind: "hints-outdated" });

const isMark = (mutation: Mutation): boolean => isSameRow(mutation, mark) && mutation.row !== undefined;
const begins = (mutation: Mutation): boolean => isMark(mutation) || isSameRow(mutation, outdatedHints);

const isKeyOrHint = ({ module, table, row }: Mutation): boolean =>
  module === "kv" && (table === "keys" || table === "hints") && row !== undefined;

export const storeQuarantine: QuarantineRules = {
  begunBy(transactions, tables) {
    if (!transactions.some(({ mutations }) => mutations.some(begins))) return null;
    const changes = transactions.flatMap(({ mutations }) => mutations);
    const at = changes.findLastIndex(begins);
    const uncommitted = changes.slice(0, at).filter(isKeyOrHint);
    const rows = [...tables.rows("kv", "keys"), ...tables.rows("kv", "hints"), ...uncommitted];
    const upTo = changes.findLast(isMark)?.row;
    if (upTo === undefined) return { id: null, rows: rows.filter(({ table }) => table === "hints") };
    return { id: JSON.stringify(upTo), rows };
  },
  foundIn(tables) {
    const upTo = tables.row(mark.module, mark.table, mark.key);
    if (typeof upTo !== "number") return null;
    const rows = [...tables.rows("kv", "keys")].filter(({ from }) => (from?.index ?? 0) <= upTo);
    return { id: JSON.stringify(upTo), rows };
  },
};
