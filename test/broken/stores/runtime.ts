/** Tables, reducers, migrations and subscriptions. */
import type { BrokenStore } from "./types.ts";

/** These files are the store's. The others serve every kind of node. */
const folderOf = (name: string) =>
  ["runtime", "subscriptions", "transcripts"].includes(name)
    ? "shared/kinds/store/tables"
    : "shared/node/tables";
const of = (file: string, find: string, put: string) => ({
  file: `${folderOf(file)}/${file}.ts`,
  find,
  put,
});
const at = (name: string) => `test/${folderOf(name)}/${name}.test.ts`;

export const runtimeStores: readonly BrokenStore[] = [
  {
    name: "snapshot-rows-not-migrated",
    rule: "rows of a snapshot are brought up to date too",
    edits: [
      of(
        "replay",
        "    for (const row of rows) {\n      this.#apply(row, versions);",
        "    for (const row of rows) {\n      this.tables.apply(row); void versions;",
      ),
    ],
    foundBy: at("schema"),
    breaks: "are read so from a snapshot, too",
  },
  {
    name: "log-rows-not-migrated",
    rule: "rows of the log are brought up to date",
    edits: [
      of(
        "schema",
        "return plan === null ? [mutation] : migrated(mutation, plan, ",
        "return plan === null ? [mutation] : migrated(mutation, [], ",
      ),
    ],
    foundBy: at("schema"),
    breaks: "run the migrations between, one by one",
  },
  {
    name: "migrations-from-the-first",
    rule: "only the migrations that a row has not had",
    edits: [of("schema", "return migrations.slice(from - oldest);", "return migrations;")],
    foundBy: at("schema"),
    breaks: "run the migrations between, one by one",
  },
  {
    name: "plans-kept",
    rule: "a log may hold rows of several versions",
    edits: [of("schema", "this.#of = versions;\n      this.#plans.clear();", "this.#of = versions;")],
    foundBy: at("schema"),
    breaks: "run the migrations between, one by one",
  },
  {
    name: "newer-rows-read",
    rule: "rows of a newer module are refused",
    edits: [of("schema", "if (from > version) {", "if (from > version + 99) {")],
    foundBy: at("schema"),
    breaks: "are refused when they are newer",
  },
  {
    name: "half-migrated",
    rule: "a transaction is migrated whole or not at all",
    edits: [
      of(
        "replay",
        "    const read = mutations.map((mutation) => this.#schema.read(mutation, versions));\n    for (const [index, each] of read.entries()) this.#put(mutations[index]!, each);",
        "    for (const mutation of mutations) this.#apply(mutation, versions);",
      ),
    ],
    foundBy: at("schema"),
    breaks: "nothing of their transaction is applied",
  },
  {
    name: "reducers-while-replaying",
    rule: "nothing is called while the log is replayed",
    edits: [
      of(
        "runtime",
        "if (this.#replaying) throw new ReducerError",
        'if (this.#replaying && call.module === "") throw new ReducerError',
      ),
    ],
    foundBy: at("runtime"),
    breaks: "takes no calls while it goes on",
  },
  {
    name: "replayed-out-of-order",
    rule: "positions only grow",
    edits: [of("replay", "if (position <= this.#position)", "if (position < 0)")],
    foundBy: at("runtime"),
    breaks: "takes each transaction once, and in order",
  },
  {
    name: "subscription-repeats",
    rule: "each transaction is delivered once",
    edits: [of("subscriptions", "if (position <= this.#after) return nothing;", "")],
    foundBy: at("subscriptions"),
    breaks: "delivers each commit it concerns once and in order",
  },
  {
    name: "subscription-skips",
    rule: "a subscriber that missed a transaction is told",
    edits: [
      of(
        "subscriptions",
        'if (position > this.#after + 1) return { kind: "error", error: compacted(this.#after, position) };',
        "",
      ),
    ],
    foundBy: at("subscriptions"),
    breaks: "ends when the log has a hole, and is not told of what comes after",
  },
  {
    name: "subscription-stands-still",
    rule: "what did not concern a subscription is behind it",
    edits: [
      of(
        "subscriptions",
        "this.#after = position;",
        "if (mutations.some((mutation) => this.concerns(mutation))) this.#after = position;",
      ),
    ],
    foundBy: at("subscriptions"),
    breaks: "delivers each commit it concerns once and in order",
  },
  {
    name: "subscription-ahead",
    rule: "a position beyond the log is of another log",
    edits: [of("subscriptions", "if (after > last) {", "if (after > last + 1e9) {")],
    foundBy: at("transcripts"),
    breaks: "subscriptions.txt",
  },
  {
    name: "subscription-compacted",
    rule: "a position before the log is refused",
    edits: [
      of(
        "subscriptions",
        "return after + 1 < first ? compacted(after, first)",
        "return after + 1 < 0 ? compacted(after, first)",
      ),
    ],
    foundBy: at("transcripts"),
    breaks: "subscriptions.txt",
  },
  {
    name: "other-module-delivered",
    rule: "a subscription hears of its own module",
    edits: [of("subscriptions", "if (module !== watched || (only", "if ((only")],
    foundBy: at("subscriptions"),
    breaks: "delivers each commit it concerns once and in order",
  },
  {
    name: "index-forgotten",
    rule: "the number of an entry whose row is gone is not given out again",
    edits: [
      of(
        "tables",
        "if (from !== undefined && from.index > this.#index) this.#index = from.index;",
        "if (mutation.row !== undefined && from !== undefined && from.index > this.#index) this.#index = from.index;",
      ),
    ],
    foundBy: at("tables"),
    breaks: "remember the highest index, also of rows that are gone",
  },
  {
    name: "digest-without-provenance",
    rule: "a digest is of where rows came from, too",
    edits: [
      of(
        "tables",
        'const origin = from === undefined ? "" : canonicalText({ ...from });',
        'const origin = from === undefined ? "" : canonicalText({});',
      ),
    ],
    foundBy: at("tables"),
    breaks: "tell by the digest what differs",
  },
  {
    name: "fold-resurrects",
    rule: "A row that was removed while a picture was open is gone afterwards",
    edits: [
      of(
        "layered-rows",
        "if (mutation === null) lowest!.delete(key);\n      else lowest!.set(key, mutation);",
        "if (mutation !== null) lowest!.set(key, mutation);",
      ),
    ],
    foundBy: at("tables"),
    breaks: "hold what the mutations say",
  },
];
