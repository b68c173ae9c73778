/** Loads the place Sketch when it is first opened. Its editor is large, and other places and exported pages do not need it. */
import { lazy, Suspense } from "react";
import { Button } from "../base/ui/button.tsx";
import { EmptyState } from "../base/ui/empty-state.tsx";

function NotLoaded() {
  return (
    <EmptyState
      title="Sketch could not be loaded"
      action={<Button onClick={() => location.reload()}>Reload</Button>}
    >
      Check that Lightcone can still be reached, and reload the page.
    </EmptyState>
  );
}

const LazySketch = lazy(async () => {
  try {
    const { SketchPlace } = await import("./place.tsx");
    return { default: SketchPlace };
  } catch {
    return { default: NotLoaded };
  }
});

export function LazySketchPlace() {
  return (
    <Suspense fallback={<div data-idle={false} />}>
      <LazySketch />
    </Suspense>
  );
}
