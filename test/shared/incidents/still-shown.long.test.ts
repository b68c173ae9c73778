import { expect, it } from "vitest";
import { pairs } from "./pairs.ts";
import { stillShown } from "./still-shown.ts";

it("nothing of an incident is still shown during any other one", { timeout: 1_800_000 }, async () => {
  for (const [earlier, later] of pairs)
    expect.soft(await stillShown(earlier, later), `${earlier.key}, then ${later.key}`).toEqual([]);
});
