/** The proof that a test file runs the blocks of the manual that name it with `by=`. */
import { join, relative } from "node:path";
import { expect, it, type RunnerTask } from "vitest";
import { textOfFile } from "./guides/guide.ts";
import { linesRun } from "./paste.ts";
import { commandsLeftToTests, marksOf, pagesOfManual, shellBlocks } from "./shell-blocks.ts";

const isSkipped = (task: RunnerTask): boolean =>
  task.mode === "skip" || (task.type === "suite" && task.tasks.some(isSkipped));

/** A test may add flags to a line, such as `--junit`. */
const hasRun = (command: string): boolean =>
  [...linesRun].some((line) => `${line} `.startsWith(`${command} `));

/** Call this at the end of the file. */
export function itRunsItsBlocks(): void {
  // Test files share their processes.
  linesRun.clear();
  it("has run each block of the manual that names this file", ({ task, skip }) => {
    skip(isSkipped(task.file), "other tests of this file were skipped");
    const path = relative(join(import.meta.dirname, "../.."), task.file.filepath).replaceAll("\\", "/");
    const commands = pagesOfManual()
      .flatMap((page) => shellBlocks(textOfFile(page)))
      .filter((block) => marksOf(block).by.includes(path))
      .flatMap(commandsLeftToTests);
    expect(commands).not.toEqual([]);
    expect(commands.filter((command) => !hasRun(command))).toEqual([]);
  });
}
