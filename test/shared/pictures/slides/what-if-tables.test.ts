/** What-ifs of generated lessons. */
import { sweepSeeds } from "../../../sweep.ts";
import { testGenerated } from "../../what-ifs/generated.ts";

testGenerated(sweepSeeds(25, 3));
