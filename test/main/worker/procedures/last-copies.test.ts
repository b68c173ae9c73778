/** Each procedure of ./last-copies.ts once, on real processes. */
import { rmSync } from "node:fs";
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

/** As if a start had discarded the disk. The oracle reads it before the first start, and would excuse a `wipe`. */
const discard: Procedure["run"] = async (operator, id) => {
  await operator.kill(id);
  await operator.start([id]);
  await operator.kill(id);
  rmSync(operator.node(id).dataDir, { recursive: true });
  await operator.start([id]);
};

it("finds the keys that are lost with the disk of their only replica", async () => {
  const found = await runProcedures(onlyReplica, [{ run: discard }]);
  expect(found).toContainEqual(expect.stringMatching(/^missing: /));
  expect(found).toContainEqual(expect.stringMatching(/^neither served nor set aside: /));
});
