import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import {
  type ClusterRecord,
  clusterFormatMax,
  readRecord,
  writeRecord,
} from "../../../main/lab/cluster-record.ts";
import { temporaryDir } from "./temporary.ts";

/** The settings as releases without kinds of node wrote them. */
const settings = {
  preset: "lan",
  quorum: { n: 2, r: 1, w: 2 },
  virtualNodes: 150,
  clockStore: "file",
  storage: { log: "file" },
  replication: { readRepair: "blocking", hintLifetime: 60_000 },
  merges: { union: "/merges/union.js" },
  secret: "secret",
};

function read(format: number, settings: object, saved = (text: string): string | Buffer => text) {
  const folder = temporaryDir();
  const roster = { nodes: [], removed: [], lastNumber: 0 };
  const record = { format, name: "c", begunAt: 1, startedAt: 1, sessions: [], settings, roster };
  writeFileSync(join(folder, "cluster.json"), saved(JSON.stringify(record)));
  return readRecord(folder);
}

const ofKind = { clockStore: "sqlite", storage: {}, secret: "secret" };

// Format 4 is below.
it.each([
  [1, settings],
  [2, { ...ofKind, kind: "register", settings: { writeBack: false } }],
  [3, { ...settings, clockStore: "/code/clocks.ts", storage: { log: "file", segmentSize: "16KiB" } }],
  [5, { ...settings, replication: { autoCleanup: true } }],
  [6, { ...settings, replication: { raft: { elections: "manual" } } }],
  [7, { ...settings, zones: ["eu-a", "eu-b"] }],
])("a record of format %i is read with all its settings", (format, stored) => {
  expect(read(format, stored)).toHaveProperty("settings", stored);
});

it("a record that names a kind is never taken for one of the store", () => {
  expect(read(2, { ...settings, kind: "register" })).toMatch(/is damaged/);
});

it("a record of 0.9.0 is written again as it was, in the newest format", () => {
  const path = join(temporaryDir(), "cluster.json");
  const old = readFileSync(join(import.meta.dirname, "old/cluster-0.9.0.json"), "utf8");
  writeFileSync(path, old);
  const record = readRecord(dirname(path)) as ClusterRecord;
  writeRecord(dirname(path), record);
  expect(JSON.parse(readFileSync(path, "utf8"))).toEqual({ ...JSON.parse(old), format: 7 });
});

it("a record of a later format is refused", () => {
  expect(read(clusterFormatMax + 1, settings)).toMatch(/A newer version of Lightcone/);
});

const system = {
  name: "s",
  about: "",
  nodes: ["A"],
  settings: {},
  operations: [],
  leaders: [],
  hasDriver: false,
  hasUdp: false,
};
const ofSystem = { ...ofKind, kind: "etcd", settings: {}, system };

it.each(["utf8", "utf16le"] as const)(
  "a record that an editor has saved as %s with a mark is read",
  (encoding) => {
    expect(read(4, ofSystem, (text) => Buffer.from(`\uFEFF${text}`, encoding))).toHaveProperty(
      "settings",
      ofSystem,
    );
  },
);

it.each([
  [/}$/, ",}", "it is not JSON"],
  ['"lastNumber":0', '"lastNumber":"0"', '"roster.lastNumber" is missing or not valid'],
  ['"sqlite"', '"SQLite."', '"settings.clockStore" is missing or not valid'],
])("a damaged record says what is wrong, and what to do: %s", (old, changed, flaw) => {
  expect(read(4, ofSystem, (text) => text.replace(old, changed))).toBe(
    `Its cluster.json is damaged: ${flaw}. Repair that file, or start a new cluster.`,
  );
});
