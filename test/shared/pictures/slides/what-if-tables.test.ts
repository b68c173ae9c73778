/** What-ifs of generated lessons. */
import { sweepSeeds } from "../../../sweep.ts";
import { testGenerated } from "../../what-ifs/generated.ts";
import { requestLesson } from "../../what-ifs/generated/requests.ts";
import { stagedLesson } from "../../what-ifs/generated/staged.ts";

// In lesson 58, long labels find no room. In 104, a follower applies a value that is too long for its event.
testGenerated(requestLesson, [...sweepSeeds(25, 3), 58, 104]);
// In lesson 66, two results would be shortened alike.
testGenerated(stagedLesson, [...sweepSeeds(24, 2), 66]);
