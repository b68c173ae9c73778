/** What a person may type for a node, and the sentences about it. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { OptionsError, readSecret } from "../../../main/worker/options.ts";
import { membershipOf, parseStoreOptions } from "../../../main/kinds/store/worker/options.ts";
import { storageDefaults } from "../../../shared/contract/storage.ts";
import { membershipPresets } from "../../../shared/kinds/store/membership/presets.ts";

const least = { nodeId: "node-1", dataDir: "somewhere", port: 0 };

it("takes single values of the preset", () => {
  const options = parseStoreOptions({ ...least, preset: "lab", membership: '{"probeInterval": 50}' });
  expect(membershipOf(options)).toEqual({ ...membershipPresets.lab, probeInterval: 50 });
  expect(membershipOf(parseStoreOptions({ ...least, preset: "lab" }))).toEqual(membershipPresets.lab);
});

it.each([["0"], ["soon"]])("refuses a request time-out of %s", (requestTimeout) => {
  expect(() => parseStoreOptions({ ...least, requestTimeout })).toThrow(/--request-timeout must be/);
});

it.each([
  [
    '{"hintLifetime": 5000, "tombstoneLifetime": 5000}',
    /--replication: hintLifetime \(5000 ms\) must be shorter/,
  ],
  [
    '{"hints": false, "tombstoneLifetime": 4000}',
    /must be longer than twice the request timeout \(2000 ms\)/,
  ],
])("refuses %s, which would let a deleted value return", (replication, sentence) => {
  expect(() => parseStoreOptions({ ...least, replication })).toThrow(sentence);
});

it("takes short-lived tombstones with hints that live shorter still", () => {
  const replication = '{"hintLifetime": 4000, "tombstoneLifetime": 5000}';
  expect(parseStoreOptions({ ...least, replication }).replication).toMatchObject({ hintLifetime: 4_000 });
});

it("keeps data in the database, flushes each commit and asks the others after damage unless it is told otherwise", () => {
  expect(parseStoreOptions(least)).toMatchObject({ ...storageDefaults, diskFaults: [] });
  expect(parseStoreOptions({ ...least, diskFaults: ['{"kind":"slow","ms":3}'] }).diskFaults).toEqual([
    { kind: "slow", ms: 3 },
  ]);
});

describe("a merge function's path", () => {
  it("takes ~ for the home folder", () => {
    expect(parseStoreOptions({ ...least, merges: ["union=~/union.js"] }).merges).toEqual([
      { name: "union", path: join(homedir(), "union.js") },
    ]);
  });

  it("is refused with the flag's name where only a shell could tell it", () => {
    expect(() => parseStoreOptions({ ...least, merges: ["union=~ann/union.js"] })).toThrow(OptionsError);
    expect(() => parseStoreOptions({ ...least, merges: ["union=~ann/union.js"] })).toThrow(
      /^--merge: ~ann\/union\.js is not understood: write the whole path/,
    );
  });
});

describe("the secret file", () => {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-secret-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  const environment = { LIGHTCONE_SECRET: "from the environment" };
  const fileWith = (name: string, content: string | Buffer) => {
    writeFileSync(join(folder, name), content);
    return join(folder, name);
  };

  it("counts before the environment, without the marks of an editor", () => {
    expect(readSecret(fileWith("edited", "\uFEFFfrom the file\r\n"), environment)).toBe("from the file");
  });

  it.each([
    ["has no name", () => "", /^--secret-file must name a file/],
    ["is missing", () => join(folder, "missing"), /^The secret file .* there is no such file/],
    ["is a folder", () => folder, /^The secret file .* it is a folder/],
    ["is empty", () => fileWith("empty", " \n"), /^The secret file .* is empty; fill it/],
    [
      "is not a text",
      () => fileWith("bytes", Buffer.from([0x61, 0xff])),
      /^The secret file .* is not UTF-8 text/,
    ],
  ])("that %s is an error, whatever the environment has", (_, path, sentence) => {
    expect(() => readSecret(path(), environment)).toThrow(sentence);
  });
});
