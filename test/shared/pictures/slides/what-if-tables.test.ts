/** What-ifs of generated lessons. */
import { sweepSeeds } from "../../../sweep.ts";
import { testGenerated } from "../../what-ifs/generated.ts";
import { requestLesson } from "../../what-ifs/generated/requests.ts";
import { stagedLesson } from "../../what-ifs/generated/staged.ts";

// In lesson 104, a follower applies a value that is too long for its event.
testGenerated(requestLesson, [...sweepSeeds(25, 3), 104]);
testGenerated(stagedLesson, sweepSeeds(24, 2));
