import { type RefObject, useLayoutEffect, useRef } from "react";

const pressables = "button, a, input, select, textarea, summary, [tabindex]";

/**
 * Makes a scrolling element reachable by keyboard. If it contains nothing that can take the focus, it takes the focus
 * itself, so that keys can scroll it.
 */
export function useScrollFocus<Part extends HTMLElement>(): RefObject<Part | null> {
  const part = useRef<Part>(null);
  useLayoutEffect(() => {
    const element = part.current;
    if (element === null) return;
    const measure = () => {
      const isScrolled = element.scrollHeight > element.clientHeight + 1;
      if (isScrolled && element.querySelector(pressables) === null) element.tabIndex = 0;
      else element.removeAttribute("tabindex");
    };
    // An observer also reports the first size, after the layout. Measuring here would force one more layout.
    const sizes = new ResizeObserver(measure);
    sizes.observe(element);
    return () => sizes.disconnect();
  });
  return part;
}
