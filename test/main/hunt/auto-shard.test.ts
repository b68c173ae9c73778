import { describe, expect, it } from "vitest";
import { autoShard, type Numbering } from "../../../main/hunt/auto-shard.ts";

/** What Slurm sets for one of these tasks. */
const slurm = (tasks: readonly number[], id: number, step = 1) => ({
  SLURM_ARRAY_TASK_ID: `${id}`,
  SLURM_ARRAY_TASK_MIN: `${tasks[0]}`,
  SLURM_ARRAY_TASK_MAX: `${tasks.at(-1)}`,
  SLURM_ARRAY_TASK_COUNT: `${tasks.length}`,
  SLURM_ARRAY_TASK_STEP: `${step}`,
});

type Variables = Record<string, string>;

function shardIn(env: Variables, count: number | null = null, earlier: Numbering | null = null): string {
  const { index, of } = autoShard(env, count, earlier).shard;
  return `${index}/${of}`;
}

describe("--shard auto", () => {
  it.each<[Variables, number | null, string]>([
    [{ LIGHTCONE_SHARD: "2/8" }, null, "2/8"],
    [{ LIGHTCONE_SHARD: "2", JOB_COMPLETION_INDEX: "" }, 8, "2/8"],
    [{ JOB_COMPLETION_INDEX: "0" }, 8, "1/8"],
    [{ JOB_COMPLETION_INDEX: "7" }, 8, "8/8"],
    [{ JOB_COMPLETION_INDEX: "1", LIGHTCONE_SHARD: "2/8" }, null, "2/8"],
    [slurm([2, 5, 6], 5), 8, "5/8"],
    [slurm([2, 3], 3), 8, "3/8"],
    [slurm([5], 5), 8, "5/8"],
    [{ ...slurm([10, 40, 41], 40), LIGHTCONE_SHARD: "2/3" }, null, "2/3"],
  ])("reads %j with the count %s as %s", (env, count, shard) => expect(shardIn(env, count)).toBe(shard));

  it.each([
    [[0, 1, 2, 3], 1],
    [[1, 2, 3, 4], 1],
    [[101, 102, 103, 104], 1],
    [[5, 8, 11, 14], 3],
  ])("numbers the tasks %j by position, also when some are submitted again", (tasks, step) => {
    for (const count of [null, 4]) {
      const first = tasks.map((id) => shardIn(slurm(tasks, id, step), count));
      expect(first).toEqual(["1/4", "2/4", "3/4", "4/4"]);
      const earlier = autoShard(slurm(tasks, tasks[3]!, step), count, null).array!;
      for (const again of [tasks.slice(2, 3), tasks.slice(1, 3), tasks.toSpliced(2, 1), tasks]) {
        for (const id of again)
          expect(shardIn(slurm(again, id), count, earlier)).toBe(first[tasks.indexOf(id)]);
      }
    }
  });

  it.each<[Variables, number | null, string]>([
    [{}, 8, "found no shard"],
    [{ JOB_COMPLETION_INDEX: "3" }, null, "but not the number of shards: write --shard auto/N"],
    [{ JOB_COMPLETION_INDEX: "8" }, 8, "too large for 8 shards"],
    [{ JOB_COMPLETION_INDEX: "-1" }, 8, "not a whole number"],
    [{ LIGHTCONE_SHARD: "0/8" }, null, "is not a shard"],
    [{ LIGHTCONE_SHARD: "2/8" }, 4, "contradicts --shard auto/4"],
    [{ LIGHTCONE_SHARD: "2/8", JOB_COMPLETION_INDEX: "2" }, null, "JOB_COMPLETION_INDEX=2 means shard 3/8"],
    [{ LIGHTCONE_SHARD: "1/2", ...slurm([1, 2], 2) }, null, "SLURM_ARRAY_TASK_ID=2 means shard 2/2"],
    [slurm([3], 3), null, "cannot be determined from Slurm's task 3"],
    [slurm([1, 4, 9], 1), null, "cannot be determined from Slurm's 3 tasks from 1 to 9"],
    [slurm([0, 1, 2], 1), 8, "are the tasks 1-8, not Slurm's 3 tasks from 0 to 2"],
  ])("refuses %j with the count %s", (env, count, why) => expect(() => shardIn(env, count)).toThrow(why));

  it("refuses a task that the first array did not have", () => {
    expect(() => shardIn(slurm([3], 3), null, { first: 0, step: 2, of: 8 })).toThrow(
      "are the tasks 0-14:2, not",
    );
  });
});
