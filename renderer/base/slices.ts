import type { Work } from "../../shared/work.ts";

const sliceMs = 12;

/** Runs long work in slices, so that the page goes on drawing. Resolves to null when it was cancelled. */
export async function inSlices<Result>(
  work: Work<Result>,
  signal: AbortSignal,
  onProgress: (share: number) => void,
): Promise<Result | null> {
  for (let end = 0; !signal.aborted;) {
    const step = work.next();
    if (step.done === true) return step.value;
    if (performance.now() < end) continue;
    onProgress(step.value);
    await new Promise((resolve) => setTimeout(resolve));
    end = performance.now() + sliceMs;
  }
  return null;
}
