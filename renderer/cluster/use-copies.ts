/** The keys that cluster and ring show, and their versions on each node. */
import { useEffect, useMemo, useReducer } from "react";
import { asKey, type NodeId, type TimeMs } from "../../shared/ids.ts";
import { gapsDuring } from "../../shared/trace/gaps.ts";
import { type History, lowerBound } from "../../shared/trace/history.ts";
import { readerOf } from "../../shared/kinds/readers.ts";
import { copiesAt } from "../../shared/trace/key-copies.ts";
import type { SessionModel } from "../../shared/trace/model.ts";
import { eventsOfKey, holdingsOf } from "../../shared/trace/subjects.ts";
import type { KeyCopies } from "../../shared/trace/versions.ts";
import { useSubject } from "../base/subject.ts";
import { usePointed } from "../base/pointed.ts";
import { scheduleInWindow } from "../base/schedule.ts";
import { useLab } from "../base/store.ts";
import { useKeyPast } from "../base/use-key-past.ts";
import { useOwnersOf } from "../base/use-owners.ts";

/** The keys that a lesson is about, unless another one is followed. */
export function useShownKeys(): readonly string[] {
  const pointed = usePointed(({ keys }) => keys);
  const followed = useSubject().key;
  return useMemo(
    () => (followed === null || pointed.includes(followed) ? pointed : [followed]),
    [pointed, followed],
  );
}

export interface ShownKey {
  readonly key: string;
  readonly copies: KeyCopies;
  readonly owners: readonly NodeId[];
  /** True when the key was written through Raft. Its owners are then the members of its group. */
  readonly isStrong: boolean;
}

/** The versions of those keys that were written before the cursor. */
export function useCopies(model: SessionModel, keys: readonly string[]): readonly ShownKey[] {
  const history = useLab((state) => state.history);
  const cursor = useLab((state) => state.cursor);
  const ownersOf = useOwnersOf(model);
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  // In a partition, the first screen shows the two sides. Hints stay out of it, as they do in the story.
  const isPlain =
    useLab(({ detail, view }) => detail === "story" && view === null) && model.partition !== null;
  useKeyPast(keys);
  const found = keys.map((key) => ({ key, ...cachedCopies(history, key, cursor) }));
  const waitMs = Math.max(0, ...found.map((each) => each.waitMs));
  useEffect(() => (waitMs > 0 ? scheduleInWindow(waitMs, redraw) : undefined), [waitMs]);
  return found
    .map(({ key, copies }): ShownKey => {
      const strong =
        copies.writes.size > 0 ? null : readerOf(history).strongCopiesAt(history, model, asKey(key), cursor);
      if (strong !== null)
        return { key, copies: strong, owners: strong.copies.map(({ node }) => node), isStrong: true };
      return {
        key,
        copies: isPlain ? { ...copies, hints: [] } : copies,
        owners: ownersOf(key),
        isStrong: false,
      };
    })
    .filter(({ copies }) => copies.writes.size > 0);
}

interface Kept {
  /** The numbers of events that were folded. */
  readonly stamp: string;
  readonly copies: KeyCopies;
  readonly restsUntil: number;
}

const keptMax = 8;
const kept = new WeakMap<History, Map<string, Kept>>();
/** A fold of more events than this is followed by a rest of {@link restFactor} times as long as it took. */
const manyEvents = 1_000;
const restFactor = 20;

/**
 * Folding a key with thousands of writes takes long. So it is done again only when other events of it lie before the
 * cursor, and never takes more than a twentieth of the time. `waitMs` is how long an outdated answer has to do.
 */
function cachedCopies(
  history: History,
  name: string,
  cursor: TimeMs | null,
): { copies: KeyCopies; waitMs: number } {
  const key = asKey(name);
  const stamp = [eventsOfKey(history, key), holdingsOf(history)]
    .map((events) => lowerBound(events, ({ at }) => cursor === null || at <= cursor))
    .concat(gapsDuring(history, -Infinity, cursor ?? Infinity).map(({ event }) => event))
    .join();
  const known = kept.get(history) ?? new Map<string, Kept>();
  kept.set(history, known);
  const before = known.get(name);
  const start = performance.now();
  if (before?.stamp === stamp) return { copies: before.copies, waitMs: 0 };
  if (before !== undefined && start < before.restsUntil)
    return { copies: before.copies, waitMs: before.restsUntil - start };
  const copies = copiesAt(history, key, cursor);
  const tookMs = performance.now() - start;
  const isLong = eventsOfKey(history, key).length > manyEvents;
  if (known.size >= keptMax) known.clear();
  known.set(name, { stamp, copies, restsUntil: isLong ? start + tookMs * restFactor : 0 });
  return { copies, waitMs: 0 };
}
