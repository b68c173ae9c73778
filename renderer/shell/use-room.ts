/** Whether the window is too small for the lab's layout: a phone, or a page at 200 %. */
import { useSyncExternalStore } from "react";

const small = "(max-width: 899px), (max-height: 559px)";

function subscribe(changed: () => void): () => void {
  const media = window.matchMedia(small);
  media.addEventListener("change", changed);
  return () => media.removeEventListener("change", changed);
}

export const useIsSmall = (): boolean =>
  useSyncExternalStore(subscribe, () => window.matchMedia(small).matches);
