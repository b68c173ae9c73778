/** Declares a promise of the manual as a test of `node:test`. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fileInPackage } from "./lightcone.mjs";

/** `says` is quoted from `page` of the manual, and is looked up there. `skip` is a reason not to try it here. */
export function promise({ page, says, skip = false }, check) {
  void test(`${page}: ${says}`, { timeout: 300_000, skip }, async (context) => {
    assert.ok(
      readFileSync(fileInPackage(`docs/${page}`), "utf8").includes(says),
      `${page} no longer says that: quote its new words. If the promise has changed, add a step to upgrading.md`,
    );
    await check(context);
  });
}
