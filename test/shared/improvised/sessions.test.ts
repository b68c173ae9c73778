import { describe } from "vitest";
import { sweep, sweepOver } from "../../sweep.ts";
import { improvise, improviseByHand } from "./session.ts";
import { testSeeds } from "./test-seeds.ts";

// In session 374, a page with a fault's table is too long. In 549, sixteen nodes on the map have a write in their logs.
// In 118, a lossy link keeps a committed write from its node. In 368, a node is paused just after a request has failed.
// In 149, the words of a request are wider than the picture.
testSeeds(sweep(24, 1), improvise, sweepOver([374, 549, 118, 368, 149], 0));
// In session 22, more messages wait than have room right behind their sends.
describe("by hand", () => testSeeds(sweep(12, 1), improviseByHand, sweepOver([22], 0)));
