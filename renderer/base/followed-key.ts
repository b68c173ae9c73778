/** The key that timeline, cluster, ring and Merkle diff all show. */
import { modelAt } from "../../shared/trace/model.ts";
import { useLab } from "./store.ts";

/** The key of the selection, or else the key of the latest request before the cursor. Null before the first request. */
export function useFollowedKey(): string | null {
  return useLab(({ selection, history, cursor }) => {
    if (selection?.kind === "key") return selection.key;
    const selected = selection?.kind === "event" ? history.event(selection.id)?.key : undefined;
    if (selected !== undefined) return selected;
    let latest: { key: string; at: number } | null = null;
    for (const [key, { at }] of modelAt(history, cursor).keys)
      if (latest === null || at >= latest.at) latest = { key, at };
    return latest?.key ?? null;
  });
}
