/** The tutorials whose runs take real time. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { skipped } from "../skipped.ts";
import { followAll } from "./follow-all.ts";
import { itRunsItsBlocks } from "./runs-its-blocks.ts";

it.skipIf(
  skipped(process.platform === "win32", "the tutorial on programs, whose file starts by its #! line"),
)("the first program floods, loses a value in a partition, and is cured by retries", () => {
  const { folder, statuses } = followAll("first-program.md");
  expect(statuses).toEqual([0, 0, 0, 1, 0]);
  expect(readFileSync(join(folder, "lost", "violation.html"), "utf8")).toContain("<html");
});

it("the first system reads an old value, is cured, and is caught talking past the lab", () => {
  const { folder, statuses } = followAll("first-system.md");
  expect(statuses).toEqual([0, 0, 0, 0, 2]);
  expect(readFileSync(join(folder, "stale", "violation.html"), "utf8")).toContain("<html");
});

itRunsItsBlocks();
