/** The exercises of docs/maelstrom.md at their full length, each with a solution from test/programs. */
import { expect, it } from "vitest";
import { binOf } from "../main/kinds/program/cli/student.ts";
import { temporaryDir } from "../main/lab/temporary.ts";
import { guideText, sectionOf, shellLines } from "./guides/guide.ts";
import { paste } from "./paste.ts";
import { itRunsItsBlocks } from "./runs-its-blocks.ts";

/** The first whose words a line has is its solution. */
const solutions = [
  ["-w echo", "echo"],
  ["-w unique-ids", "unique-ids"],
  ["--max-msgs-per-op", "broadcast-efficient"],
  ["-w broadcast", "broadcast"],
  ["-w g-counter", "counter-seq-kv"],
  ["-w kafka", "kafka"],
  ["-w txn-rw-register", "txn-read-committed"],
  ["-w lin-kv", "lin-kv-raft"],
] as const;

it.for(shellLines(sectionOf(guideText("maelstrom.md"), "The exercises")))("%s", (line) => {
  const [, solution] = solutions.find(([words]) => line.includes(words))!;
  const { status, stdout, stderr } = paste(line, temporaryDir(), { "--bin ./node": binOf(solution) });
  expect(status, stdout + stderr).toBe(0);
});

itRunsItsBlocks();
