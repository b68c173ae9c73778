/** `lightcone check-store` through all its rules. */
import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { clockStoreRules } from "../../../../main/storage/clocks/contract.ts";
import { cliEntry } from "../../../entries.ts";
import { temporaryDir } from "../../lab/temporary.ts";
import { exampleStore, storeWith } from "../../plug-ins/stores.ts";

const check = (...args: string[]) =>
  spawnSync(process.execPath, [cliEntry, "check-store", ...args], { encoding: "utf8" });

it("passes the manual's store, with a line for each rule", () => {
  const { status, stdout, stderr } = check(exampleStore);
  const rules = Object.keys(clockStoreRules);
  expect([status, stderr]).toEqual([0, ""]);
  expect(stdout).toBe(
    [...rules.map((rule) => `holds     ${rule}`), `${exampleStore} keeps all ${rules.length} rules.\n`].join(
      "\n",
    ),
  );
});

it("finds a store that writes only when it is closed", () => {
  const methods = `save(n, c) { console.log("noise"); late.set(n, c); }, load: (n) => late.get(n) ?? good.load(n),
    has: (n) => late.has(n) || good.has(n), delete(n) { late.delete(n); return good.delete(n); },
    async close() { for (const [n, c] of late) await good.save(n, c); },`;
  const file = storeWith(temporaryDir(), "late.js", methods, "const late = new Map();");
  const { status, stdout } = check(file, "--json");
  expect(status).toBe(1);
  expect(JSON.parse(stdout).rules.filter(({ verdict }: { verdict: string }) => verdict !== "holds")).toEqual([
    {
      rule: "keeps a clock when it is killed after a save",
      verdict: "violated",
      found: `${file}:3: load returned null instead of {"a":5}.`,
    },
  ]);
});
