import { sweep } from "../../sweep.ts";
import { testSeeds } from "./test-seeds.ts";

testSeeds(sweep(24, 1));
