import { describe } from "vitest";
import { sweep } from "../../sweep.ts";
import { improviseByHand } from "./session.ts";
import { testSeeds } from "./test-seeds.ts";

testSeeds(sweep(24, 1));
describe("by hand", () => testSeeds(sweep(12, 1), improviseByHand));
