/** What-ifs of generated lessons. */
import { sweepSeeds } from "../../../sweep.ts";
import { testGenerated } from "../../what-ifs/generated.ts";
import { requestLesson } from "../../what-ifs/generated/requests.ts";
import { stagedLesson } from "../../what-ifs/generated/staged.ts";

// In lesson 53, long labels find no room. In 104, a follower applies a value that is too long for its event. In 121, a
// loss makes a write fail just behind the end of the diagram.
testGenerated(requestLesson, [...sweepSeeds(25, 3), 46, 53, 104, 121]);
testGenerated(stagedLesson, sweepSeeds(24, 2));
