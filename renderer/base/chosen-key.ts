import { create } from "zustand";
import { labStore } from "./store.ts";
import { chooseKey, subjectOf } from "./subject.ts";

/** The key of which somebody wants to know why its versions are in conflict. */
export const useAskedWhy = create<{ readonly key: string | null }>()(() => ({ key: null }));

/** Shows the key with the reason for its conflict. */
export function openWhy(key: string): void {
  useAskedWhy.setState({ key });
  openKey(key, false);
  labStore.setState(({ subject }) => ({ subject: subject && { ...subject, isConflict: true } }));
}

/** Selects a key and opens the view with all its replicas. */
export function openKey(key: string, isStrong?: boolean): void {
  const { select, openView, subject: chosen } = labStore.getState();
  const subject = subjectOf(labStore.getState());
  const kind = isStrong ?? (subject.key === key ? subject.isStrong : undefined);
  if (chosen?.key !== key || chosen.isStrong !== kind) chooseKey(key, kind);
  select({ kind: "key", key });
  openView("keys");
}
