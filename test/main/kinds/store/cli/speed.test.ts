/** `lightcone speed` as a person types it. */
import { expect, it } from "vitest";
import { inProcess, startedAnew } from "../../../../command/in-process.ts";

it("prints a row for each consistency", () => {
  const { status, stdout } = startedAnew(["speed", "--nodes", "1", "--seconds", "0.1", "--json"]);
  expect(status).toBe(0);
  const rows = stdout.match(/.+/g)!.map((line) => JSON.parse(line));
  expect(rows).toMatchObject(["eventual", "strong"].map((consistency) => ({ nodes: 1, consistency })));
});

it("refuses a size that it cannot start", () => {
  expect(inProcess(["speed", "--nodes", "1,10"])).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("It takes numbers from 1 to 9"),
  });
});
