/** On a Mac, the window's shortcuts take the command key and refuse the control key. Linux would not notice. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { testFiles } from "../suites.ts";

const keyOfOneSystem = /["'`+](Control|Meta)(Left|Right)?["'`+]/;

it("tests press ControlOrMeta, and neither of the two keys by its own name", () => {
  const found = testFiles("test/**/*.{ts,tsx}").filter((file) =>
    keyOfOneSystem.test(readFileSync(join(import.meta.dirname, "../..", file), "utf8")),
  );
  expect(found).toEqual([]);
});
