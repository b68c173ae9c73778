/** A step of a demonstration tells nothing of the later ones. */
import { it } from "vitest";
import { demonstrations } from "../../lab/hand/demonstrations.ts";
import { raftDemonstrations } from "../../lab/hand/raft-demonstrations.ts";
import { expectSameAsStopped, playLecture, playScript } from "./stopped.ts";

it.each([4, 5, 6])(
  "generated demonstration %i shows at each step what it would if it stopped there",
  async (seed) => {
    expectSameAsStopped(await playLecture(seed), `seed ${seed}`);
  },
);

it.each(Object.entries({ ...demonstrations, ...raftDemonstrations }))("so does %s", async (name, script) => {
  expectSameAsStopped(await playScript(script), name);
});
