/** The style values of the page's theme, for a canvas. */
import { useSyncExternalStore } from "react";
import { readTokens, type TimelineTokens } from "./tokens.ts";

let known: TimelineTokens | null = null;

function subscribe(changed: () => void): () => void {
  const renew = () => {
    known = null;
    changed();
  };
  const check = () => {
    if (JSON.stringify(readTokens(document.documentElement)) !== JSON.stringify(known)) renew();
  };
  const observer = new MutationObserver(check);
  observer.observe(document.documentElement, { attributeFilter: ["data-theme", "style", "class"] });
  // The size of the type depends on the width of the window.
  window.addEventListener("resize", check);
  // Text on a canvas must be painted again when its font has been loaded.
  document.fonts.addEventListener("loadingdone", renew);
  // The style may have changed while nobody listened, as it does when lecture mode ends.
  check();
  return () => {
    observer.disconnect();
    window.removeEventListener("resize", check);
    document.fonts.removeEventListener("loadingdone", renew);
  };
}

/** Returns a new object when the theme changes. */
export function useTokens(): TimelineTokens {
  return useSyncExternalStore(subscribe, () => (known ??= readTokens(document.documentElement)));
}
