/** No timer decides anything in these demonstrations, so their files hold in every real run. */
import { it } from "vitest";
import { Instructor } from "../../shared/lab/hand/instructor.ts";
import { raftDemonstrations } from "../../shared/lab/hand/raft-demonstrations.ts";
import { realLab } from "./hand-lab.ts";
import { expectRealRuns } from "./raft-paper.ts";

it.each(Object.keys(raftDemonstrations))(
  "repeats %s in five real runs of five",
  async (name) => {
    const by = new Instructor(await realLab({ pace: "real" }));
    await raftDemonstrations[name]!(by);
    await expectRealRuns(by, 5);
  },
  600_000,
);
