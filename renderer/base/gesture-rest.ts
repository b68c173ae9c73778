/** Lets work that can wait stand back while somebody pans or zooms, so that it does not cost frames. */

/** A gesture is over when the view has not moved for this long. */
const restMs = 100;
/** Work goes on slowly even during an endless gesture. */
const waitMsMax = 1_000;

let movedAt = Number.NEGATIVE_INFINITY;

export function noteGesture(): void {
  movedAt = performance.now();
}

export async function gestureRested(): Promise<void> {
  const until = performance.now() + waitMsMax;
  while (performance.now() < Math.min(until, movedAt + restMs))
    await new Promise((resolve) => setTimeout(resolve, restMs / 2));
}
