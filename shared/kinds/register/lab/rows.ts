/** Reads the rows in the log of a register. A row names its writer, but not the node that has sent it. */
import type { RowReader } from "../../../contract/log-contents.ts";
import { readPlainRow, storedValue } from "../../../lab/plain-rows.ts";
import { nameOf, type Version } from "../register.ts";

export const readRegisterRow: RowReader = (mutation, node) => {
  const version = mutation.row as Version | undefined;
  if (version?.writer === undefined) return readPlainRow(mutation);
  return {
    kind: "data",
    key: mutation.key,
    scope: "",
    values: [storedValue(version.value, nameOf(version))],
    source: version.writer === node ? "written here" : `written by ${version.writer}`,
  };
};
