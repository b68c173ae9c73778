/** Many generated demonstrations of the store, Raft and the register, each compared at all its steps. */
import { it } from "vitest";
import { expectSameAsStopped, playLecture } from "./stopped.ts";

const count = 60;

it(
  `shows at each step of ${count} demonstrations what they would if they stopped there`,
  { timeout: 1_800_000 },
  async () => {
    let steps = 0;
    for (let seed = 1; seed <= count; seed++)
      steps += expectSameAsStopped(await playLecture(seed), `seed ${seed}`);
    process.stdout.write(`${steps} steps of ${count} demonstrations are equal.\n`);
  },
);
