/** `lightcone check-store` as a person types it. */
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { cliEntry } from "../../../entries.ts";
import { temporaryDir } from "../../lab/temporary.ts";
import { storeWith } from "../../plug-ins/stores.ts";

const check = (...args: string[]) =>
  spawnSync(process.execPath, [cliEntry, "check-store", ...args], { encoding: "utf8" });

it("ends at a call that hangs", () => {
  const { status, stdout } = check(
    storeWith(temporaryDir(), "s.js", "load: () => new Promise(() => {}),"),
    "--timeout=1s",
  );
  expect(status).toBe(1);
  expect(stdout).toMatch(
    /^VIOLATED .*\n.*s\.js:3: load of the clock store did not finish within 1 s.*\nnot run /,
  );
});

it("refuses a file that makes no store", () => {
  const file = join(temporaryDir(), "s.js");
  writeFileSync(file, "export default {};");
  const { status, stdout, stderr } = check(file);
  expect([status, stdout]).toEqual([2, ""]);
  expect(stderr).toMatch(/^\S+s\.js: the default export must be a function or class.*\n$/);
});
