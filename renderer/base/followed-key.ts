/** The key that timeline, cluster, ring and Merkle diff all show. */
import { create } from "zustand";
import { latestKey, recentKeys } from "../../shared/pictures/story/requests.ts";
import { usePointed } from "./pointed.ts";
import { labStore, type LabStore, useLab } from "./store.ts";

/** The key that the person used last, and the session in which they did. */
interface Used {
  readonly key: string | null;
  readonly session: string | null;
}

const useUsed = create<Used>()(() => ({ key: null, session: null }));

/** Follows a key that the person has just used, however many other keys the load writes. */
export function followKey(key: string): void {
  useUsed.setState({ key, session: labStore.getState().session });
  labStore.getState().showPresent();
}

function keyOf({ selection, history, cursor, session }: LabStore, used: Used, pointed: readonly string[]) {
  if (selection?.kind === "key") return selection.key;
  const selected = selection?.kind === "event" ? history.event(selection.id)?.key : undefined;
  if (selected !== undefined) return selected;
  const latest = latestKey(history, cursor);
  if (pointed.length > 0) return latest !== null && pointed.includes(latest) ? latest : pointed[0]!;
  const isAmongMany = used.session === session && cursor === null && recentKeys(history, null) === null;
  return (isAmongMany ? used.key : null) ?? latest;
}

/**
 * The key of the selection, or else of the lesson, or else of the latest request before the cursor. Null before the
 * first request.
 */
export function useFollowedKey(): string | null {
  const used = useUsed();
  const pointed = usePointed(({ keys }) => keys);
  return useLab((state) => keyOf(state, used, pointed));
}
