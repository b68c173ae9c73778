/** A hunt on real servers that is resumed, divided and merged. Its servers share nothing, so every run is violated. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { Library } from "../../../../main/studio/library.ts";
import { openHunt } from "../../../../main/studio/opened-hunt.ts";
import manifest from "../../../../package.json" with { type: "json" };
import { load, systemFolders } from "../system-folder.ts";

const folderWith = systemFolders();

it("goes on after Ctrl+C with the seeds that are left, and reports all of them", async () => {
  const { cli, read } = folderWith(load);
  const hunt = "hunt a.yaml --allow-code --seeds 1..3 --jobs 1 --minimise 0 --collect --junit report.xml";
  expect((await cli(hunt, "run 1 of 3")).stdout).toContain("1 of 3 seeds run");
  expect(read("report.xml")).toContain('failures="1" errors="1"');
  const { code, stderr } = await cli(`${hunt} --resume`);
  expect([code, stderr.match(/seed \d/g)]).toEqual([1, ["seed 2", "seed 3"]]);
  expect(read("report.xml")).toContain('failures="3" errors="0"');
});

it("merges its shards with a kept run for each group, for the terminal, JUnit and the window", async () => {
  const { cli, read, has, cwd } = folderWith(load);
  const shard = (index: number) =>
    cli(
      `hunt a.yaml --allow-code --seeds 1..2 --minimise 0 --collect --shard ${index}/2 --out h/shard-${index}-of-2`,
    );
  await shard(1);
  expect((await cli("hunt merge h --junit report.xml")).code).toBe(3);
  expect(read("report.xml")).toContain('failures="1" errors="1"');
  expect(has("h/merged/seed-2/violation.html")).toBe(true);

  await shard(2);
  const { code, stdout } = await cli("hunt merge h --junit report.xml");
  expect([code, has("h/merged/seed-1/violation.html")]).toEqual([1, true]);
  expect(stdout).toContain(`report:   ${join("h", "merged", "seed-1", "report.html")}`);
  expect(stdout).toContain("A seed repeats the requests and faults, not the run");
  expect(read("report.xml")).toContain('failures="2" errors="0"');
  const { groups } = JSON.parse((await cli("hunt merge h --json")).stdout) as {
    groups: { seeds: number[] }[];
  };
  expect(groups[0]).toMatchObject({ kept: { seed: 1, folder: join("h", "merged", "seed-1") } });
  expect(has("h/merged/seed-2")).toBe(groups.length === 2);

  for (const index of [1, 2]) rmSync(join(cwd, "h", `shard-${index}-of-2`), { recursive: true });
  const { failures, opened } = openHunt(join(cwd, "h", "merged"), new Library([]), manifest.version);
  expect(failures[0]!.recording).toBe(join(cwd, "h", "merged", "seed-1", "session.lightcone"));
  expect(opened!.scenario).toBeNull();
});
