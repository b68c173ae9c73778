/** What-ifs of generated lessons. */
import { sweepSeeds } from "../../../sweep.ts";
import { testGenerated } from "../../what-ifs/generated.ts";

// In lesson 104, a follower applies a value that is too long for its event.
testGenerated([...sweepSeeds(25, 3), 104]);
