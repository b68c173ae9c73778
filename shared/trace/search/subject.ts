/** The subject: what somebody looks at in a session. All views show the same one, and none chooses its own. */
import type { Key, RequestId, TimeMs } from "../../ids.ts";

export interface TimeSpan {
  readonly from: TimeMs;
  readonly to: TimeMs;
}

/** The last moment before an event of this time. */
export const justBefore = (at: TimeMs): TimeMs => at - 0.001;

/** A strong key and an eventual key of the same name are two keys. */
export interface NamedKey {
  readonly key: Key;
  readonly isStrong: boolean;
}

export interface Subject {
  /** Null when it is not about a key, as a fault or an election is. */
  readonly key: Key | null;
  /** A strong key and an eventual key of the same name are two keys. Without a key: whether it is about Raft. */
  readonly isStrong: boolean;
  readonly request: RequestId | null;
  /** The time that is in sight. The cluster is shown as it was at its end. Null means the latest events. */
  readonly span: TimeSpan | null;
  /** When the span shows a kill or a restart: the id of the event with which the node went down. */
  readonly downtime?: number;
}

export const noSubject: Subject = { key: null, isStrong: false, request: null, span: null };
