/**
 * One member of a Raft group: terms, votes and roles. It is pure like the rest of the core, and does not know what its
 * commands mean. ./leader and ./follower do the work of these roles on ./log.
 *
 * Guarantee: all members apply the same commands in the same order, and a committed command is never lost, as long as
 * each member keeps what it saved. Progress needs a majority of voters that one of them can reach.
 *
 * Plain Raft loses progress on partial networks, so there are two more rules:
 *
 * - Pre-vote: a member raises its term only when a quorum would vote for it, and members that still hear a leader
 *   refuse. Without it, a member that is cut off from the leader deposes that leader again and again.
 * - Check-quorum: a leader without a quorum steps down and falls silent. Without it, its heartbeats keep the few
 *   members that it reaches from electing a leader that could commit.
 *
 * Source: Ongaro and Ousterhout 2014, "In Search of an Understandable Consensus Algorithm", §5; Ongaro 2014,
 * "Consensus: Bridging Theory and Practice", §4.2, §6.2 and §9.6.
 */
import type { TimeMs } from "../../../ids.ts";
import type { CampaignCause, RetreatCause } from "./decisions.ts";
import { InvariantError } from "./errors.ts";
import { Follower } from "./follower.ts";
import { Leader } from "./leader.ts";
import { RaftLog } from "./log.ts";
import { isQuorum, isVoter, votersOf } from "./quorum.ts";
import { Timers } from "./timers.ts";
import type {
  Configuration,
  MemberId,
  MessageOf,
  RaftEffects,
  RaftMessage,
  RaftSettings,
  ReadConfirmed,
  Refusal,
  Role,
  Stored,
  VoteAnswer,
} from "./types.ts";

/** Any method may throw the errors of ./errors. The member must not be used after that. */
export class Raft<Command, Chunk> {
  readonly self: MemberId;
  readonly log: RaftLog<Command>;
  readonly timers: Timers;
  readonly #settings: RaftSettings;
  readonly #fx: RaftEffects<Command, Chunk>;
  readonly #follower: Follower<Command, Chunk>;
  #role: Role = "follower";
  #term: number;
  #vote: MemberId | null;
  #leader: MemberId | null = null;
  #leading: Leader<Command, Chunk> | null = null;
  /** The members that granted the present pre-vote or vote. */
  #granted = new Set<MemberId>();
  #preVoteRound = 0;
  /** The election timer runs from this moment, for `#timerFactor` (1 to 2) election timeouts. */
  #timerStart: TimeMs;
  #timerFactor: number;
  #leaderHeardAt: TimeMs;

  constructor(
    self: MemberId,
    settings: RaftSettings,
    stored: Stored<Command>,
    fx: RaftEffects<Command, Chunk>,
  ) {
    this.self = self;
    this.#settings = settings;
    this.#fx = fx;
    this.#term = stored.term;
    this.#vote = stored.vote;
    this.log = new RaftLog<Command>(stored, fx);
    this.timers = new Timers(settings.electionTimeout);
    this.#follower = new Follower(this.log, fx);
    this.#timerStart = fx.now;
    this.#timerFactor = 1 + fx.random();
    // The member may have renewed a lease just before it restarted.
    this.#leaderHeardAt = settings.lease && stored.term > 0 ? fx.now : -Infinity;
  }

  get role(): Role {
    return this.#role;
  }

  get term(): number {
    return this.#term;
  }

  get vote(): MemberId | null {
    return this.#vote;
  }

  /** The leader of the present term, as long as it is heard. */
  get leader(): MemberId | null {
    return this.#leader;
  }

  /** What this member knows as the leader; null in other roles. */
  get leading(): Pick<
    Leader<Command, Chunk>,
    | "followers"
    | "isSteady"
    | "isUpToDate"
    | "successor"
    | "successorAmong"
    | "isNew"
    | "hasReads"
    | "matches"
  > | null {
    return this.#leading;
  }

  /** True while this member may need a snapshot to go on. */
  get isBehind(): boolean {
    return this.#role === "follower" && this.#follower.isBehind;
  }

  /** The length of the election timer. It is drawn again at each change of role, term, vote or leader. */
  get timeout(): TimeMs {
    return this.#timerFactor * this.timers.patience;
  }

  get hasElectionTimer(): boolean {
    return this.#settings.elections !== "manual";
  }

  /** When `tick` is due. */
  get deadline(): TimeMs {
    if (this.#leading !== null) return this.#leading.deadline;
    if (this.hasElectionTimer) return this.#timerStart + this.timeout;
    // No timer follows up on a new group's election, whose requests may reach members that do not know the group yet.
    const isFirstCampaign = this.#role !== "follower" && this.log.lastTerm === 0 && this.#term <= 1;
    return isFirstCampaign ? this.#timerStart + this.timers.election : Infinity;
  }

  tick(): void {
    const leading = this.#stillLeading();
    if (leading !== null) leading.tick();
    else if (this.#fx.now < this.deadline) return;
    else if (this.hasElectionTimer || this.#role === "pre-candidate") this.campaign("timeout");
    else this.#askAgain();
  }

  /** Sets the timers for links with this round trip. Shorter ones start anew, because they may have run out already. */
  allowFor(roundTrip: TimeMs): void {
    const before = this.timers.election;
    this.timers.allowFor(roundTrip);
    if (this.timers.election >= before) return;
    this.#timerStart = this.#fx.now;
    this.#leading?.restartTimers();
  }

  /** Acts as if the election timer had run out. A leader ignores it, and so does a member that has granted a lease. */
  campaign(cause: CampaignCause = "ordered"): void {
    if (this.#role === "leader" || (this.#settings.lease && this.#hearsLeader)) return;
    this.#timerStart = this.#fx.now;
    this.#leaderHeardAt = -Infinity;
    if (!this.#mayCampaign) return this.#retreat("removed");
    if (!this.#settings.preVote) return this.#askForVotes(cause);
    this.#preVoteRound += 1;
    const was = this.#role;
    this.#become("pre-candidate", this.#term, this.#vote, null);
    this.#noteCampaign(cause, was, this.#term + 1);
    const { lastIndex, lastTerm } = this.log;
    this.#ask({ kind: "PRE_VOTE", term: this.#term, round: this.#preVoteRound, lastIndex, lastTerm });
  }

  /** Appends the commands. Null does not promise a commit: that is known only when they are applied. */
  propose(commands: readonly Command[]): Refusal | null {
    return this.#asLeader((leading) => leading.propose(commands));
  }

  /**
   * Begins a linearizable read. It may be answered by any member that has applied the index that `confirmed` gets.
   * If the leadership ends first, `confirmed` is never called.
   */
  read(confirmed: ReadConfirmed): Refusal | null {
    return this.#asLeader((leading) => {
      leading.read(confirmed);
      return null;
    });
  }

  /** Changes the members, by joint consensus if the voters change. A change that would lose the quorum is refused. */
  reconfigure(wanted: Omit<Configuration, "outgoing">): Refusal | null {
    return this.#asLeader((leading) => leading.reconfigure(wanted));
  }

  transfer(to: MemberId): Refusal | null {
    return this.#asLeader((leading) => leading.transfer(to));
  }

  /**
   * Forgets entries up to `index`, which the state machine must have on its disk. `log.base` says how far it went: a
   * leader keeps up to `catchUpBytesMax` for followers that catch up from a snapshot.
   */
  compact(index: number, catchUpBytesMax: number): void {
    this.log.compact(Math.min(index, this.#leading?.neededAfter(catchUpBytesMax) ?? Infinity));
  }

  /** `member` has said that it does not lead `term` any more. */
  resigned(member: MemberId, term: number): void {
    if (member === this.#leader && term === this.#term) this.#become("follower", term, this.#vote, null);
  }

  receive(from: MemberId, message: RaftMessage<Command, Chunk>): void {
    this.#stillLeading();
    if (message.kind === "PRE_VOTE") return this.#answerPreVote(from, message);
    if (message.kind === "VOTE" && !message.transfer && this.#hearsLeader)
      return this.#noteVote(from, message, this.#refusalForLeader);
    // This includes a rejected pre-vote. Otherwise a longer log and a higher term could block each other for ever.
    if (message.term > this.#term) this.#retreat("later-term", from, { term: message.term, vote: null });
    const isStale = message.term < this.#term;
    switch (message.kind) {
      case "PRE_VOTE_REPLY":
        if (message.granted && this.#role === "pre-candidate" && message.round === this.#preVoteRound)
          this.#count(from);
        break;
      case "VOTE":
        this.#answerVote(from, message);
        break;
      case "VOTE_REPLY":
        if (message.granted && this.#role === "candidate" && !isStale) this.#count(from);
        else if (message.granted && isStale) this.#noteStale("stale-answer", from, message.term);
        break;
      case "APPEND":
      case "HEARTBEAT":
      case "COMMIT":
      case "SNAPSHOT": {
        if (isStale) {
          this.#fx.send(from, { kind: "STALE_TERM", term: this.#term });
          return this.#noteStale("stale-leader", from, message.term);
        }
        this.#follow(from);
        const answer = this.#follower.receive(message);
        if (answer !== null) this.#fx.send(from, answer);
        break;
      }
      case "TIMEOUT_NOW":
        if (isStale) break;
        if (this.log.compareEnd(message) <= 0 && this.#mayCampaign) this.#askForVotes("handover");
        else this.#fx.send(from, { kind: "NOT_READY", term: this.#term });
        break;
      case "STALE_TERM":
        break;
      default:
        if (!isStale) this.#leading?.receive(from, message);
        else if (message.kind === "APPEND_ACK") this.#noteStale("stale-answer", from, message.term);
        this.#stillLeading();
    }
  }

  /** A member whose removal is not committed may have the longest log, so the group may still need it (§4.2.2). */
  get #mayCampaign(): boolean {
    const { log, self } = this;
    return isVoter(log.configuration, self) || isVoter(log.configurationAt(log.commit), self);
  }

  get #hearsLeader(): boolean {
    if (!this.#settings.preVote) return false;
    return this.#role === "leader" || this.#fx.now < this.#leaderHeardAt + this.timers.patience;
  }

  get #refusalForLeader(): VoteAnswer {
    return { granted: false, refusal: this.#role === "leader" ? "leads" : "hears-leader" };
  }

  #asLeader(act: (leading: Leader<Command, Chunk>) => Refusal | null): Refusal | null {
    const leading = this.#stillLeading();
    return leading === null ? { kind: "not-leader", leader: this.#leader } : act(leading);
  }

  /** Checked before all work of a leader, because after a pause, other inputs may come before the overdue tick. */
  #stillLeading(): Leader<Command, Chunk> | null {
    if (this.#leading?.mustStepDown === true)
      this.#retreat(this.#leading.isRemoved ? "removed" : "no-quorum");
    return this.#leading;
  }

  /** Becomes or stays a follower, because of the member `other`. Without a change, it keeps term and vote, and has no leader. */
  #retreat(
    cause: RetreatCause,
    other?: MemberId,
    {
      term = this.#term,
      vote = this.#vote,
      leader = null,
    }: { term?: number; vote?: MemberId | null; leader?: MemberId | null } = {},
  ): void {
    const [was, before] = [this.#role, this.#term];
    this.#become("follower", term, vote, leader);
    if (was === "follower") return;
    this.#fx.decided("retreat", () => ({
      cause,
      was,
      term: before,
      ...(other !== undefined && { other, otherTerm: term }),
    }));
  }

  #become(role: Role, term: number, vote: MemberId | null, leader: MemberId | null): void {
    const isSaved = term === this.#term && vote === this.#vote;
    if (isSaved && role === "follower" && role === this.#role && leader === this.#leader) return;
    if (!isSaved) this.#fx.saveVote(term, vote);
    if (term > this.#term) this.#countFailure();
    // A higher term alone does not restart the timer, or a hopeless candidate could hold back the one that can win.
    if (this.#leading !== null) this.#timerStart = this.#fx.now;
    this.#timerFactor = 1 + this.#fx.random();
    this.#role = role;
    this.#term = term;
    this.#vote = vote;
    this.#leader = leader;
    this.#leading = null;
    this.#fx.changed();
  }

  /** The present term ends. Without pre-vote, that says nothing: a member that is cut off raises its term alone. */
  #countFailure(): void {
    const { log, timers } = this;
    const hasFailed = this.#settings.preVote && log.termAt(log.commit) !== this.#term;
    timers.failedElections = hasFailed ? timers.failedElections + 1 : 0;
  }

  #follow(leader: MemberId): void {
    if (this.#leader !== null && this.#leader !== leader)
      throw new InvariantError(
        "election safety",
        `${this.#leader} and ${leader} both lead term ${this.#term}.`,
      );
    this.#timerStart = this.#leaderHeardAt = this.#fx.now;
    this.#retreat("leader", leader, { leader });
  }

  #askForVotes(cause: CampaignCause): void {
    const [was, transfer] = [this.#role, cause === "handover"];
    this.#timerStart = this.#fx.now;
    this.#become("candidate", this.#term + 1, this.self, null);
    this.#noteCampaign(cause, was, this.#term);
    const { lastIndex, lastTerm } = this.log;
    this.#ask({ kind: "VOTE", term: this.#term, transfer, lastIndex, lastTerm });
  }

  /** Repeats the requests for the votes that are missing, in the same term. */
  #askAgain(): void {
    this.#timerStart = this.#fx.now;
    const { lastIndex, lastTerm, configuration } = this.log;
    for (const voter of configuration.voters)
      if (!this.#granted.has(voter))
        this.#fx.send(voter, { kind: "VOTE", term: this.#term, transfer: false, lastIndex, lastTerm });
    this.#fx.decided("votes-asked-again", () => ({ term: this.#term, granted: this.#grantingVoters }));
  }

  #ask(question: MessageOf<"PRE_VOTE" | "VOTE">): void {
    for (const voter of votersOf(this.log.configuration))
      if (voter !== this.self) this.#fx.send(voter, question);
    this.#granted = new Set();
    this.#count(this.self);
  }

  #count(voter: MemberId): void {
    this.#granted.add(voter);
    if (!isQuorum(this.log.configuration, (member) => this.#granted.has(member))) return;
    if (this.#role === "pre-candidate") return this.#askForVotes("pre-vote");
    const { self, term, log, timers } = this;
    this.#become("leader", term, self, self);
    this.#fx.decided("elected", () => ({ term, granted: this.#grantingVoters }));
    this.#leading = new Leader({ self, term, log, timers, fx: this.#fx, settings: this.#settings });
    this.#leading.begin();
  }

  /** Changes neither term nor vote. */
  #answerPreVote(from: MemberId, message: MessageOf<"PRE_VOTE">): void {
    const lead = this.log.compareEnd(message);
    const answer = this.#decideVote(from, message);
    this.#noteVote(from, message, answer);
    // Of two members that ask at the same moment, one gives way. That prevents most split votes.
    if (answer.granted && this.#role === "pre-candidate" && (lead > 0 || from < this.self))
      this.#retreat("rival", from);
    this.#fx.send(from, { kind: "PRE_VOTE_REPLY", term: this.#term, round: message.round, ...answer });
  }

  /** A learner answers too, because it may have been promoted by an entry that it does not have yet. */
  #answerVote(from: MemberId, message: MessageOf<"VOTE">): void {
    const answer = this.#decideVote(from, message);
    this.#noteVote(from, message, answer);
    if (answer.granted) {
      this.#timerStart = this.#fx.now;
      this.#retreat("rival", from, { vote: from, leader: this.#leader });
    }
    this.#fx.send(from, { kind: "VOTE_REPLY", term: this.#term, ...answer });
  }

  /** A pre-vote is about the next term, so the vote of this term does not stand in its way. */
  #decideVote(from: MemberId, message: MessageOf<"PRE_VOTE" | "VOTE">): VoteAnswer {
    if (message.term < this.#term) return { granted: false, refusal: "newer-term" };
    if (message.kind === "PRE_VOTE" && this.#hearsLeader) return this.#refusalForLeader;
    if (message.kind === "VOTE" && (this.#vote ?? from) !== from)
      return { granted: false, refusal: "has-voted" };
    if (this.log.compareEnd(message) < 0) return { granted: false, refusal: "newer-log" };
    return { granted: true };
  }

  get #grantingVoters(): MemberId[] {
    return votersOf(this.log.configuration).filter((voter) => this.#granted.has(voter));
  }

  #noteVote(candidate: MemberId, asked: MessageOf<"PRE_VOTE" | "VOTE">, { refusal }: VoteAnswer): void {
    this.#fx.decided("vote", () => ({
      candidate,
      isPreVote: asked.kind === "PRE_VOTE",
      ...(refusal !== undefined && { refusal }),
      vote: this.#vote,
      own: { term: this.#term, lastIndex: this.log.lastIndex, lastTerm: this.log.lastTerm },
      asking: { term: asked.term, lastIndex: asked.lastIndex, lastTerm: asked.lastTerm },
    }));
  }

  #noteCampaign(cause: CampaignCause, was: Role, term: number): void {
    this.#fx.decided("campaign", () => ({
      cause,
      was,
      term,
      granted: was === "follower" ? [] : this.#grantingVoters,
    }));
  }

  #noteStale(kind: "stale-leader" | "stale-answer", from: MemberId, term: number): void {
    this.#fx.decided(kind, () => ({ from, term, ownTerm: this.#term }));
  }
}
