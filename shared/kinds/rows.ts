/** The reader of the rows in each kind's log. */
import type { RowReader } from "../contract/log-contents.ts";
import { readPlainRow } from "../lab/plain-rows.ts";
import { readRegisterRow } from "./register/lab/rows.ts";
import { readStoreRow } from "./store/lab/rows.ts";

const readers = new Map([
  ["store", readStoreRow],
  ["register", readRegisterRow],
]);

export const rowReaderOf = (kind: string): RowReader => readers.get(kind) ?? readPlainRow;
