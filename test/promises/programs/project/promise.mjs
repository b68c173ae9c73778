/** Declares a promise of a release's manual as a test of `node:test`. ../run.ts sets the variables. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fileInPackage, version } from "./lightcone.mjs";

const { PROMISES_OF: chosenRelease, PROMISES_WITHDRAWN: triesWithdrawn } = process.env;

const isAtLeast = (one, other) => one.localeCompare(other, "en", { numeric: true }) >= 0;

/**
 * `says` is quoted from `page` in the manual of `release`, and is looked up there when that release is tested.
 * `withdrawnIn` names a release that has broken the promise for good. `skip` is a reason not to try it here.
 */
export function promise({ release, page, says, withdrawnIn, skip = false }, check) {
  if (chosenRelease ? release !== chosenRelease : !isAtLeast(version, release)) return;
  const isWithdrawn = withdrawnIn !== undefined && isAtLeast(version, withdrawnIn) && !triesWithdrawn;
  const options = { timeout: 300_000, skip: isWithdrawn ? `withdrawn in ${withdrawnIn}` : skip };
  void test(`${release} ${page}: ${says}`, options, async (context) => {
    if (version === release)
      assert.ok(
        readFileSync(fileInPackage(`docs/${page}`), "utf8").includes(says),
        `${page} does not say that`,
      );
    await check(context);
  });
}
