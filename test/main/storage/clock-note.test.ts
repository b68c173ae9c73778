import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, truncateSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Database from "better-sqlite3";
import { afterEach, beforeEach, expect, it } from "vitest";
import { NodeStore } from "../../../main/storage/node-store.ts";
import { restoredOf, storeOptions } from "./store-options.ts";

let root: string;
/** The directory as a SIGKILL would have left it, and after the store was closed. */
let killed: string;
let closed: string;
const noteIn = (dir: string) => join(dir, "node.db-clock");
const [saved, noted] = [{ "node-1": 1 }, { "node-1": 9, "node-2": 4 }];

beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), "lightcone-clock-note-"));
  [killed, closed] = [join(root, "killed"), join(root, "closed")];
  const store = new NodeStore(storeOptions(closed));
  for (const clock of [saved, noted])
    await store.commitAsync({ transactions: [], events: [], operations: [], clock });
  cpSync(closed, killed, { recursive: true, filter: (path) => !/node\.(lock|db-shm)/.test(path) });
  store.close();
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

function started<Result>(dir: string, look: (store: NodeStore) => Result): Result {
  const store = new NodeStore(storeOptions(dir));
  try {
    store.takeNotedClock();
    return look(store);
  } finally {
    store.close();
  }
}
const clockAtStart = (dir: string) => started(dir, (store) => restoredOf(store).clock);
const edit = (sql: string) => new Database(join(killed, "node.db")).exec(sql).close();

it("a clock that was only noted is back after a SIGKILL, and at every later start", () => {
  expect(existsSync(noteIn(killed))).toBe(true);
  expect([clockAtStart(killed), clockAtStart(killed)]).toEqual([noted, noted]);
});

it("a closed store has its whole clock in node.db", () => {
  expect(existsSync(noteIn(closed))).toBe(false);
  expect(clockAtStart(closed)).toEqual(noted);
});

it("a torn note is ignored", () => {
  truncateSync(noteIn(killed), 15);
  expect(clockAtStart(killed)).toEqual(saved);
});

it("a clock that was removed on purpose does not come back", () => {
  edit("DELETE FROM clock");
  expect(clockAtStart(killed)).toBeNull();
  expect(existsSync(noteIn(killed))).toBe(false);
});

it("a note counts among the known clocks when the saved one is damaged", () => {
  edit("UPDATE clock SET counters = 'x'");
  expect(started(killed, (store) => store.knownClocks())).toContainEqual(noted);
});

it("a clock that cannot be noted is committed", async () => {
  mkdirSync(noteIn(closed));
  const store = new NodeStore(storeOptions(closed));
  for (const counter of [10, 11])
    await store.commitAsync({ transactions: [], events: [], operations: [], clock: { "node-1": counter } });
  store.close();
  expect(clockAtStart(closed)).toEqual({ "node-1": 11 });
});
