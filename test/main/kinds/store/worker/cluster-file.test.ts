/** One file for all nodes of a cluster: what it means, and what is said about mistakes in it. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { withClusterFile } from "../../../../../main/kinds/store/worker/cluster-file.ts";
import { OptionsError } from "../../../../../main/worker/options.ts";
import { parseStoreOptions } from "../../../../../main/kinds/store/worker/options.ts";
import { TestCluster } from "../../../worker/cluster.ts";

let folder: string;
beforeAll(() => (folder = mkdtempSync(join(tmpdir(), "lightcone-cluster-file-"))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const least = { nodeId: "node-1", dataDir: "somewhere", port: 0 };

function optionsOf(yaml: string | Buffer, flags: Readonly<Record<string, unknown>> = {}) {
  const path = join(folder, "cluster.yaml");
  writeFileSync(path, yaml);
  return parseStoreOptions({ ...least, ...withClusterFile(path, flags) });
}

describe("its zones", () => {
  const yaml = "zones: { eu-a: [node-1, node-4], eu-b: [node-2, node-4] }";

  it("give each node its own, unless it has --zone", () => {
    expect(optionsOf(yaml, { nodeId: "node-2" }).zone).toBe("eu-b");
    expect(optionsOf(yaml, { nodeId: "node-3", zone: "eu-c" }).zone).toBe("eu-c");
  });

  it.each([
    [{ nodeId: "node-3" }, '"zones" does not list node-3. Add it to a zone, or give --zone.'],
    [{ nodeId: "node-4" }, '"zones" lists node-4 in eu-a and eu-b, but a node has only one zone.'],
    [{ zone: "eu a" }, '--zone must be 1 to 63 letters, digits, dots, dashes or underscores, not "eu a".'],
  ])("refuse %o", (flags, sentence) => {
    expect(() => optionsOf(yaml, flags)).toThrow(sentence);
  });
});

describe("what it says", () => {
  it("is what flags say", () => {
    const yaml = `
replication:
  factor: 3
  consistency: majority
  async_replication: false
  conflict_resolution: vector_clock
`;
    expect(optionsOf(yaml)).toMatchObject({
      n: 3,
      r: 2,
      w: 2,
      allowStaleReads: false,
      replication: { conflicts: { "": "siblings" } },
    });
  });

  it.each([
    ["factor: 5", { n: 5, r: 3, w: 3 }],
    ["consistency: one", { n: 3, r: 1, w: 1, allowStaleReads: true }],
    ["{factor: 5, consistency: all}", { n: 5, r: 5, w: 5 }],
    ["{factor: 5, async_replication: true}", { n: 5, r: 3, w: 1, allowStaleReads: true }],
    ["{sloppy: true, hintLifetime: 3h}", { replication: { sloppy: true, hintLifetime: 10_800_000 } }],
    ["conflict_resolution: last_write_wins", { replication: { conflicts: { "": "last-write-wins" } } }],
    [
      '{conflict_resolution: {"cart:": set, "": vector_clock}}',
      { replication: { conflicts: { "cart:": "set", "": "siblings" } } },
    ],
  ])("replication: %s", (replication, options) => {
    const yaml = replication.startsWith("{")
      ? `replication: ${replication}`
      : `replication: {${replication}}`;
    expect(optionsOf(yaml)).toMatchObject(options);
  });

  it("may say how each node keeps its data", () => {
    const storage = "{log: file, snapshots: memory, clock_store: file, sync: group, recovery: strict}";
    expect(optionsOf(`replication: {}\nstorage: ${storage}`)).toMatchObject({
      log: "file",
      snapshots: "memory",
      clockStore: "file",
      sync: "group",
      recovery: "strict",
    });
    expect(optionsOf("replication: {}\nstorage: {log: file}", { log: "memory" })).toMatchObject({
      log: "memory",
      snapshots: "sqlite",
    });
  });

  it("names a merge function, which a flag must bring", () => {
    const yaml = "replication: {conflict_resolution: custom:newest-cart}";
    expect(() => optionsOf(yaml)).toThrow(/--merge=newest-cart=/);
    expect(optionsOf(yaml, { merges: ["newest-cart=newest.js"] })).toMatchObject({
      replication: { conflicts: { "": "custom:newest-cart" } },
    });
  });

  it("gives way to flags, which it then follows", () => {
    const yaml = "replication: {factor: 3, consistency: majority, sloppy: true, hints: false}";
    expect(optionsOf(yaml, { n: "5" })).toMatchObject({ n: 5, r: 3, w: 3 });
    expect(optionsOf(yaml, { w: "3", replication: '{"sloppy": false}' })).toMatchObject({
      n: 3,
      r: 2,
      w: 3,
      replication: { sloppy: false, hints: false },
    });
    for (const flag of ["sloppy", "7", "null", "[1]"]) {
      expect(() => optionsOf(yaml, { replication: flag }), flag).toThrow(/--replication must be JSON like/);
    }
  });
});

it("is what a node goes by that is started with it", async () => {
  const cluster = new TestCluster();
  try {
    const path = join(folder, "started.yaml");
    writeFileSync(path, "replication: {factor: 5, consistency: all}");
    const node = await cluster.start("node-1", { flags: [`--cluster-file=${path}`, "--r=1"] });
    const { body } = await node.request("GET", "/api/v1/status");
    expect(body["quorum"]).toEqual({ n: 5, r: 1, w: 5 });
    writeFileSync(path, "replication: {factor: none}");
    const refused = cluster.spawn("node-2", 0, { flags: [`--cluster-file=${path}`] });
    expect((await refused.exit).code).toBe(2);
    expect(refused.stderr).toContain(
      'started.yaml:1: "factor" of "replication" must be a whole number from 1 to 999',
    );
  } finally {
    await cluster.end();
  }
});

/** A few lines that stand for millions of values. */
const manyAliases = ["b", "c", "d", "e", "f", "g"].reduce(
  (text, name, i) => `${text}${name}: &${name} [${`*${"abcdefg"[i]!},`.repeat(9)}]\n`,
  "a: &a [1]\n",
);

it("is refused where its letters would have to be guessed at: keys would lose their strategy", () => {
  const yaml = 'replication:\n  conflict_resolution:\n    "été:": counter\n';
  const { replication } = optionsOf(Buffer.from(`\uFEFF${yaml}`, "utf16le"));
  expect(replication.conflicts).toEqual({ "été:": "counter" });
  expect(() => optionsOf(Buffer.from(yaml, "latin1"))).toThrow(/cluster\.yaml is not UTF-8 text/);
});

/** Those in its names and values stand in refusals/cluster-file.txt. */
describe("a file that is not one gets a sentence", () => {
  it.each([
    ["", /must be like "replication: \{factor: 3/],
    ["- 1", /must be like/],
    ["replication: [", /cluster\.yaml:1: this is not well-formed YAML/],
    ["replication: {factor: 3, factor: 4}", /cluster\.yaml:1: "factor" appears twice here/],
    ["replication: *settings", /cluster\.yaml:1: the alias \*settings is not defined/],
    [manyAliases, /cluster\.yaml: its aliases \(\*name\) expand to too much data/],
    ["replication: {}\n---\nreplication: {}", /cluster\.yaml:2: a second document begins here/],
    ["replication: {conflict_resolution: {__proto__: set}}", /"__proto__" cannot be a name/],
  ])("%j", (yaml, sentence) => {
    expect(() => optionsOf(yaml)).toThrow(OptionsError);
    expect(() => optionsOf(yaml)).toThrow(sentence);
  });

  it("a file that is not there", () => {
    expect(() => withClusterFile(join(folder, "none.yaml"), {})).toThrow(/none\.yaml cannot be read/);
  });
});
