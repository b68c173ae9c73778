/** Gives a function that adds listeners to an element. They are removed when the signal aborts. */
export const listenOn =
  (element: HTMLElement, signal: AbortSignal) =>
  <Name extends keyof HTMLElementEventMap>(
    name: Name,
    listener: (event: HTMLElementEventMap[Name]) => void,
    capture = false,
  ): void =>
    element.addEventListener(name, listener, { signal, capture, passive: false });
