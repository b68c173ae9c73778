/** Reads a row of which nothing is known but its JSON. */
import type { DataChange, StoredValue } from "../contract/log-contents.ts";
import type { Mutation } from "../node/tables/types.ts";
import { truncated } from "../text/phrases.ts";

const valueLettersMax = 200;

export const storedValue = (text: string | null, version: string | null): StoredValue => ({
  text: text === null ? null : truncated(text, valueLettersMax),
  version,
});

export const readPlainRow = ({ key, row }: Mutation): DataChange => ({
  kind: "data",
  key,
  scope: "",
  values: row === undefined ? [] : [storedValue(JSON.stringify(row), null)],
  source: "",
});
