/** What-ifs of many more generated lessons. */
import { testGenerated } from "./generated.ts";
import { requestLesson } from "./generated/requests.ts";
import { stagedLesson } from "./generated/staged.ts";

const seedsFrom = (first: number): number[] => Array.from({ length: 175 }, (_, index) => first + index);

testGenerated(requestLesson, seedsFrom(26));
testGenerated(stagedLesson, seedsFrom(25));
