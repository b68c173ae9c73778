import { type RefObject, useLayoutEffect, useRef, useState } from "react";

export interface Size {
  readonly width: number;
  readonly height: number;
  /** The font size in pixels. Drawings grow with the theme's font. */
  readonly em: number;
}

/** The size of an element; null until it has been laid out. */
export function useSize<Element extends HTMLElement>(): readonly [RefObject<Element | null>, Size | null] {
  const element = useRef<Element>(null);
  const [size, setSize] = useState<Size | null>(null);
  useLayoutEffect(() => {
    const target = element.current!;
    const measure = () => {
      const { clientWidth: width, clientHeight: height } = target;
      const em = Number.parseFloat(getComputedStyle(target).fontSize);
      setSize((before) =>
        before?.width === width && before.height === height && before.em === em
          ? before
          : { width, height, em },
      );
    };
    // The presenter's window has frames of its own, and an observer works in those of the window that made it.
    const sizes = new (target.ownerDocument.defaultView ?? window).ResizeObserver(measure);
    sizes.observe(target);
    const theme = new MutationObserver(measure);
    theme.observe(document.documentElement, { attributes: true, attributeFilter: ["data-theme"] });
    measure();
    return () => {
      sizes.disconnect();
      theme.disconnect();
    };
  }, []);
  return [element, size];
}
