/**
 * What a leader knows about one follower, and the stream of entries to it.
 *
 * The stream is in one of three modes. It probes, one message at a time, until it has found where the two logs agree.
 * Then it pipelines: it sends on without waiting, as long as the messages in flight fit into a window. When the
 * follower needs entries that were compacted, it sends a snapshot: one chunk as a probe, and the others through the
 * same window.
 *
 * Nothing is sent again by a timer. A message counts as lost when a later heartbeat is answered first. So a slow link
 * is not flooded, and a dead follower costs only heartbeats.
 *
 * Source: Ongaro 2014, "Consensus: Bridging Theory and Practice", §3.5, §5.1 and §10.2.2; the modes after etcd's raft.
 */
import type { TimeMs } from "../../../ids.ts";
import type { RaftLog } from "./log.ts";
import { spanOf } from "./spans.ts";
import type { LogBase, MemberId, MessageOf, RaftEffects } from "./types.ts";

/** A message holds at most this many bytes of entries, or a single larger entry. */
const messageBytesMax = 2 ** 20;
export const inFlightMessagesMax = 32;
const inFlightBytesMax = 4 * 2 ** 20;

/** The part of a leader that its streams use. */
export interface Source<Command, Chunk> {
  readonly term: number;
  readonly log: RaftLog<Command>;
  readonly fx: RaftEffects<Command, Chunk>;
  readonly batch: number;
  /** The number of the latest round of heartbeats. */
  readonly round: number;
  nextTransfer(): number;
}

interface InFlight {
  readonly lastIndex: number;
  readonly bytes: number;
  /** The latest round of heartbeats when the message left. */
  readonly round: number;
}

interface Sending<Chunk> {
  readonly transfer: number;
  readonly base: LogBase;
  readonly chunks: readonly Chunk[];
  /** The chunk that the follower has asked for. Those in flight begin with it. */
  next: number;
  /** False until a chunk is answered, and again after a loss. */
  isFlowing: boolean;
}

export class Progress<Command, Chunk> {
  /** The follower has acknowledged the log up to here in this term. It never falls. */
  match = 0;
  /** When its latest answer arrived. */
  heardAt: TimeMs = -Infinity;
  /** Set by an owner that has a sign that the member is gone. Its next answer refutes that. */
  isDoubted = false;
  /** The latest round of heartbeats that it answered, and when that round left. */
  round = 0;
  roundSentAt: TimeMs = -Infinity;
  readonly #member: MemberId;
  readonly #source: Source<Command, Chunk>;
  #next: number;
  #isProbing = true;
  #inFlight: InFlight[] = [];
  #snapshot: Sending<Chunk> | null = null;
  /** True from the beginning of a snapshot until the follower has all committed entries. */
  #isCatchingUp = false;
  /** The highest commit index that was sent to it. */
  #sentCommit = 0;
  /** Why the next message goes back in the log: the first entry that was refused, or none after a loss. */
  #setback: { readonly refused?: number } | null = null;

  constructor(member: MemberId, source: Source<Command, Chunk>, next: number) {
    this.#member = member;
    this.#source = source;
    this.#next = next;
  }

  get mode(): "probe" | "pipeline" | "snapshot" {
    return this.#snapshot !== null ? "snapshot" : this.#isProbing ? "probe" : "pipeline";
  }

  /** While it catches up from a snapshot: the index after which it needs the log, or else the next snapshot. */
  get neededAfter(): number | undefined {
    return this.#snapshot?.base.index ?? (this.#isCatchingUp ? this.match : undefined);
  }

  /** Sends as much as the window allows. */
  send(): void {
    const { log } = this.#source;
    while (this.#next <= log.lastIndex && this.#hasRoom) {
      if (this.#next <= log.base.index) this.#sendChunk();
      else this.#sendEntries();
      this.#setback = null;
    }
  }

  sendHeartbeat(): void {
    const { fx, term, round, log } = this.#source;
    const { match } = this;
    fx.send(this.#member, { kind: "HEARTBEAT", term, round, sentAt: fx.now, match, commit: log.commit });
  }

  sendCommit(): void {
    const { fx, term, log } = this.#source;
    if (this.#sentCommit >= log.commit) return;
    this.#sentCommit = log.commit;
    fx.send(this.#member, { kind: "COMMIT", term, commit: log.commit });
  }

  acknowledged(match: number): void {
    if (match <= this.match) return;
    this.match = match;
    if (match < (this.#snapshot?.base.index ?? 0)) return;
    if (match >= this.#source.log.commit) this.#isCatchingUp = false;
    this.#inFlight = this.#isProbing ? [] : this.#inFlight.filter(({ lastIndex }) => lastIndex > match);
    this.#next = this.#isProbing ? match + 1 : Math.max(this.#next, match + 1);
    this.#isProbing = false;
    this.#snapshot = null;
  }

  rejected({ previousIndex, hintIndex, hintTerm }: MessageOf<"APPEND_REJECT">): void {
    const isLate = previousIndex <= this.match || (this.#isProbing && previousIndex !== this.#next - 1);
    if (isLate || this.#snapshot !== null) return this.#source.fx.rare.reached("a late rejection of entries");
    this.#probeAfter(Math.max(this.match, this.#source.log.lastWithTermAtMost(hintTerm, hintIndex)));
    this.#setback = { refused: previousIndex + 1 };
  }

  heartbeatAnswered({ round, sentAt }: MessageOf<"HEARTBEAT_ACK">): void {
    if (round <= this.round) return;
    this.round = round;
    this.roundSentAt = sentAt;
    const isOvertaken = (this.#inFlight[0]?.round ?? Infinity) < round;
    if (!isOvertaken) return;
    this.#probeAfter(this.#isProbing ? this.#next - 1 : this.match);
    this.#setback = {};
  }

  chunkAnswered({ transfer, next }: MessageOf<"SNAPSHOT_ACK">): void {
    const snapshot = this.#snapshot;
    if (snapshot?.transfer !== transfer || snapshot.next === next) return;
    // A follower that has restarted asks for an earlier chunk.
    snapshot.isFlowing = next > snapshot.next;
    this.#inFlight = snapshot.isFlowing ? this.#inFlight.slice(next - snapshot.next) : [];
    snapshot.next = next;
  }

  get #hasRoom(): boolean {
    const { length } = this.#inFlight;
    if (length === 0) return true;
    if (length >= inFlightMessagesMax || !this.#mayPipeline) return false;
    return this.#inFlight.reduce((sum, { bytes }) => sum + bytes, 0) < inFlightBytesMax;
  }

  get #mayPipeline(): boolean {
    const { index } = this.#source.log.base;
    if (this.#snapshot === null) return !this.#isProbing && this.#next > index;
    const { isFlowing, base, next, chunks } = this.#snapshot;
    return isFlowing && base.index >= index && next + this.#inFlight.length < chunks.length;
  }

  #probeAfter(index: number): void {
    if (this.#snapshot !== null) this.#snapshot.isFlowing = false;
    this.#isProbing = true;
    this.#next = index + 1;
    this.#inFlight = [];
  }

  #sendEntries(): void {
    const { fx, term, round, log, batch } = this.#source;
    const previousIndex = this.#next - 1;
    const count = fx.rare.buggify("one entry in a message") ? 1 : batch;
    let lastIndex = Math.min(log.lastIndex, previousIndex + count);
    while (lastIndex > this.#next && log.bytesBetween(previousIndex, lastIndex) > messageBytesMax)
      lastIndex -= 1;
    const entries = log.between(previousIndex, lastIndex);
    const previousTerm = log.termAt(previousIndex)!;
    fx.send(this.#member, { kind: "APPEND", term, previousIndex, previousTerm, entries, commit: log.commit });
    if (this.#setback !== null)
      fx.decided("entries-resent", () => ({
        to: this.#member,
        entries: spanOf(fx, previousIndex + 1, entries),
        ...this.#setback,
      }));
    this.#sentCommit = Math.min(log.commit, lastIndex);
    this.#inFlight.push({ lastIndex, round, bytes: log.bytesBetween(previousIndex, lastIndex) });
    if (!this.#isProbing) this.#next = lastIndex + 1;
  }

  #sendChunk(): void {
    const { fx, term, round, log } = this.#source;
    if (this.#snapshot === null || this.#snapshot.base.index < log.base.index) {
      const transfer = this.#source.nextTransfer();
      const chunks = fx.takeSnapshot();
      this.#snapshot = { transfer, base: log.baseAt(log.commit), chunks, next: 0, isFlowing: false };
      this.#isCatchingUp = true;
    }
    const { transfer, base, chunks, next } = this.#snapshot;
    const number = next + this.#inFlight.length;
    const chunk = chunks[number]!;
    fx.send(this.#member, { kind: "SNAPSHOT", term, transfer, base, number, total: chunks.length, chunk });
    this.#isProbing = true;
    this.#inFlight.push({ lastIndex: base.index, round, bytes: fx.sizeOf(chunk) });
  }
}
