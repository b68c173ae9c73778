/** Work that must be done before the next frame is painted. */
const due = new Set<() => void>();

/** An invisible window has no frames, not even one that was requested before. So a timer runs the work there. */
export function beforeNextFrame(run: () => void): void {
  const once = () => {
    clearTimeout(late);
    if (due.delete(once)) run();
  };
  const late = setTimeout(once, 200);
  due.add(once);
  if (document.visibilityState === "visible") requestAnimationFrame(once);
}

/** A canvas calls this before it paints. Its turn in the frame may come first, and it would be one frame behind. */
export function runDueWork(): void {
  for (const once of Array.from(due)) once();
}
