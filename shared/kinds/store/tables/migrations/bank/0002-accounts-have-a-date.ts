/**
 * Version 1 stored an account as a number, its balance. Version 2 also stores when it was opened. For older accounts
 * that date is not known, so it is null.
 */
import type { Migration } from "../../../../../node/tables/module.ts";

export const accountsHaveADate: Migration = {
  to: 2,
  about: "an account says when it was opened",
  migrate: (mutation) => {
    const { row } = mutation;
    if (row === undefined) return [mutation];
    if (typeof row !== "number") throw new TypeError("a balance of version 1 is a number");
    return [{ ...mutation, row: { balance: row, opened: null } }];
  },
};
