/** No timer decides anything in these demonstrations, so their files hold in every real run. */
import { it } from "vitest";
import { raftDemonstrations } from "../../shared/lab/hand/raft-demonstrations.ts";
import { expectRealRuns, realInstructor } from "./raft-paper.ts";

it.each(Object.keys(raftDemonstrations))(
  "repeats %s in five real runs of five",
  async (name) => {
    const by = await realInstructor();
    await raftDemonstrations[name]!(by);
    await expectRealRuns(by, 5);
  },
  600_000,
);
