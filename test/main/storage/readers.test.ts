/** Readers of a log with deltas get the rows that were committed, wherever the log begins. */
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as turn } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { FolderLog, readLog } from "../../../main/kinds/store/library/log.ts";
import { replay } from "../../../main/kinds/store/library/runtime.ts";
import { SubscriptionFeed } from "../../../main/kinds/store/worker/subscription-feed.ts";
import { deleteNodeFiles } from "../../../main/storage/directory-contents.ts";
import { NodeStore, type NodeStoreOptions } from "../../../main/storage/node-store.ts";
import { Grant } from "../../../main/worker/access/rights.ts";
import type { Mutation, Row } from "../../../shared/node/tables/types.ts";
import { markedState } from "../../shared/clock/marks.ts";
import { Subscriber } from "../kinds/store/worker/subscriber.ts";
import { eventually } from "../worker/cluster.ts";
import { storeOptions } from "./store-options.ts";

type Options = Partial<NodeStoreOptions>;
let dir: string;
let store: NodeStore;
/** The row of each transaction. */
let written: Row[];
let lines: string[];

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "lightcone-readers-"));
  [written, lines] = [[], []];
});
afterEach(() => {
  store.close();
  rmSync(dir, { recursive: true, force: true });
});

const report = (line: string) => void lines.push(line);

function open(given: Options = {}): void {
  store = new NodeStore(storeOptions(dir, { sync: "off", segmentBytes: 16_384, report, ...given }));
}

/** Writes the state after so many puts to each key. */
function put(puts: number, keys = 20, prefix = "k"): void {
  const row = markedState(puts) as unknown as Row;
  const transactions = Array.from({ length: keys }, (_, n) => ({
    clock: {},
    at: puts,
    mutations: [{ module: "kv", table: "keys", key: `${prefix}${n}`, row }],
  }));
  written.push(...transactions.map(() => row));
  store.commit({ transactions, events: [], operations: [], clock: null });
}

/** What follows a snapshot takes turns of the event loop, and no timers. */
async function snapshot(): Promise<void> {
  await store.snapshot();
  for (let n = 0; n < 200; n++) await turn();
}

async function putWithSnapshots(first: number, last: number): Promise<void> {
  for (let puts = first; puts <= last; puts++) {
    put(puts);
    if (puts % 2 === 0) await snapshot();
  }
}

async function subscriber(after: number): Promise<Subscriber> {
  const feed = new SubscriptionFeed(store, storeOptions(dir).schema.modules);
  const server = createServer().on(
    "upgrade",
    (request, socket, head) => void feed.accept(request, socket, head, new Grant("reader", ["read"])),
  );
  onTestFinished(() => {
    feed.close();
    server.close();
  });
  await new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening));
  return new Subscriber(`127.0.0.1:${(server.address() as AddressInfo).port}`, `?module=kv&after=${after}`);
}

async function subscribed(after: number): Promise<Row[]> {
  const client = await subscriber(after);
  await eventually("the commits", () => client.position === store.last);
  return client.commits.map(({ changes }) => changes[0]!.row);
}

/** The positions whose rows are not those that were written. The rows are the last of the log. */
function wrongIn(rows: readonly unknown[]): number[] {
  const after = written.length - rows.length;
  return rows.flatMap((row, n) =>
    JSON.stringify(row) === JSON.stringify(written[after + n]) ? [] : after + n + 1,
  );
}

const logged = async () => (await readLog(dir)).map(({ mutations }) => mutations[0]!.row);

async function expectWhole(): Promise<void> {
  for (const after of [store.first - 1, store.last - 3]) expect(wrongIn(await subscribed(after))).toEqual([]);
  expect(lines).toEqual([]);
  if (store.source.kind === "memory") return;
  expect(wrongIn(await logged())).toEqual([]);
  const versions = (await readLog(dir)).map((each) => each.versions?.["kv"]);
  expect(versions).toEqual(written.slice(store.first - 1).map(() => 1));
}

describe.each([
  ["sqlite", "sqlite"],
  ["sqlite", "file"],
  ["file", "file"],
  ["file", "sqlite"],
  ["memory", "memory"],
] as const)("a log of kind %s with snapshots of kind %s", (log, snapshots) => {
  it.each([0, 30_000])("has whole rows for its readers when it retains %i bytes", async (retainedBytes) => {
    open({ log, snapshots, retainedBytes });
    for (const first of [39, 41, 51]) {
      await putWithSnapshots(first, first === 39 ? 40 : first + 9);
      if (log !== "memory") {
        store.close();
        open({ log, snapshots, retainedBytes });
      }
      await expectWhole();
    }
    expect(store.first).toBeGreaterThan(200);
  });
});

it("a row is whole that was at rest while the log moved on, and its base goes with its last delta", async () => {
  open({ retainedBytes: 20_000 });
  for (let round = 0; round < 24; round++) {
    if (round === 0 || round === 12) put(40 + round, 1, "rare");
    put(1);
    await snapshot();
    expect(wrongIn(await logged())).toEqual([]);
  }
  expect(readdirSync(join(dir, "delta-bases"))).toEqual([]);
  store.close();
  deleteNodeFiles(dir);
  expect(existsSync(dir)).toBe(false);
});

it("rows are whole after the snapshots have moved into memory", async () => {
  open();
  await putWithSnapshots(40, 45);
  store.close();
  open({ snapshots: "memory" });
  await expectWhole();
});

it("a delta whose base is lost stays one, of version 2, until a snapshot has its row", async () => {
  open({ retainedBytes: 30_000 });
  await putWithSnapshots(40, 55);
  rmSync(join(dir, "delta-bases"), { recursive: true, force: true });
  const lost = [...store.read(store.first - 1)].filter(
    (each) => each.position <= store.snapshots.list()[1]!.position,
  );
  expect(lost[0]).toHaveProperty("versions.kv", 2);
  expect((await readLog(dir)).slice(0, lost.length)).toEqual(lost);
  for (const rows of [await logged(), await subscribed(store.first - 1)])
    expect(wrongIn(rows)).toEqual(lost.map(({ position }) => position));
  await putWithSnapshots(56, 66);
  await expectWhole();
});

it("the bases of an earlier log are not used", async () => {
  open({ retainedBytes: 30_000 });
  await putWithSnapshots(40, 55);
  store.close();
  cpSync(join(dir, "delta-bases"), join(dir, "copy"), { recursive: true });
  deleteNodeFiles(dir);
  cpSync(join(dir, "copy"), join(dir, "delta-bases"), { recursive: true });
  written = [];
  open();
  for (let puts = 60; puts <= 75; puts++) put(puts);
  await expectWhole();
});

it("a damaged snapshot is passed over", async () => {
  open({ snapshots: "file" });
  await putWithSnapshots(40, 45);
  const { name, bytes } = store.snapshots.list()[0]!;
  const file = storeOptions(dir).disk.open(join(dir, name), "write");
  file.write(Buffer.from("damage"), bytes - 100);
  file.close();
  await expectWhole();
});

it("the log is dropped although its bases cannot be saved", async () => {
  open({ retainedBytes: 30_000 });
  writeFileSync(join(dir, "delta-bases"), "");
  await putWithSnapshots(40, 55);
  expect(store.first).toBeGreaterThan(100);
  expect(lines[0]).toContain("could not be saved");
});

it("deltas that an interrupted drop has left count as dropped", async () => {
  open();
  await putWithSnapshots(40, 43);
  vi.spyOn(store.log, "dropBefore").mockImplementation(() => {
    throw new Error("made to fail");
  });
  await putWithSnapshots(44, 44);
  store.close();
  open();
  const rows = await logged();
  expect([rows.length, wrongIn(rows)]).toEqual([40, []]);
  expect(await (await subscriber(store.first - 1)).until("error")).toHaveProperty("code", "compacted");
});

it("replay takes a module kv of version 1, and one of version 2 migrates only what was logged under 1", async () => {
  open();
  for (const puts of [40, 41, 42]) put(puts, 1);
  const kv = { name: "kv", version: 1, tables: ["keys"], reducers: {}, queries: {}, migrations: [] };
  const migrate = vi.fn((mutation: Mutation) => [mutation]);
  for (const module of [kv, { ...kv, version: 2, migrations: [{ to: 2, about: "the same", migrate }] }])
    expect(replay(await readLog(dir), module).get("keys", "k0")).toEqual(markedState(42));
  expect(migrate).toHaveBeenCalledOnce();
});

it("a program's own module named kv keeps its version", async () => {
  open();
  const log = new FolderLog(join(dir, "own"), { segmentBytes: 16_384 });
  log.setVersions({ kv: 2 });
  log.append([{ module: "kv", table: "keys", key: "k", row: 1 }]);
  log.close();
  expect(await readLog(join(dir, "own"))).toMatchObject([{ versions: { kv: 2 } }]);
});
