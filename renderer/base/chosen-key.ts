import { useState } from "react";
import { create } from "zustand";
import { labStore, selectedEvent, useLab } from "./store.ts";

/** The key that was selected last. It does not change when a node is selected. Null when no key was selected yet. */
export function useChosenKey(): string | null {
  const now = useLab((state) =>
    state.selection?.kind === "key" ? state.selection.key : (selectedEvent(state)?.key ?? null),
  );
  const [kept, setKept] = useState<string | null>(null);
  if (now !== null && now !== kept) setKept(now);
  return now ?? kept;
}

/** The key of which somebody wants to know why its versions are in conflict. */
export const useAskedWhy = create<{ readonly key: string | null }>()(() => ({ key: null }));

/** Shows the key with the reason for its conflict. */
export function openWhy(key: string): void {
  useAskedWhy.setState({ key });
  openKey(key);
}

/** Selects a key and opens the view with all its replicas. */
export function openKey(key: string): void {
  const { select, openView } = labStore.getState();
  select({ kind: "key", key });
  openView("keys");
}
