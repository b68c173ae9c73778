import { describe } from "vitest";
import { improviseByHand } from "./session.ts";
import { testSeeds } from "./test-seeds.ts";

testSeeds(1_000);
describe("by hand", () => testSeeds(60, improviseByHand));
