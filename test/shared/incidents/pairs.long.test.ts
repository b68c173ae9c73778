import { expect, it } from "vitest";
import { judgePair, pairs } from "./pairs.ts";

it.each(pairs)("nothing of $0.key is blamed in $1.key", async (earlier, later) => {
  expect((await judgePair([earlier, later])).findings).toEqual([]);
});
