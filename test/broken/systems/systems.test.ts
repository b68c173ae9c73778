/** The correct and wrong systems of the table that run live, from the command line to the verdict. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { complaintAbout, play } from "./case.ts";
import { program } from "./rows.ts";
import { cases } from "./table.ts";
import { itInFolder as it, testLive } from "./test-live.ts";

testLive(cases.filter(({ isRecorded }) => !isRecorded));

it.concurrent("the history keeps 64-bit ids exact", async ({ cwd, expect }) => {
  const flags = "--node-count 3 --time-limit 1 --rate 500";
  const wanted = program("unique-ids", "unique-ids", flags, [["none", "valid"]])[0]!;
  expect(complaintAbout(wanted, await play(wanted, cwd))).toBeUndefined();
  const ids = readFileSync(join(cwd, "run/history.jsonl"), "utf8").match(/(?<="value":)\d{17,}/g)!;
  expect(new Set(ids).size).toBe(ids.length);
  expect(new Set(ids.map(Number)).size).toBeLessThan(ids.length);
});

it.concurrent.for([
  ["none", "valid", 40, 60],
  ["falls-silent", "invalid", 2, 39],
] as const)(
  "a count of operations prolongs a load while it is answered: %s",
  async ([mistake, verdict, least, most], { cwd, expect }) => {
    const flags = "--node-count 1 --time-limit 0.01 --rate 100 --min-operations 40";
    const wanted = program("echo", "echo", flags, [[mistake, verdict]])[0]!;
    expect(complaintAbout(wanted, await play(wanted, cwd))).toBeUndefined();
    const { length } = readFileSync(join(cwd, "run/history.jsonl"), "utf8").match(/"invoke"/g)!;
    expect(length).toBeGreaterThanOrEqual(least);
    expect(length).toBeLessThanOrEqual(most);
  },
);
