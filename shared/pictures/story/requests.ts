/** The clients' requests of a session in the order of time, and the keys that a story follows by them. */
import type { Key, TimeMs } from "../../ids.ts";
import { memoise } from "../../memoise.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import { type History, lowerBound } from "../../trace/history.ts";
import { listOf } from "../../trace/event-list.ts";

const requestsIn = memoise((history: History) =>
  listOf(history, ({ name, type, key }) => name === "request" && type === "local" && key !== undefined),
);

/** The last `count` requests up to a moment, oldest first. Null means the end of the session. */
function lastRequests(history: History, at: TimeMs | null, count: number): readonly RecordedEvent[] {
  const all = requestsIn(history)();
  const end = at === null ? all.length : lowerBound(all, (event) => event.at <= at);
  return all.slice(Math.max(0, end - count), end);
}

/** The number of requests between two moments. */
export function requestsBetween(history: History, from: TimeMs, to: TimeMs): number {
  const all = requestsIn(history)();
  return lowerBound(all, ({ at }) => at < to) - lowerBound(all, ({ at }) => at < from);
}

/** Nobody can follow this many requests within `holdMs`. */
const busyCount = 12;
/** While the cluster is busy, the followed key stays for this long. */
const holdMs = 8_000;
const keysMax = 3;

/**
 * The key of the latest request, or null before the first one. In a busy cluster the key changes only every few
 * seconds, so that its picture can be read.
 */
export function latestKey(history: History, at: TimeMs | null): Key | null {
  const recent = lastRequests(history, at, busyCount);
  const latest = recent.at(-1);
  if (latest === undefined) return null;
  const isBusy = recent.length === busyCount && latest.at - recent[0]!.at < holdMs;
  const isOver = (at ?? history.last) - latest.at > holdMs / 4;
  if (!isBusy || isOver) return latest.key!;
  const [held = requestsIn(history)()[0]!] = lastRequests(history, latest.at - (latest.at % holdMs), 1);
  return held.key!;
}

/** The keys of the latest requests, or null when they are too many for one picture. */
export function recentKeys(history: History, at: TimeMs | null): readonly Key[] | null {
  const keys = new Set(lastRequests(history, at, busyCount).map(({ key }) => key!));
  return keys.size > keysMax ? null : [...keys];
}
