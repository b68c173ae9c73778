/** Every scenario gives the same trace in the site as on the command line. */
import { readdirSync } from "node:fs";
import { expect, it } from "vitest";
import { hashOnCommandLine, scenarioFolder } from "./command-line.ts";
import { play, Visits } from "./visit.ts";

const visits = new Visits();
const ids = readdirSync(scenarioFolder).flatMap((name) => /^(.*)\.yaml$/.exec(name)?.[1] ?? []);

it.each(ids)("%s", async (id) => {
  const { page } = await visits.open(visits.site.onDisk);
  const [run, hash] = await Promise.all([play(page, id), hashOnCommandLine(id)]);
  expect(run).toMatchObject({ status: "over", traceSha256: hash });
});
