/**
 * How a follower takes entries, commit indexes and snapshots from the leader of its present term.
 *
 * A follower commits only entries that it knows to be the leader's. Its log may go on with entries of an old leader,
 * and those must never be applied.
 */
import { AmnesiaError } from "./errors.ts";
import type { RaftLog } from "./log.ts";
import { spanOf } from "./spans.ts";
import type { MessageOf, RaftEffects, RaftMessage } from "./types.ts";

export type LeaderMessage<Command, Chunk> = MessageOf<
  "APPEND" | "HEARTBEAT" | "COMMIT" | "SNAPSHOT",
  Command,
  Chunk
>;

type Answer = RaftMessage<never, never>;

export class Follower<Command, Chunk> {
  /** True from the news that entries are missing here until the leader has sent some that fit, or a snapshot. */
  isBehind = false;
  readonly #log: RaftLog<Command>;
  readonly #fx: RaftEffects<Command, Chunk>;
  /** The snapshot that is arriving. Chunks of two transfers are never mixed. */
  #arriving = { term: 0, transfer: 0, next: 0 };

  constructor(log: RaftLog<Command>, fx: RaftEffects<Command, Chunk>) {
    this.#log = log;
    this.#fx = fx;
  }

  /** Returns the answer to the leader, if there is one. */
  receive(message: LeaderMessage<Command, Chunk>): Answer | null {
    const answer = this.#answer(message);
    if (message.kind === "HEARTBEAT") this.isBehind = message.commit > this.#log.commit;
    else if (answer !== null) this.isBehind = answer.kind !== "APPEND_ACK";
    return answer;
  }

  #answer(message: LeaderMessage<Command, Chunk>): Answer | null {
    const log = this.#log;
    const { term } = message;
    switch (message.kind) {
      case "APPEND":
        return this.#append(message);
      case "SNAPSHOT":
        return this.#snapshot(message);
      case "COMMIT":
        this.#commit(message, 0);
        return null;
      case "HEARTBEAT":
        if (message.match > log.lastIndex) throw new AmnesiaError(message.match, log.lastIndex);
        this.#commit(message, 0);
        return { kind: "HEARTBEAT_ACK", term, round: message.round, sentAt: message.sentAt };
    }
  }

  /** `checked`: how far this message proves the logs equal. A log that ends in the leader's term is equal all along. */
  #commit({ term, commit }: { readonly term: number; readonly commit: number }, checked: number): void {
    const log = this.#log;
    const before = log.commit;
    log.commitTo(Math.min(commit, log.lastTerm === term ? log.lastIndex : checked));
    this.#noteCommit(before, commit);
  }

  /** `before` was this member's commit index, and `commit` is the leader's. */
  #noteCommit(before: number, commit: number): void {
    const [log, fx] = [this.#log, this.#fx];
    if (log.commit === before) return;
    fx.decided("commit-followed", () => ({
      entries: spanOf(fx, before + 1, log.between(before, log.commit)),
      commit,
    }));
  }

  #append(message: MessageOf<"APPEND", Command>): Answer {
    const [log, fx] = [this.#log, this.#fx];
    const { term, previousIndex, previousTerm, entries } = message;
    if (previousIndex < log.base.index) return { kind: "APPEND_ACK", term, match: log.commit };
    if (log.termAt(previousIndex) !== previousTerm) {
      log.assertAgrees(previousIndex, previousTerm);
      if (entries.length > 0)
        fx.decided("entries-refused", () => ({
          entries: spanOf(fx, previousIndex + 1, entries),
          previousTerm,
          ownTerm: log.termAt(previousIndex) ?? null,
        }));
      const hintIndex = log.lastWithTermAtMost(previousTerm, previousIndex - 1);
      return { kind: "APPEND_REJECT", term, previousIndex, hintIndex, hintTerm: log.termAt(hintIndex) ?? 0 };
    }
    if (entries.length > 0) this.#merge(message);
    const match = previousIndex + entries.length;
    this.#commit(message, match);
    return { kind: "APPEND_ACK", term, match };
  }

  #merge({ previousIndex, entries }: MessageOf<"APPEND", Command>): void {
    const [log, fx] = [this.#log, this.#fx];
    const { known, replaced } = log.merge(previousIndex, entries);
    const first = previousIndex + known + 1;
    if (known === entries.length) {
      fx.decided("entries-known", () => ({ entries: spanOf(fx, previousIndex + 1, entries) }));
    } else if (replaced.length === 0) {
      fx.decided("entries-accepted", () => ({
        entries: spanOf(fx, first, entries.slice(known)),
        previousTerm: log.termAt(first - 1)!,
      }));
    } else {
      fx.decided("entries-overwritten", () => ({
        entries: spanOf(fx, first, entries.slice(known)),
        replaced: spanOf(fx, first, replaced),
      }));
    }
  }

  #snapshot({
    term,
    transfer,
    base,
    number,
    total,
    chunk,
  }: MessageOf<"SNAPSHOT", never, Chunk>): Answer | null {
    const log = this.#log;
    const { commit } = log;
    log.assertAgrees(base.index, base.term);
    // The log already has all of the snapshot. Installing it would drop later entries that may be acknowledged.
    if (log.termAt(base.index) === base.term) log.commitTo(base.index);
    this.#noteCommit(commit, base.index);
    if (base.index <= log.commit) return { kind: "APPEND_ACK", term, match: log.commit };

    if (term > this.#arriving.term || transfer > this.#arriving.transfer)
      this.#arriving = { term, transfer, next: 0 };
    const arriving = this.#arriving;
    if (transfer !== arriving.transfer) return null;
    if (number === arriving.next && this.#fx.saveChunk(number, chunk)) arriving.next += 1;
    if (arriving.next < total) return { kind: "SNAPSHOT_ACK", term, transfer, next: arriving.next };
    log.install(base);
    this.#fx.decided("snapshot-installed", () => ({ index: base.index, commit }));
    this.#fx.rare.reached("a snapshot of a Raft group installed");
    return { kind: "APPEND_ACK", term, match: base.index };
  }
}
