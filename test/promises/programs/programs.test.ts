/** Programs that follow the manual get what it promises. */
import { describe, it } from "vitest";
import { isServerMissing } from "../../installed.ts";
import { programs, runProgram, thisCheckout } from "./run.ts";

describe.each(programs)("the program %s", (program) => {
  // Each promise has a time limit of its own, and names itself when that is reached.
  it.skipIf(program === "application-test" && isServerMissing("redis"))(
    "works",
    { timeout: 1_500_000 },
    async ({ expect }) => {
      const { hasPassed, hasTried, output } = await runProgram(program, thisCheckout);
      expect({ hasPassed, hasTried }, output).toEqual({ hasPassed: true, hasTried: true });
    },
  );
});
