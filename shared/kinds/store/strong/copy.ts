/** A copy is what one node has of one Raft group. A recovery compares the copies of all nodes in reach. */
import { isQuorum, isVoter } from "../raft/quorum.ts";
import type { Configuration, MemberId } from "../raft/types.ts";
import { nodeOfMember } from "./charter.ts";
import type { Raft } from "../raft/raft.ts";
import type { Chunk, Machine } from "./machine.ts";
import type { Command, Versioned } from "./operations.ts";

export interface Copy {
  readonly member: MemberId;
  /** The leader that the member hears. */
  readonly leader: MemberId | null;
  /** False after a broken invariant: the member neither votes nor leads. */
  readonly isRunning: boolean;
  readonly mayCampaign: boolean;
  readonly configuration: Configuration;
  readonly lastTerm: number;
  readonly lastIndex: number;
  /** The highest version of a key, as an index. It is beyond the log when only the keys are left, as after a backup. */
  readonly version: number;
  /** What a restore has added to the versions. */
  readonly versionOffset: number;
  /** Strong keys and rows of replicated tables. */
  readonly rows: number;
  /** Writes in the log that are not known to be committed. */
  readonly openWrites: number;
}

/** A node's member of a group. */
interface Member {
  readonly raft: Raft<Command, Chunk>;
  readonly machine: Machine;
  readonly violation: string | null;
}

export function copyOf({ raft, machine: { tables, versionOffset }, violation }: Member): Copy {
  const { log, self } = raft;
  const { configuration, lastTerm, lastIndex, commit } = log;
  // Keys are read only without a log, because no version in a log's state machine is beyond its commit index.
  const keys = lastIndex === 0 ? [...tables.rows("strong", "keys")] : [];
  return {
    member: self,
    leader: raft.leader,
    isRunning: violation === null,
    mayCampaign: isVoter(configuration, self) || isVoter(log.configurationAt(commit), self),
    configuration,
    lastTerm,
    lastIndex,
    version: keys.reduce(
      (highest, { row }) => Math.max(highest, (row as Versioned).version - versionOffset),
      commit,
    ),
    versionOffset,
    rows: tables.count - tables.size("strong", "requests") - tables.size("strong", "facts"),
    openWrites: log.between(commit, lastIndex).filter(({ command }) => command !== undefined).length,
  };
}

/** Positive when the log of `a` is more up to date than that of `b` (Raft §5.4.1). */
const compareLogs = (a: Copy, b: Copy): number => a.lastTerm - b.lastTerm || a.lastIndex - b.lastIndex;

/** True when one of these members hears a leader, or could win an election among them. */
export function canGoOn(copies: readonly Copy[]): boolean {
  const running = copies.filter(({ isRunning }) => isRunning);
  const couldWin = (candidate: Copy): boolean =>
    candidate.mayCampaign &&
    isQuorum(candidate.configuration, (voter) =>
      running.some((copy) => copy.member === voter && compareLogs(candidate, copy) >= 0),
    );
  // Followers remember a leader for a while. If its node has answered, that answer counts.
  const hearsLeader = ({ leader, member }: Copy): boolean =>
    leader === member ||
    (leader !== null && !copies.some((copy) => nodeOfMember(copy.member) === nodeOfMember(leader)));
  return running.some((copy) => hearsLeader(copy) || couldWin(copy));
}

/** The most up-to-date log, unless keys without a log are newer than all of it. Of equal copies, the first. */
export function bestOf(copies: readonly Copy[]): Copy {
  const byLog = copies.reduce((best, next) => (compareLogs(next, best) > 0 ? next : best));
  const byKeys = copies.reduce((best, next) =>
    (next.version - best.version || next.rows - best.rows) > 0 ? next : best,
  );
  return byLog.lastIndex === 0 || byKeys.version > byLog.lastIndex ? byKeys : byLog;
}
