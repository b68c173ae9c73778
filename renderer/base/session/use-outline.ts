/** The outline of the session that is shown. */
import { useSyncExternalStore } from "react";
import { outlineOf } from "../../../shared/trace/outline/outline.ts";
import type { Outline } from "../../../shared/trace/outline/types.ts";
import { labStore } from "../store.ts";

const everyMs = 250;

export const currentOutline = (): Outline => outlineOf(labStore.getState().history);

function subscribe(changed: () => void): () => void {
  const timer = setInterval(changed, everyMs);
  return () => clearInterval(timer);
}

export const useOutline = (): Outline => useSyncExternalStore(subscribe, currentOutline);
