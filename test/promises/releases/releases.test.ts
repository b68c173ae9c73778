/** Today's code keeps what the last release offered to programs, or docs/upgrading.md has the step. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { textOfFile } from "../../docs/guides/guide.ts";
import { readBaseline } from "./baseline.ts";
import { breaksBetween } from "./breaks.ts";
import type { Surface } from "./surface.ts";
import { mismatchedSteps } from "./upgrade-steps.ts";

const [, growing = ""] = /^### Lists that may grow\n([^#]+)/m.exec(textOfFile("docs/stability.md"))!;
const mayGrow = Array.from(growing.slice(growing.indexOf("\n- ")).matchAll(/`(.+?)`/g), ([, name]) => name!);

const advice = `Break a program of the last release only if users gain from it, and then give them an upgrade step. Do not
edit the baseline. \`npm run -s surface -- --print\` shows today's surface, and test/promises/releases/surface.ts explains it`;

it("each break of the last release's surface has its upgrade step", async () => {
  // In a process of its own, because it loads the whole command.
  const words = [join(import.meta.dirname, "main.ts"), "--print"];
  const { stdout } = await promisify(execFile)(process.execPath, words, { maxBuffer: 2 ** 24 });
  const baseline = readBaseline<Surface>("surface");
  const breaks = breaksBetween(baseline.content, parse(stdout) as Surface, mayGrow);
  expect(mismatchedSteps(baseline, breaks, textOfFile("docs/upgrading.md")), advice).toEqual([]);
});
