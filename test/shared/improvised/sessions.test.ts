import { describe, it } from "vitest";
import { sweep } from "../../sweep.ts";
import { improviseByHand } from "./session.ts";
import { storedSession } from "./stored.ts";
import { expectTrueStory, testSeeds } from "./test-seeds.ts";

testSeeds(sweep(24, 1));
describe("by hand", () => testSeeds(sweep(12, 1), improviseByHand));

it.each([
  ["a page with a fault's table is too long", "long-fault-table"],
  ["sixteen nodes on the map have a write in their logs", "sixteen-logs"],
  ["a lossy link keeps a committed write from its node", "lossy-commit"],
  ["a node is paused just after a request has failed", "pause-after-failure"],
  ["more messages wait than have room right behind their sends", "many-waiting"],
])("the lab tells the true story when %s", async (_, name) => expectTrueStory(await storedSession(name)));
