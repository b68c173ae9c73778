/** Loads a place when it is first opened. An editor is large, and other places and exported pages do not need it. */
import { type ComponentType, lazy, Suspense } from "react";
import { Button } from "./button.tsx";
import { EmptyState } from "./empty-state.tsx";

export function lazyPlace<Props extends object>(
  title: string,
  load: () => Promise<ComponentType<Props>>,
): ComponentType<Props> {
  const NotLoaded = () => (
    <EmptyState
      title={`${title} could not be loaded`}
      action={<Button onClick={() => location.reload()}>Reload</Button>}
    >
      Check that Lightcone can still be reached, and reload the page.
    </EmptyState>
  );
  const Place = lazy(async () => ({ default: await load().catch((): ComponentType<Props> => NotLoaded) }));
  return function LazyPlace(props) {
    return (
      <Suspense
        fallback={
          <div data-idle={false}>
            <EmptyState title={`${title} is loading…`} action={<progress aria-label={title} />} />
          </div>
        }
      >
        <Place {...props} />
      </Suspense>
    );
  };
}
