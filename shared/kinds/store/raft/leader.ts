/**
 * The work of a leader during one term: replication, commitment, reads, changes of members, and handing over.
 *
 * The object lives exactly as long as the leadership. So no acknowledgement, read or lease of an earlier term can be
 * counted in a later one.
 *
 * A read is linearizable when the leader has committed an entry of its own term, and a quorum has answered a heartbeat
 * that left after the read arrived (read index). With a lease, a heartbeat that left shortly before is enough, because
 * members that answered it do not vote for one election timeout. That assumes monotonic clocks whose rates differ by
 * less than a tenth, and that do not stop while the machine sleeps.
 *
 * Source: Ongaro 2014, "Consensus: Bridging Theory and Practice", §3.6.2, §3.10, §4.3, §6.2 and §6.4.
 */
import type { TimeMs } from "../../../ids.ts";
import type { Matches } from "./decisions.ts";
import { InvariantError } from "./errors.ts";
import type { RaftLog } from "./log.ts";
import { Progress, type Source } from "./progress.ts";
import { isQuorum, isVoter, membersOf, quorumValue, votersOf } from "./quorum.ts";
import { spanOf } from "./spans.ts";
import type { Timers } from "./timers.ts";
import type {
  Configuration,
  Entry,
  MemberId,
  MessageOf,
  RaftEffects,
  RaftSettings,
  ReadConfirmed,
  Refusal,
} from "./types.ts";

const leaseShare = 0.9;
/** Proposals are refused above this, so that slow followers cannot fill the leader's memory. */
const uncommittedBytesMax = 32 * 2 ** 20;
/** A member that is at most this many entries behind the commit index counts as up to date. */
const lagMax = 1_000;

export type FollowerAnswer = MessageOf<
  "APPEND_ACK" | "APPEND_REJECT" | "HEARTBEAT_ACK" | "SNAPSHOT_ACK" | "NOT_READY"
>;

export interface LeaderOptions<Command, Chunk> {
  readonly self: MemberId;
  readonly term: number;
  readonly log: RaftLog<Command>;
  readonly fx: RaftEffects<Command, Chunk>;
  readonly settings: RaftSettings;
  readonly timers: Timers;
}

export class Leader<Command, Chunk> implements Source<Command, Chunk> {
  readonly term: number;
  readonly log: RaftLog<Command>;
  readonly fx: RaftEffects<Command, Chunk>;
  readonly batch: number;
  readonly followers = new Map<MemberId, Progress<Command, Chunk>>();
  round = 0;
  /** When it was elected, or when its timers were restarted. */
  #timedFrom: TimeMs;
  readonly #self: MemberId;
  readonly #settings: RaftSettings;
  readonly #timers: Timers;
  #heartbeatAt: TimeMs;
  /** When a quorum had last answered. The election counts as an answer. */
  #quorumHeardAt: TimeMs;
  #transfers = 0;
  /** Reads in the order of arrival, each with the first round that can confirm it. */
  readonly #reads: { readonly round: number; readonly confirmed: ReadConfirmed }[] = [];
  #handover: { readonly to: MemberId; readonly until: TimeMs } | null = null;
  /** A TIMEOUT_NOW may arrive at any later time, so it ends the lease for the rest of the term. */
  #hasLease: boolean;

  constructor({ self, term, log, fx, settings, timers }: LeaderOptions<Command, Chunk>) {
    this.#self = self;
    this.term = term;
    this.log = log;
    this.fx = fx;
    this.batch = settings.batch;
    this.#settings = settings;
    this.#timers = timers;
    this.#hasLease = settings.lease;
    this.#timedFrom = this.#quorumHeardAt = fx.now;
    this.#heartbeatAt = fx.now + timers.heartbeat;
  }

  get deadline(): TimeMs {
    return Math.min(this.#heartbeatAt, this.#quorumEndsAt);
  }

  /** True when the quorum is lost, or when a committed configuration has taken this member's vote away. */
  get mustStepDown(): boolean {
    return this.fx.now >= this.#quorumEndsAt || this.isRemoved;
  }

  get isRemoved(): boolean {
    return this.log.isConfigurationCommitted && !isVoter(this.log.configuration, this.#self);
  }

  /** True when the members may be changed: the last change is complete, and no other leader's change can return. */
  get isSteady(): boolean {
    const { isConfigurationCommitted, configuration } = this.log;
    const isChanging = !isConfigurationCommitted || configuration.outgoing.length > 0;
    return this.#hasCommittedInTerm && !isChanging && this.#handover === null;
  }

  /** True while followers that have not answered may simply not have had the time. */
  get isNew(): boolean {
    return this.fx.now < this.#timedFrom + this.#timers.patience;
  }

  get hasReads(): boolean {
    return this.#reads.length > 0;
  }

  get matches(): Matches {
    return votersOf(this.log.configuration).map((member) => [
      member,
      member === this.#self ? this.log.lastIndex : this.followers.get(member)!.match,
    ]);
  }

  get successor(): MemberId | undefined {
    return this.successorAmong(this.log.configuration.voters);
  }

  /** Of these members, the voter with the longest log among those that answer. */
  successorAmong(members: readonly MemberId[]): MemberId | undefined {
    return this.log.configuration.voters
      .filter((member) => member !== this.#self && members.includes(member) && this.isUpToDate(member))
      .sort((a, b) => this.followers.get(b)!.match - this.followers.get(a)!.match)[0];
  }

  /** Appends a no-op, because entries of earlier terms are committed only together with one of this term. */
  begin(): void {
    this.#follow(this.log.configuration);
    this.#append([{ term: this.term }]);
  }

  nextTransfer(): number {
    return (this.#transfers += 1);
  }

  /** True when the member answers, and has nearly all of the log. */
  isUpToDate(member: MemberId): boolean {
    if (member === this.#self) return true;
    const follower = this.followers.get(member);
    if (follower === undefined || follower.isDoubted || !this.#isHeard(follower)) return false;
    return follower.match > 0 && follower.match >= this.log.commit - lagMax;
  }

  /**
   * The log must be kept after this index, or a follower would need one snapshot after the other. A silent follower
   * counts too, because installing a snapshot takes time. One that lacks more than `bytesMax` does not.
   */
  neededAfter(bytesMax: number): number {
    const { log } = this;
    let lowest = Infinity;
    for (const { neededAfter: index } of this.followers.values()) {
      if (index === undefined || index < log.base.index) continue;
      if (log.bytesBetween(index, log.commit) <= bytesMax) lowest = Math.min(lowest, index);
    }
    return lowest;
  }

  tick(): void {
    const { now } = this.fx;
    if (this.#handover !== null && now >= this.#handover.until) this.#handover = null;
    if (now < this.#heartbeatAt) return;
    // Counted from the last deadline, so that the time which the work takes does not shift the rhythm.
    const { heartbeat } = this.#timers;
    this.#heartbeatAt += heartbeat * (1 + Math.floor((now - this.#heartbeatAt) / heartbeat));
    this.round += 1;
    for (const follower of this.followers.values()) follower.sendHeartbeat();
    this.#confirmReads();
  }

  propose(commands: readonly Command[]): Refusal | null {
    const { term, log } = this;
    const isFull = log.bytesBetween(log.commit, log.lastIndex) > uncommittedBytesMax;
    // It steps down when its removal is committed, and only a successor with the whole log can take over at once.
    const isOutgoing = !isVoter(log.configuration, this.#self);
    if (this.#handover !== null || isOutgoing || isFull) return { kind: "busy" };
    this.#append(commands.map((command) => ({ term, command })));
    return null;
  }

  read(confirmed: ReadConfirmed): void {
    if (this.#hasLease && this.#hasCommittedInTerm) {
      const renewedAt = this.#quorumOf(Infinity, ({ roundSentAt }) => roundSentAt);
      const isLeased = this.fx.now < renewedAt + leaseShare * this.#settings.electionTimeout;
      if (isLeased) return confirmed(this.log.commit, () => ({ term: this.term }));
    }
    this.#reads.push({ round: this.round + 1, confirmed });
    this.#confirmReads();
  }

  reconfigure(wanted: Omit<Configuration, "outgoing">): Refusal | null {
    if (!this.isSteady) return { kind: "busy" };
    const { voters } = this.log.configuration;
    const isSame =
      voters.length === wanted.voters.length && voters.every((one) => wanted.voters.includes(one));
    const configuration = { ...wanted, outgoing: isSame ? [] : voters };
    if (!isQuorum(configuration, (member) => this.isUpToDate(member))) {
      const needed = membersOf({ ...configuration, learners: [] });
      return { kind: "no-quorum", missing: needed.filter((member) => !this.isUpToDate(member)) };
    }
    this.#configure(configuration);
    return null;
  }

  /** Takes no more proposals, brings `to` up to date and lets it campaign. Gives up after two election timeouts. */
  transfer(to: MemberId): Refusal | null {
    if (to === this.#self || this.#handover?.to === to) return null;
    if (!this.log.configuration.voters.includes(to) || !this.isUpToDate(to))
      return { kind: "no-quorum", missing: [to] };
    this.#handover = { to, until: this.fx.now + this.#timers.quorum };
    this.#handOverIfReady(to);
    return null;
  }

  receive(from: MemberId, message: FollowerAnswer): void {
    const follower = this.followers.get(from);
    if (follower === undefined) return;
    follower.heardAt = this.fx.now;
    follower.isDoubted = false;
    this.#noteQuorum();
    switch (message.kind) {
      case "APPEND_ACK":
        if (message.match > this.log.lastIndex) {
          const why = `${from} has entry ${message.match}, but the leader's log ends at ${this.log.lastIndex}.`;
          throw new InvariantError("leader completeness", why);
        }
        follower.acknowledged(message.match);
        if (message.match > this.log.commit && this.log.termAt(message.match) !== this.term)
          this.#noteOlderEntry(message.match, false);
        this.#commit();
        break;
      case "APPEND_REJECT":
        follower.rejected(message);
        break;
      case "HEARTBEAT_ACK":
        follower.heartbeatAnswered(message);
        this.#confirmReads();
        break;
      case "SNAPSHOT_ACK":
        follower.chunkAnswered(message);
        break;
      case "NOT_READY":
        if (this.#handover?.to === from) this.#handover = null;
        break;
    }
    follower.send();
    if (this.#handover?.to === from) this.#handOverIfReady(from);
  }

  get #hasCommittedInTerm(): boolean {
    return this.log.termAt(this.log.commit) === this.term;
  }

  /** Sends heartbeats with the next tick, and gives a quorum the whole time to answer them. */
  restartTimers(): void {
    this.#timedFrom = this.#heartbeatAt = this.#quorumHeardAt = this.fx.now;
  }

  get #quorumEndsAt(): TimeMs {
    return this.#settings.checkQuorum ? this.#quorumHeardAt + this.#timers.quorum : Infinity;
  }

  #isHeard({ heardAt }: Progress<Command, Chunk>): boolean {
    return this.fx.now < heardAt + this.#timers.quorum;
  }

  #noteQuorum(): void {
    const heardAt = this.#quorumOf(Infinity, (follower) => follower.heardAt);
    this.#quorumHeardAt = Math.max(this.#timedFrom, heardAt);
  }

  #quorumOf(own: number, valueOf: (follower: Progress<Command, Chunk>) => number): number {
    return quorumValue(this.log.configuration, (member) =>
      member === this.#self ? own : valueOf(this.followers.get(member)!),
    );
  }

  #follow(configuration: Configuration): void {
    const members = membersOf(configuration).filter((member) => member !== this.#self);
    for (const member of this.followers.keys()) if (!members.includes(member)) this.followers.delete(member);
    for (const member of members) {
      if (this.followers.has(member)) continue;
      this.followers.set(member, new Progress(member, this, this.log.lastIndex + 1));
    }
  }

  #configure(configuration: Configuration): void {
    this.#follow(configuration);
    this.#append([{ term: this.term, configuration }]);
  }

  #append(entries: readonly Entry<Command>[]): void {
    this.log.append(entries);
    this.#noteQuorum();
    for (const follower of this.followers.values()) follower.send();
    this.#commit();
  }

  #commit(): void {
    const { log, fx } = this;
    const index = this.#quorumOf(log.lastIndex, ({ match }) => match);
    if (index <= log.commit) return;
    // An entry of an earlier term can still be replaced although a majority has it (figure 8 of the paper).
    if (log.termAt(index) !== this.term) return this.#withhold(index);
    const before = log.commit;
    log.commitTo(index);
    fx.decided("committed", () => {
      const entries = log.between(before, index);
      const hasCommands = entries.some(({ command }) => command !== undefined);
      return { entries: spanOf(fx, before + 1, entries), matches: this.matches, hasCommands };
    });
    this.#confirmReads();
    if (log.isConfigurationCommitted && log.configuration.outgoing.length > 0) {
      this.#configure({ ...log.configuration, outgoing: [] });
    } else if (this.isRemoved && this.#settings.elections !== "manual" && this.successor !== undefined)
      this.#handOverIfReady(this.successor);
  }

  #withhold(index: number): void {
    this.fx.rare.reached("an older entry on a majority");
    this.#noteOlderEntry(index, true);
  }

  /** Only an acknowledgement holds this decision, and of two in one step the later one stays. */
  #noteOlderEntry(index: number, isOnMajority: boolean): void {
    const { log, fx, term } = this;
    fx.decided("commit-withheld", () => ({
      entries: spanOf(fx, index, log.between(index - 1, index)),
      term,
      isOnMajority,
    }));
  }

  /** One round for reads is under way at a time. All reads that arrive meanwhile share the next one. */
  #confirmReads(): void {
    const reads = this.#reads;
    if (reads.length === 0 || !this.#hasCommittedInTerm) return;
    const answered = this.#quorumOf(Infinity, ({ round }) => round);
    while (reads.length > 0 && reads[0]!.round <= answered) {
      const { round, confirmed } = reads.shift()!;
      confirmed(this.log.commit, () => ({ term: this.term, answered: this.#answerersOf(round) }));
    }
    if (reads.length === 0 || reads[0]!.round <= this.round) return;
    this.round += 1;
    const { configuration } = this.log;
    for (const [member, follower] of this.followers)
      if (isVoter(configuration, member)) follower.sendHeartbeat();
  }

  #answerersOf(round: number): MemberId[] {
    return votersOf(this.log.configuration).filter(
      (member) => member === this.#self || this.followers.get(member)!.round >= round,
    );
  }

  #handOverIfReady(to: MemberId): void {
    const { lastIndex, lastTerm } = this.log;
    if (this.followers.get(to)?.match !== lastIndex) return;
    this.#hasLease = false;
    this.fx.send(to, { kind: "TIMEOUT_NOW", term: this.term, lastIndex, lastTerm });
  }
}
