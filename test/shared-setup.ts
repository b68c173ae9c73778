/**
 * A cluster or lab that the tests of a suite share, in any order.
 *
 * It is started anew only when a test needs that. So put the test that calls `fresh` first and the one that calls
 * `spoil` last: in the order of the file, it then starts once. Not for concurrent tests.
 */
import { afterAll, afterEach, beforeEach } from "vitest";

interface SharedSetup {
  /** For a test that needs it as no other test has left it. */
  fresh(): Promise<void>;
  /** For a test that leaves it unfit for the others. */
  spoil(): void;
}

export function sharedSetup(start: () => Promise<void>, end: () => Promise<void> | undefined): SharedSetup {
  let state: "absent" | "fresh" | "used" | "spoiled" = "absent";

  async function close(): Promise<void> {
    if (state === "absent") return;
    state = "absent";
    await end();
  }

  async function fresh(): Promise<void> {
    if (state === "fresh") return;
    await close();
    // A start that fails may leave processes to end.
    state = "spoiled";
    await start();
    state = "fresh";
  }

  beforeEach(async () => {
    if (state !== "used") await fresh();
  });
  afterEach(() => {
    if (state === "fresh") state = "used";
  });
  afterAll(close);
  return { fresh, spoil: () => void (state = "spoiled") };
}
