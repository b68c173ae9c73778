/** The tutorial on an application, on a real PostgreSQL. */
import { expect, it } from "vitest";
import { isServerMissing } from "../installed.ts";
import { followAll } from "./follow-all.ts";
import { itRunsItsBlocks } from "./runs-its-blocks.ts";

it.skipIf(isServerMissing("postgres"))(
  "the first application sells a seat twice, charges twice, is mended, and passes both failures as tests",
  { timeout: 400_000 },
  () => {
    expect(followAll("first-application.md").statuses).toEqual([0, 1, 1, 0, 0, 0, 0, 0]);
  },
);

itRunsItsBlocks();
