/** The versions of a strong key. Every node applies the same log, so its commit index says which version it has. */
import type { Key, RequestId, TimeMs } from "../../ids.ts";
import { text, texts } from "../detail.ts";
import type { RecordedEvent } from "../event.ts";
import type { History } from "../history.ts";
import { eventsOfKey } from "../subjects.ts";
import { numberIn, type RaftMember } from "./state.ts";

export interface StrongVersion {
  readonly index: number;
  readonly charter: string | null;
  /** Null for a deletion. */
  readonly value: string | null;
  readonly request: RequestId;
  /** Where it was applied first. */
  readonly event: RecordedEvent;
}

/** The versions that the session has seen up to a moment, oldest first. */
export function strongVersions(history: History, key: Key, at: TimeMs | null): StrongVersion[] {
  const versions = new Map<string, StrongVersion>();
  for (const event of eventsOfKey(history, key)) {
    if (at !== null && event.at > at) break;
    if (event.name !== "raft-apply") continue;
    const { keys, values, request, charter: founding } = event.detail ?? {};
    const [index, charter] = [numberIn(event, "index"), text(founding)];
    if (versions.has(`${charter} ${index}`)) continue;
    const value = Array.isArray(values) ? text(values[texts(keys).lastIndexOf(key)]) : null;
    versions.set(`${charter} ${index}`, {
      index,
      charter,
      value,
      request: (text(request) ?? "") as RequestId,
      event,
    });
  }
  return [...versions.values()];
}

/** A version from before a recovery can only be in the member's snapshot. */
export const versionAt = (
  member: RaftMember,
  versions: readonly StrongVersion[],
): StrongVersion | undefined =>
  versions.findLast(
    ({ index, charter }) => index <= (charter === member.charter ? member.commit : member.base),
  );
