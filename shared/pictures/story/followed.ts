/**
 * Chooses the keys that a story follows. Beside one of the user's keys it draws the user's other keys, because a cause
 * may lie in another key than its effect. A key of the load is drawn alone.
 */
import type { Key, TimeMs } from "../../ids.ts";
import { styleOf } from "../../kinds/stories.ts";
import { countUntil, ownRequests } from "../../trace/clients/latest-request.ts";
import { beginsStrong } from "../../trace/clients/requests.ts";
import { type UserKey, userKeys } from "../../trace/diagram/clocks.ts";
import { type EventLog, lowerBound } from "../../trace/event-log.ts";
import type { NamedKey } from "../../trace/search/subject.ts";
import type { Scope } from "./chosen.ts";
import type { FollowedKey } from "./types.ts";

/** A lane has room for the bands of so many keys. Further keys have only marks and arrows. */
export const bandedMax = 4;
/** An outside client may use thousands of keys. "All" of them are the most recent ones, up to this number. */
export const followedMax = 24;
/** So many of the latest requests tell which keys are recent. Other keys go by their first requests. */
const recentRequestsMax = 200;

/** In a list, a key without `isStrong` means both keys of its name. */
export type KeyChoice = "recent" | "all" | readonly { readonly key: Key; readonly isStrong?: boolean }[];

interface KeyWish {
  readonly choice: KeyChoice;
  /** Keys that are drawn with their bands whatever the choice is. The first is the subject's. */
  readonly pinned: readonly NamedKey[];
  /** The end of the story. Null means that of the session. */
  readonly until: TimeMs | null;
  /** The moment at which the keys are recent, if that is before the end. */
  readonly at?: TimeMs | undefined;
}

/** In a kind that has strong keys, a strong key and an eventual key of one name are two keys. */
export const keyIdOf = (eventLog: EventLog, { key, isStrong }: NamedKey): string =>
  `${isStrong && styleOf(eventLog).isOfStrongKey !== undefined} ${key}`;

interface Ranked {
  /** It changes with the events that the log holds. */
  readonly stamp: string;
  readonly keys: readonly UserKey[];
  readonly ranks: ReadonlyMap<string, number>;
}

const rankedLast = new WeakMap<EventLog, Ranked>();

/** Each view asks for the rank of its key whenever it is drawn. */
function rankedIn(eventLog: EventLog): Ranked {
  const stamp = [eventLog.size, eventLog.all[0]?.id, eventLog.keyframes.length].join();
  if (rankedLast.get(eventLog)?.stamp !== stamp) {
    const keys = userKeys(eventLog, null);
    rankedLast.set(eventLog, {
      stamp,
      keys,
      ranks: new Map(keys.map((each, rank) => [keyIdOf(eventLog, each), rank])),
    });
  }
  return rankedLast.get(eventLog)!;
}

export const userKeyCount = (eventLog: EventLog, until: TimeMs | null): number =>
  lowerBound(rankedIn(eventLog).keys, ({ since }) => since <= (until ?? Infinity));

/** The place of a key among the user's keys, in the order of their first requests; -1 for any other key. */
export function rankOf(eventLog: EventLog, named: NamedKey, until: TimeMs | null = null): number {
  const rank = rankedIn(eventLog).ranks.get(keyIdOf(eventLog, named)) ?? Infinity;
  return rank < userKeyCount(eventLog, until) ? rank : -1;
}

/** The colours of a key in the window. They do not depend on which other keys are drawn. */
export const paletteOf = (eventLog: EventLog, named: NamedKey): number =>
  Math.max(0, rankOf(eventLog, named));

/** The user's keys from the most recently used on. A key may come several times. */
function* byRecency(eventLog: EventLog, at: TimeMs): Generator<NamedKey> {
  const requests = ownRequests(eventLog)();
  const end = countUntil(requests, at);
  for (const request of requests.slice(Math.max(0, end - recentRequestsMax), end).toReversed())
    yield { key: request.key!, isStrong: beginsStrong(request) };
  yield* rankedIn(eventLog).keys.slice(0, userKeyCount(eventLog, at)).toReversed();
}

/** From top to bottom, which is the order of their first requests. */
export function followedKeys(eventLog: EventLog, { choice, pinned, until, at }: KeyWish): FollowedKey[] {
  const [subject] = pinned;
  if (subject === undefined) return [];
  const count = userKeyCount(eventLog, until);
  if (count < 2 || rankOf(eventLog, subject, until) === -1)
    return [
      { key: subject.key, isStrong: subject.isStrong, palette: paletteOf(eventLog, subject), hasBands: true },
    ];
  const most = Math.min(count, choice === "recent" ? bandedMax : followedMax);
  const isChosen = ({ key, isStrong }: NamedKey): boolean =>
    typeof choice === "string" || choice.some((each) => each.key === key && each.isStrong !== !isStrong);
  const [found, seen] = [[] as FollowedKey[], new Set<string>()];
  const add = (named: NamedKey): void => {
    if (seen.size === seen.add(keyIdOf(eventLog, named)).size) return;
    const palette = rankOf(eventLog, named, until);
    if (palette !== -1)
      found.push({ key: named.key, isStrong: named.isStrong, palette, hasBands: found.length < bandedMax });
  };
  pinned.forEach(add);
  for (const named of byRecency(eventLog, at ?? until ?? Infinity)) {
    if (found.length >= most) break;
    if (isChosen(named)) add(named);
  }
  return found.sort((a, b) => a.palette - b.palette);
}

/** The scope with these keys beside its own. */
export const withFollowed = (scope: Scope, followed: readonly FollowedKey[]): Scope =>
  followed.length === 0
    ? scope
    : { ...scope, keys: [...new Set([...scope.keys, ...followed.map(({ key }) => key)])], followed };
