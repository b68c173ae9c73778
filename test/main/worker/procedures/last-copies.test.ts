/** Each procedure of ./last-copies.ts once, on real processes. */
import { expect, it } from "vitest";
import { releaseWithPurgeHistory } from "../old/release.ts";
import { lastCopies, onlyReplica } from "./last-copies.ts";
import type { Procedure } from "./procedures.ts";
import { runProcedures } from "./run.ts";

it.each(Object.entries<Procedure>(lastCopies))(
  "keeps the promises after %s",
  { timeout: 600_000 },
  async (_, procedure) => {
    expect(await runProcedures(procedure, [procedure])).toEqual([]);
  },
);

it("finds the keys that 0.9.0 discards with N = 1", async () => {
  const found = await runProcedures({ ...onlyReplica, release: releaseWithPurgeHistory }, [onlyReplica]);
  expect(found).toContainEqual(expect.stringMatching(/^neither served nor set aside: /));
});
