import { testSeeds } from "./test-seeds.ts";

testSeeds(1_000);
