/** The keys that cluster and ring show, and their versions on each node. */
import { useMemo } from "react";
import { asKey, type NodeId, type TimeMs } from "../../shared/ids.ts";
import { copiesAt, type KeyCopies } from "../../shared/trace/copies.ts";
import { type History, lowerBound } from "../../shared/trace/history.ts";
import type { SessionModel } from "../../shared/trace/model.ts";
import { type StrongVersion, strongVersions } from "../../shared/trace/raft/versions.ts";
import { eventsOfKey, holdingsOf } from "../../shared/trace/subjects.ts";
import { useFollowedKey } from "../base/followed-key.ts";
import { usePointed } from "../base/pointed.ts";
import { useLab } from "../base/store.ts";
import { useKeyPast } from "../base/use-key-past.ts";
import { useOwnersOf } from "../base/use-owners.ts";

/** The keys that a lesson is about, unless another one is followed. */
export function useShownKeys(): readonly string[] {
  const pointed = usePointed(({ keys }) => keys);
  const followed = useFollowedKey();
  return useMemo(
    () => (followed === null || pointed.includes(followed) ? pointed : [followed]),
    [pointed, followed],
  );
}

interface Versions {
  readonly copies: KeyCopies;
  /** Empty unless the key was written through Raft. */
  readonly strong: readonly StrongVersion[];
}

export interface KeyVersions extends Versions {
  readonly key: string;
  readonly owners: readonly NodeId[];
}

/** The versions of those keys that were written before the cursor. */
export function useCopies(model: SessionModel, keys: readonly string[]): readonly KeyVersions[] {
  const history = useLab((state) => state.history);
  const cursor = useLab((state) => state.cursor);
  const ownersOf = useOwnersOf(model);
  useKeyPast(keys);
  return keys
    .map((key) => ({ key, owners: ownersOf(key), ...versionsAt(history, key, cursor) }))
    .filter(({ copies, strong }) => copies.writes.size + strong.length > 0);
}

const keptMax = 8;
const kept = new WeakMap<History, Map<string, { readonly stamp: string; readonly versions: Versions }>>();

/** Folding a busy key takes long, so it is done again only when other events of it lie before the cursor. */
function versionsAt(history: History, name: string, cursor: TimeMs | null): Versions {
  const key = asKey(name);
  const stamp = [eventsOfKey(history, key), holdingsOf(history)]
    .map((events) => lowerBound(events, ({ at }) => cursor === null || at <= cursor))
    .join();
  const known = kept.get(history) ?? new Map<string, { stamp: string; versions: Versions }>();
  kept.set(history, known);
  const before = known.get(name);
  if (before?.stamp === stamp) return before.versions;
  const copies = copiesAt(history, key, cursor);
  const versions = { copies, strong: copies.writes.size > 0 ? [] : strongVersions(history, key, cursor) };
  if (known.size >= keptMax) known.clear();
  known.set(name, { stamp, versions });
  return versions;
}
