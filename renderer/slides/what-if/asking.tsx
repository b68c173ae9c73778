/** The menu "What if?" over the stage. */
import type { Handle } from "../../../shared/pictures/slides/types.ts";
import { MenuAt } from "../../base/ui/menu.tsx";
import { useSlides } from "../store.ts";
import { entriesAt, entriesOfSlide } from "./entries.ts";

/** Without a handle, the menu lists what the whole slide offers. */
export function ask(x: number, y: number, handle: Handle | null = null): void {
  useSlides.setState({ asking: { x, y, handle } });
}

/** The menu opens at its button, also for the key. */
export function askAtButton(): void {
  const { left, bottom } = document.querySelector('[data-part="what-if"]')!.getBoundingClientRect();
  ask(left, bottom);
}

export function WhatIfMenu() {
  const state = useSlides();
  if (state.asking === null) return null;
  const { x, y, handle } = state.asking;
  return (
    <MenuAt
      key={`${x} ${y}`}
      x={x}
      y={y}
      label="What if?"
      entries={() => (handle === null ? entriesOfSlide(state) : entriesAt(state, handle))}
      onClose={() => useSlides.setState({ asking: null })}
    />
  );
}
