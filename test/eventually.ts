/** Waits on a state, never for a time: the limit only ends what would hang, also on a machine that does much else. */
import { setTimeout as wait } from "node:timers/promises";

const [pauseMsMin, pauseMsMax] = [10, 100];

/** Resolves with the first result of `check`. It asks less and less often, because asking takes time from what it waits for. */
export async function eventually<Result>(
  check: () => Result | Promise<Result>,
  limitMs = 60_000,
): Promise<Result> {
  const latest = performance.now() + limitMs;
  for (let pauseMs = pauseMsMin; ; pauseMs = Math.min(1.3 * pauseMs, pauseMsMax)) {
    try {
      return await check();
    } catch (error) {
      if (performance.now() > latest) throw error;
    }
    await wait(pauseMs);
  }
}
