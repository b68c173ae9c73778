/** The scenarios of real servers, once each. They mostly wait, so they run side by side. */
import { it } from "vitest";
import { isServerMissing } from "../installed.ts";
import { complaintsOf, lessons } from "./system-runs.ts";
import { itRunsItsBlocks } from "../docs/runs-its-blocks.ts";

for (const lesson of lessons)
  it.skipIf(isServerMissing(lesson.system)).concurrent(
    `${lesson.name} and its cure give their verdicts`,
    async ({ expect }) => expect(await complaintsOf(lesson)).toEqual([]),
  );

itRunsItsBlocks();
