/** A record in the user's words: "cart = milk", "copy from node-1; replaces bread". */
import type { DataChange, RowName, StoredValue } from "../../shared/contract/log-contents.ts";
import type { RecordView } from "../../shared/contract/storage.ts";
import { listed } from "../../shared/text/listed.ts";
import { plural } from "../base/format.ts";
import { typeLabels } from "./describe.ts";

export const rowText = ({ key, scope }: RowName): string => (scope === "" ? key : `${key} (${scope})`);

export const valueText = ({ text }: StoredValue): string =>
  text === null ? "deleted" : text.trim() === "" ? `“${text}”` : text;

export function changeText(change: DataChange): string {
  const { values, removal = "deleted" } = change;
  const isGone = values.every(({ text }) => text === null);
  return `${rowText(change)} ${isGone ? removal : `= ${values.map(valueText).join(" | ")}`}`;
}

/** `before`: the values of the row before the change, as far as they are known. */
export function sourceText({ source, values }: DataChange, before: readonly StoredValue[]): string {
  const gone = before.filter(
    (old) =>
      old.text !== null && !values.some(({ text, version }) => text === old.text && version === old.version),
  );
  const effect =
    gone.length === 0 ? "" : `${values.length === 0 ? "was" : "replaces"} ${listed(gone.map(valueText))}`;
  const isUnchanged =
    values.length > 0 &&
    values.length === before.length &&
    values.every(({ version }) => version !== undefined && before.some((old) => old.version === version));
  return [source, isUnchanged ? "no new version" : effect].filter(Boolean).join("; ");
}

const topicOf = ({ meaning }: RecordView) =>
  meaning?.kind === "bookkeeping" ? meaning.about : "the log itself";

/** For a record that changes no data: its name, and what it is. */
export function bookkeepingTexts(record: RecordView): readonly [string, string] {
  const { type, key, table } = record;
  if (table === "") return [type, typeLabels[type] ?? ""];
  return [`${table}: ${key}${type === "delete" ? " removed" : ""}`, `about ${topicOf(record)}`];
}

export const foldText = (records: readonly RecordView[]): string =>
  `${plural(new Set(records.map(({ position }) => position)).size, "record")} about ${listed([...new Set(records.map(topicOf))])}`;

export const rangeText = (from: number, to: number): string => (from >= to ? `${to}` : `${from}–${to}`);
