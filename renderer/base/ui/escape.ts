/** Radix gives Escape only to the newest layer. That may be a toast, so what has the focus listens itself. */
import type { KeyboardEventHandler } from "react";

export const onEscape =
  (close: () => void): KeyboardEventHandler =>
  ({ key, defaultPrevented }) => {
    if (key === "Escape" && !defaultPrevented) close();
  };
