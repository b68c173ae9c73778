/**
 * Decides what tidying up deletes: the data of earlier clusters, and recordings if requested, the oldest first. The
 * window and `lightcone tidy` show the same list before anything is deleted.
 *
 * The newest cluster and its recordings stay unless the rule says otherwise, because `--resume` starts that one again.
 * Files that cannot be opened as a session stay too, because they may be something else.
 */
import type { ClusterInfo, SessionInfo } from "./state.ts";

export interface TidyRule {
  /** Only data that was begun at least this long ago; 0 for any age. */
  readonly olderThanMs: number;
  /**
   * Deletes only until everything together takes at most this many bytes. Null deletes everything that the other
   * options allow.
   */
  readonly bytesMax: number | null;
  /** True to delete recordings too. */
  readonly recordings: boolean;
  /** True to treat the newest cluster like the others, unless it runs. */
  readonly newest?: boolean;
}

type Thing = ClusterInfo | SessionInfo;

const timeOf = (thing: Thing): number => ("startedAt" in thing ? thing.startedAt : thing.createdAt);

export interface TidyPlan {
  readonly clusters: readonly ClusterInfo[];
  readonly sessions: readonly SessionInfo[];
  /** Size of all of these together. */
  readonly bytes: number;
}

export const bytesOf = (things: readonly { readonly bytes: number }[]): number =>
  things.reduce((sum, { bytes }) => sum + bytes, 0);

/** `clusters` and `sessions` must be complete lists. */
export function planTidying(
  clusters: readonly ClusterInfo[],
  sessions: readonly SessionInfo[],
  { olderThanMs, bytesMax, recordings, newest: takesNewest = false }: TidyRule,
  now: number,
): TidyPlan {
  const [newest] = clusters
    .toSorted((a, b) => b.startedAt - a.startedAt)
    .filter(({ isRunning }) => isRunning || !takesNewest);
  const isFree = ({ id, recording, isUnreadable }: SessionInfo) =>
    recordings && !recording && isUnreadable !== true && newest?.sessions.includes(id) !== true;
  const earlier = clusters.filter((cluster) => cluster !== newest && !cluster.isRunning);
  const chosen: Thing[] = [];
  let left = bytesOf(clusters) + bytesOf(sessions);
  for (const thing of [...earlier, ...sessions.filter(isFree)].sort((a, b) => timeOf(a) - timeOf(b))) {
    if (timeOf(thing) > now - olderThanMs || (bytesMax !== null && left <= bytesMax)) break;
    chosen.push(thing);
    left -= thing.bytes;
  }
  return {
    clusters: chosen.filter((thing) => "startedAt" in thing),
    sessions: chosen.filter((thing) => "createdAt" in thing),
    bytes: bytesOf(chosen),
  };
}
