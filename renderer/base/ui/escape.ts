/** Radix gives Escape only to the newest layer. That may be a toast or a tooltip, so what has the focus listens itself. */
import type { KeyboardEventHandler } from "react";

const passedOn = new WeakSet<KeyboardEvent>();

/** Marks an Escape that has only closed a tooltip, so that it still closes what is around it. */
export const passEscapeOn = (event: KeyboardEvent): void => void passedOn.add(event);

export const onEscape =
  (close: () => void): KeyboardEventHandler =>
  ({ key, defaultPrevented, nativeEvent }) => {
    if (key === "Escape" && (!defaultPrevented || passedOn.has(nativeEvent))) close();
  };
