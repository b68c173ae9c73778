/** The tutorials, followed word for word: their files are saved, their commands run, and the output is compared. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { extractText } from "unpdf";
import { expect, it } from "vitest";
import { followAll } from "./follow-all.ts";
import { itRunsItsBlocks } from "./runs-its-blocks.ts";

it("the first lesson holds, and its handout has the question, the answer and the change", async () => {
  const { folder, statuses } = followAll("first-lesson.md");
  expect(statuses).toEqual([0, 0, 0]);
  const pdf = new Uint8Array(readFileSync(join(folder, "carts.pdf")));
  const { text } = await extractText(pdf, { mergePages: true });
  for (const part of ["Only eggs", "Neither write knew of the other", "The later write wins"])
    expect(text).toContain(part);
  expect(readFileSync(join(folder, "carts.html"), "utf8")).toContain("Two writes, one cart");
});

it("the first hunt finds the stale read, explains it, and finds none with strict quorums", () => {
  expect(followAll("first-hunt.md").statuses).toEqual([1, 0, 1, 0, 0, 0]);
});

it("the first algorithm holds, fails with a crash, is broken by its lease, and holds with a bound on delays", () => {
  expect(followAll("first-algorithm.md").statuses).toEqual([0, 0, 0, 1, 1, 0]);
});

itRunsItsBlocks();
