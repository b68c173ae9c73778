/** The proof that a test file runs the blocks of the manual that name it with `by=`. */
import { join, relative } from "node:path";
import { afterAll, expect, type RunnerTask } from "vitest";
import { asInstalled, textOfFile } from "./guides/guide.ts";
import { linesRun } from "./paste.ts";
import { commandsLeftToTests, marksOf, pagesOfManual, shellBlocks } from "./shell-blocks.ts";

const isSkipped = (task: RunnerTask): boolean =>
  task.mode === "skip" || (task.type === "suite" && task.tasks.some(isSkipped));

/** A test may add flags to a line, such as `--junit`. */
const hasRun = (command: string): boolean =>
  [...linesRun].some((line) => `${asInstalled(line)} `.startsWith(`${asInstalled(command)} `));

/** Checks after the file's last test, unless one was skipped. */
export function itRunsItsBlocks(): void {
  // Test files share their processes.
  linesRun.clear();
  // oxlint-disable-next-line no-empty-pattern -- Vitest reads from the pattern which fixtures a hook needs.
  afterAll(({}, { file }) => {
    if (isSkipped(file)) return;
    const path = relative(join(import.meta.dirname, "../.."), file.filepath).replaceAll("\\", "/");
    const commands = pagesOfManual()
      .flatMap((page) => shellBlocks(textOfFile(page)))
      .filter((block) => marksOf(block).by.includes(path))
      .flatMap(commandsLeftToTests);
    expect(commands).not.toEqual([]);
    expect(
      commands.filter((command) => !hasRun(command)),
      "commands of the manual that were not run",
    ).toEqual([]);
  });
}
