/** Each procedure of the manual once, on real processes. */
import { expect, it } from "vitest";
import { releaseWithCleanup } from "../old/release.ts";
import { type Procedure, procedures } from "./procedures.ts";
import { runProcedures } from "./run.ts";

/** A procedure has up to 18 starts, and each of its waits has a limit of its own. */
const timeout = 600_000;

it.each(Object.entries<Procedure>(procedures))(
  "keeps the promises after %s",
  { timeout },
  async (_, procedure) => {
    expect(await runProcedures(procedure, [procedure])).toEqual([]);
  },
);

it("finds the writes that 0.8.0 erases after truncate", async () => {
  const found = await runProcedures({ release: releaseWithCleanup }, [
    procedures["a damaged log, with truncate"],
  ]);
  expect(found).toContainEqual(expect.stringMatching(/^missing: /));
});
