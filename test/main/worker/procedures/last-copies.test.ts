/** Each procedure of ./last-copies.ts once, on real processes. */
import { expect, it } from "vitest";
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

it("finds the keys that are lost with the disk of their only replica", async () => {
  const run: Procedure["run"] = async (operator, id) => {
    await operator.kill(id);
    operator.wipe(id);
    await operator.start([id]);
  };
  const found = await runProcedures(onlyReplica, [{ run }]);
  expect(found).toContainEqual(expect.stringMatching(/^missing: /));
  expect(found).toContainEqual(expect.stringMatching(/^neither served nor set aside: /));
});
