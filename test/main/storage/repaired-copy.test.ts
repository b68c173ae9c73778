/** A node.db whose header or inner pages are damaged: a start keeps all intact rows, and `inspect` lists them. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { disposable } from "../../../main/files/with-file.ts";
import { NodeStore } from "../../../main/storage/node-store.ts";
import { inProcess } from "../../command/in-process.ts";
import { sweepOver } from "../../sweep.ts";
import { pagesOf } from "./database-pages.ts";
import { entry } from "./entries.ts";
import { batchOf, restoredOf, storeOptions, withSeed } from "./store-options.ts";

const root = mkdtempSync(join(tmpdir(), "lightcone-repaired-"));
const [stopped, killed, dir] = [join(root, "stopped"), join(root, "killed"), join(root, "damaged")];
afterAll(() => rmSync(root, { recursive: true, force: true }));

const count = 120;
const keys = Array.from({ length: count }, (_, index) => `k${index + 1}`).toSorted();
/** Every tenth value needs overflow pages. */
const valueOf = (key: string): string => `<${key}>`.repeat(key.endsWith("0") ? 1_500 : 30);

/** The first keys are only in the snapshots. The killed node has the last ones only in its write-ahead log. */
beforeAll(async () => {
  const options = { sync: "off", retainedBytes: 0 } as const;
  let store = new NodeStore(storeOptions(stopped, options));
  store.beginLife(1);
  for (let n = 1; n <= count; n++) {
    store.commit(batchOf({ kind: "entry", entry: entry(n, `k${n}`, valueOf(`k${n}`)) }));
    if (n === 30 || n === 60) await store.snapshot();
    if (n !== count - 3) continue;
    store.close();
    store = new NodeStore(storeOptions(stopped, options));
  }
  cpSync(stopped, killed, { recursive: true });
  store.close();
});

function damage(from: string, change: (bytes: Buffer) => unknown): void {
  rmSync(dir, { recursive: true, force: true });
  cpSync(from, dir, { recursive: true });
  const bytes = readFileSync(join(dir, "node.db"));
  change(bytes);
  writeFileSync(join(dir, "node.db"), bytes);
}

const zeroPages =
  (...pages: number[]) =>
  (bytes: Buffer) => {
    for (const page of pages) bytes.fill(0, (page - 1) * 4_096, page * 4_096);
  };

/** The keys that a start serves or withholds, with their right values. */
function rebuilt(): string[] {
  using store = disposable(new NodeStore(storeOptions(dir, { sync: "off", ...withSeed })));
  const { keys: served, held = [] } = restoredOf(store);
  return [...served, ...held.map(({ key, state }) => [key, state] as const)]
    .filter(([key, state]) => state.versions[0]!.value === valueOf(key))
    .map(([key]) => key)
    .toSorted();
}

/** The keys in the damaged database itself, without the copy that the start has made of them. */
function listed(): string[] {
  for (const name of readdirSync(join(dir, "set-aside")))
    if (!name.endsWith("-node.db")) rmSync(join(dir, "set-aside", name), { recursive: true });
  const { stdout } = inProcess(["inspect", dir, "--set-aside", "--module=kv", "--records", "--json"]);
  return keys.filter((key) => stdout.includes(valueOf(key)));
}

it("keeps all rows whichever bit of the header flips, also at the second start", () => {
  const failed: string[] = [];
  // The sample has one bit of each byte.
  for (const shift of sweepOver([2, 3, 4, 5, 6, 7, 0, 1])) {
    for (let byte = 0; byte < 100; byte++) {
      const bit = (byte + shift + 1) % 8;
      damage(stopped, (page) => (page[byte]! ^= 1 << bit));
      try {
        if (rebuilt().length < count || rebuilt().length < count) failed.push(`${byte}.${bit}`);
      } catch (error) {
        failed.push(`${byte}.${bit}: ${String(error)}`);
      }
    }
  }
  expect(failed).toEqual([]);
});

describe.each([
  ["stopped", stopped],
  ["killed", killed],
])("a node that was %s", (_, from) => {
  it.each<[string, () => (bytes: Buffer) => unknown]>([
    ["a bit of the signature", () => (bytes) => (bytes[3]! ^= 1)],
    ["the first sector", () => (bytes) => bytes.fill(0, 0, 512)],
    ["the first page", () => zeroPages(1)],
    ["the root of the log", () => zeroPages(pagesOf(stopped, "transaction_log")[0]!)],
    [
      "the roots of the log and of the snapshots' index",
      () =>
        zeroPages(
          ...["transaction_log", "sqlite_autoindex_snapshot_frames_1"].map(
            (name) => pagesOf(stopped, name)[0]!,
          ),
        ),
    ],
  ])("loses no row with %s", (_what, change) => {
    damage(from, change());
    expect(rebuilt()).toEqual(keys);
    expect(readdirSync(dir)).not.toContain("node.db-repaired");
    // A write-ahead log may have a sound copy of the page.
    if (from === stopped) expect(listed()).toEqual(keys);
  });
});

it("does not take a log that has lost its root and its last leaf for a shorter one", () => {
  const last = Math.floor(readFileSync(join(stopped, "node.db")).lastIndexOf(valueOf("k119")) / 4_096) + 1;
  damage(stopped, zeroPages(pagesOf(stopped, "transaction_log")[0]!, last));
  rmSync(join(dir, "log-reached"));
  using store = disposable(new NodeStore(storeOptions(dir, withSeed)));
  expect(restoredOf(store).rebuild).toBe(true);
  expect(restoredOf(store).held!.length).toBeGreaterThan(100);
  expect(store.log.last).toBeGreaterThan(1_000_000);
});

it("validate finds a wrong field that SQLite accepts", () => {
  damage(stopped, (bytes) => (bytes[18]! ^= 4));
  expect(inProcess(["validate", dir])).toMatchObject({
    status: 1,
    stdout: expect.stringContaining("Its header has a wrong file format version."),
  });
});
