/**
 * The strong store of one node: its member, the charter, and one ./group for each key range.
 *
 * It costs nothing until it is needed: a cluster without strong settings bootstraps its groups at the first strong
 * request (./bootstrap). From then on, every node is a member of every group, and the leaders keep it so (./placement).
 *
 * When a majority of disks is lost for good, Raft cannot go on, and nothing here decides otherwise. An operator can
 * `recover` (./recovery), which makes the next charter.
 */
import type { CampaignCause } from "../raft/decisions.ts";
import { AmnesiaError, InvariantError } from "../raft/errors.ts";
import { membersOf, noMembers } from "../raft/quorum.ts";
import type { MemberId } from "../raft/types.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { StrongSettings } from "../replication/strong-settings.ts";
import type { Module } from "../../../node/tables/module.ts";
import { plainName } from "../tables/modules/strong.ts";
import { Tables } from "../../../node/tables/tables.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import {
  type Charter,
  groupOfKey,
  leadsBack,
  memberName,
  nodeOfMember,
  originOf,
  preferenceOf,
  succeeds,
} from "./charter.ts";
import { copyOf } from "./copy.ts";
import { GroupBootstrap } from "./bootstrap.ts";
import { emptyBase, firstRows } from "./group-disk.ts";
import { Group } from "./group.ts";
import { Leaderless } from "./leaderless.ts";
import { RestartCounter } from "./restart-counter.ts";
import { groupKeyOf } from "./machine.ts";
import { changeOfModules } from "./module-change.ts";
import {
  failure,
  isAdminCommand,
  isRead,
  keysOf,
  operationSizeMax,
  type Outcome,
  sizeOf,
} from "./operations.ts";
import { isVoteMoving, nextConfiguration } from "./placement.ts";
import { Recovery } from "./recovery.ts";
import { deletionOf, isOfMember, raftRow } from "./rows.ts";
import type { Hello, RecoveryRequest, StrongEffects, StrongMessage, StrongRequest, Ticket } from "./types.ts";

export interface StoreOptions {
  readonly settings: StrongSettings;
  readonly isEager: boolean;
  readonly nodesMin: number;
  readonly requestTimeout: TimeMs;
  readonly modules: readonly Module[];
  readonly fx: StrongEffects;
}

/** How often a leader compares its members with the ring, at real speed. */
const placementInterval: TimeMs = 200;
/** The leaders of rival groups keep introducing themselves. After this long without that, the rival is gone. */
const rivalLifetime: TimeMs = 5_000;
/** On slow links, a request gets time for an election, and then for its own way. */
const roundTripsOfRequest = 5;
/** Added until this node has the log: the groups are founded, the leader admits the node, and sends it a snapshot. */
const roundTripsOfJoining = 5;

export class StrongStore {
  groups: readonly Group[] = [];
  charter: Charter | null = null;
  readonly #options: StoreOptions;
  readonly #fx: StrongEffects;
  readonly #bootstrap: GroupBootstrap;
  readonly #restartCounter = new RestartCounter();
  readonly #leaderless = new Leaderless();
  #member: MemberId | null = null;
  /** Rows of state machines that belong to no group yet. Only damage can leave rows without a charter. */
  #looseRows: readonly Mutation[] = [];
  /** Requests that wait for the charter. */
  #early: Ticket[] = [];
  readonly #introduced = new Map<NodeId, MemberId>();
  #recoveries: readonly Recovery[] = [];
  #rival: { readonly node: NodeId; readonly until: TimeMs } | null = null;
  #placeAt: TimeMs = 0;
  #roundTrip: TimeMs = 0;
  #tickets = 0;
  #isLeaving = false;
  /** A node among these that is not on the ring has left. Any other may only be too new for this ring. */
  readonly #seenOnRing = new Set<NodeId>();

  constructor(options: StoreOptions) {
    this.#options = options;
    this.#fx = options.fx;
    this.#bootstrap = new GroupBootstrap({ ...options, ask: (node, asks) => this.#hello(node, { asks }) });
  }

  get deadline(): TimeMs {
    if (this.charter === null) return Math.min(this.#bootstrap.deadline, this.#early[0]?.until ?? Infinity);
    let deadline = Infinity;
    for (const recovery of this.#recoveries) deadline = Math.min(deadline, recovery.deadline);
    for (const group of this.groups) {
      deadline = Math.min(deadline, group.deadline, group.raft.role === "leader" ? this.#placeAt : Infinity);
    }
    return deadline;
  }

  /** One sentence for each thing that the Raft groups of this node wait for. */
  get waitsFor(): readonly string[] {
    const { rival } = this;
    if (rival !== null) return [this.#describeRival(rival)];
    if (this.charter !== null) return this.#leaderless.sentences(this.groups, this.#introduced, this.#fx.now);
    return this.#bootstrap.isOverdue ? [this.#notBootstrapped] : [];
  }

  get looseRows(): readonly Mutation[] {
    return this.#looseRows;
  }

  /** A node whose groups were bootstrapped apart from this node's; null when none is known. */
  get rival(): NodeId | null {
    return this.#rival !== null && this.#fx.now < this.#rival.until ? this.#rival.node : null;
  }

  /**
   * True when no client waits, and no leadership could still be handed over. If another node has just left, the group
   * may also need this one to replace it. Otherwise nodes that are removed in a row would take the majority along.
   */
  get mayStop(): boolean {
    const nodes = [...new Set([this.#fx.node, ...this.#fx.ring.nodes])];
    return (
      this.#early.length === 0 &&
      this.#recoveries.length === 0 &&
      !this.groups.some(({ raft }) => isVoteMoving(raft.log.configuration, nodes)) &&
      this.groups.every(
        ({ requests, raft }) =>
          requests.isIdle && (!raft.hasElectionTimer || raft.leading?.successor === undefined),
      )
    );
  }

  /** Called in the first step of a life, with the saved rows of ./rows. */
  begin(saved: readonly Mutation[]): void {
    const found = new Tables();
    found.applyAll({ mutations: saved.filter(({ module }) => module === "raft") });
    this.#looseRows = saved
      .filter(({ module }) => module !== "raft")
      .map((row) => ({ ...row, module: plainName(row.module) }));
    this.#member = (found.row("raft", "state", "member") as MemberId | undefined) ?? null;
    const charter = found.row("raft", "state", "charter") as unknown as Charter | undefined;
    // Version 0.1.0 empties the kept groups too when it adopts a charter, so its member has forgotten their votes.
    const keepsGroups = charter?.groups.some(({ keptFrom }) => keptFrom !== undefined) === true;
    if (keepsGroups && found.row("raft", "state", "kept-under") !== charter.id) this.#member = null;
    if (this.#member === null) this.#fx.save(saved.filter(isOfMember).map(deletionOf));
    else {
      this.#restartCounter.restarts = Number(found.row("raft", "state", "restarts") ?? 0) + 1;
      this.#fx.save([raftRow("state", "restarts", this.#restartCounter.restarts)]);
    }
    const change = changeOfModules(found, this.#options.modules);
    if (change !== null) this.#fx.save([change]);
    if (charter === undefined) return;
    if (this.#member === null)
      this.#startOver(charter, "Its data was recovered from damage or from a backup.");
    else {
      this.#open(charter, found);
      if (change !== null) this.groups[0]!.dropAppliedEntries();
      for (const node of this.#fx.ring.nodes) this.#hello(node, { asks: "" });
    }
  }

  /** The member as which `node` last introduced itself. */
  introducedAs(node: NodeId): MemberId | undefined {
    return this.#introduced.get(node);
  }

  /** The group of a key; undefined before the bootstrap. */
  groupOf(key: string): Group | undefined {
    return this.charter === null ? undefined : this.groups[groupOfKey(this.charter, key)];
  }

  submit(request: StrongRequest): void {
    if (this.#isLeaving) return request.done(this.#leaving);
    if (sizeOf(request.operation) > operationSizeMax) {
      const message = `A strong request holds at most ${operationSizeMax} characters. Nothing was written: divide it.`;
      return request.done(failure("request_too_large", message));
    }
    this.#tickets += 1;
    this.#route({ number: this.#tickets, until: this.#timeLimit, ...request });
  }

  tick(): void {
    const { now } = this.#fx;
    if (this.charter === null) return this.#tickBootstrap();
    if (this.#recoveries.length > 0) {
      for (const recovery of this.#recoveries) recovery.tick();
      this.#recoveries = this.#recoveries.filter(({ deadline }) => deadline !== Infinity);
    }
    const isPlacing = now >= this.#placeAt;
    if (isPlacing) this.#placeAt = now + placementInterval + this.#roundTrip;
    if (isPlacing) this.#leaderless.check(this.groups, now);
    if (isPlacing) for (const node of this.#fx.ring.nodes) this.#seenOnRing.add(node);
    for (const group of this.groups) {
      this.#run(group, () => {
        group.tick();
        if (isPlacing) this.#place(group);
      });
    }
  }

  receive(from: NodeId, message: StrongMessage): void {
    if (message.kind === "RAFT_HELLO") return this.#receiveHello(from, message);
    if (message.charter !== originOf(this.charter, message.group) || message.to !== this.#member)
      return this.#hello(from, { asks: "" });
    const group = this.groups[message.group]!;
    this.#run(group, () => group.receive(message.from, message));
  }

  /** Links take this long for a message and its answer from now on; 0 at real speed. */
  allowFor(roundTrip: TimeMs): void {
    if (roundTrip === this.#roundTrip) return;
    this.#roundTrip = roundTrip;
    this.#placeAt = this.#fx.now;
    // A request that began at real speed may have to finish on slow links.
    const until = this.#timeLimit;
    for (const ticket of this.#early) ticket.until = Math.max(ticket.until, until);
    if (this.#early.length > 0) this.#bootstrap.want(until);
    for (const group of this.groups) {
      group.allowFor(roundTrip);
      group.requests.extend(until);
    }
  }

  /** Shortens the election timeout of the groups that this node has now. */
  limitElectionTimeout(timeout: TimeMs): void {
    for (const group of this.groups) {
      group.raft.timers.limit(timeout);
      group.allowFor(this.#roundTrip);
      group.requests.retryBy(this.#fx.now + timeout);
    }
  }

  /** Takes no more requests, and hands over each leadership, so that a planned stop needs no election timeout. */
  leave(): void {
    this.#isLeaving = true;
    for (const group of this.groups) group.stopLingering();
    // The answers show which voters have lost their disks (./needed-votes).
    if (this.charter !== null) for (const node of this.#fx.ring.nodes) this.#hello(node, { asks: "" });
    this.#placeAt = this.#fx.now;
  }

  /** Lets the election timer of a group run out now. */
  campaign(number: number, cause: CampaignCause = "ordered"): Outcome {
    const group = this.groups[number];
    if (group === undefined) return this.#noSuchGroup(number);
    this.#run(group, () => group.raft.campaign(cause));
    return { ok: true, result: null, changed: 0, index: group.raft.log.commit };
  }

  recover(request: RecoveryRequest): void {
    if (this.#isLeaving) return request.done(this.#leaving);
    if (this.charter === null) return request.done(this.#noSuchGroup(0));
    const recovery = new Recovery(this.charter, {
      ...request,
      fx: this.#fx,
      patience: this.#timeLimit - this.#fx.now,
      own: () => ({ ...this.#introduction, copies: this.groups.map(copyOf) }),
      ask: (node, asks) => this.#hello(node, { asks, wantsCopies: true }),
      found: (next) => this.#announce({ id: this.#uniqueName(), ...next }),
    });
    this.#recoveries = [...this.#recoveries, recovery];
  }

  get #leaving(): Outcome {
    return failure("leaving", `${this.#fx.node} is leaving: ask another node.`);
  }

  get #hasData(): boolean {
    return this.groups.some(({ raft, machine }) => raft.log.lastIndex > 0 || machine.tables.count > 0);
  }

  get #timeLimit(): TimeMs {
    const isJoining = this.charter === null || this.groups.some(({ raft }) => raft.log.commit === 0);
    const roundTrips = roundTripsOfRequest + (isJoining ? roundTripsOfJoining : 0);
    return this.#fx.now + Math.max(this.#options.requestTimeout, roundTrips * this.#roundTrip);
  }

  #route(ticket: Ticket): void {
    const { charter, rival } = this;
    const { operation, done } = ticket;
    if (charter === null) {
      this.#early.push(ticket);
      return this.#bootstrap.want(ticket.until);
    }
    if (rival !== null) return done(failure("unavailable", this.#describeRival(rival)));
    const [first = "", ...others] = keysOf(operation);
    const number = isAdminCommand(operation) ? operation.group : groupOfKey(charter, first);
    const apart = others.find((key) => groupOfKey(charter, key) !== number);
    if (apart !== undefined) {
      const message = `The keys "${first}" and "${apart}" belong to different Raft groups. Nothing was written: a transaction must stay within one group.`;
      return done(failure("several_groups", message));
    }
    if (number < this.groups.length) this.groups[number]!.submit(ticket);
    else done(this.#noSuchGroup(number));
  }

  #describeRival(rival: NodeId): string {
    return `${this.#fx.node} and ${rival} belong to Raft groups that were formed separately. Choose the side whose strong keys stay, and send POST /api/v1/raft/recover to one of its nodes.`;
  }

  #noSuchGroup(number: number): Outcome {
    const { length } = this.groups;
    const known =
      length === 0 ? "The first strong request forms the groups." : `The last one is ${length - 1}.`;
    return failure("no_such_group", `There is no Raft group ${number}. ${known}`);
  }

  get #notBootstrapped(): string {
    return `The Raft groups are not formed yet. ${this.#bootstrap.obstacle}`;
  }

  #tickBootstrap(): void {
    const { now } = this.#fx;
    while ((this.#early[0]?.until ?? Infinity) <= now) {
      const message = `${this.#notBootstrapped} The request had no effect.`;
      const { done, operation } = this.#early.shift()!;
      done(failure("quorum_not_met", message));
      this.#fx.decided("request-failed", () => ({
        cause: "not-founded" as const,
        isRead: isRead(operation),
        leader: null,
      }));
    }
    if (now < this.#bootstrap.deadline) return;
    const groups = this.#bootstrap.tick(this.#self(), this.#roundTrip);
    // Rows without a charter are on this node only, so the others must begin with a snapshot of them.
    const alone = this.#looseRows.length > 0 && { voters: [this.#self()] };
    if (groups !== null)
      this.#announce({
        id: this.#uniqueName(),
        generation: 1,
        groups: groups.map((group) => ({ ...group, ...alone })),
      });
  }

  #announce(charter: Charter): void {
    for (const node of this.#fx.ring.nodes) this.#hello(node, { charter });
    this.#advanceTo(charter);
  }

  get #introduction(): Hello {
    return {
      kind: "RAFT_HELLO",
      member: this.#self(),
      charter: this.charter,
      hasData: this.#hasData,
      nodes: this.#fx.ring.nodes,
      rumours: [],
      ...(this.charter === null && this.#bootstrap.helloFields),
    };
  }

  #hello(to: NodeId, more: Partial<Hello>): void {
    this.#fx.send(to, {
      ...this.#introduction,
      ...this.#restartCounter.helloFields(this.#self(), to),
      ...more,
    });
  }

  #receiveHello(from: NodeId, hello: Hello): void {
    const { charter, asks } = hello;
    this.#restartCounter.receiveHello(from, hello);
    if (this.charter !== null && this.#restartCounter.provesOldDisk(hello, this.#member))
      this.#startOver(this.charter, "It was started on an old copy of its disk.");
    if (charter !== null && this.#givesWayTo(charter)) this.#advanceTo(charter);
    const own = this.charter;
    const isApart =
      charter !== null && charter.id !== own!.id && own!.replaces?.includes(charter.id) !== true;
    // Version 0.1.0 did not record what it replaced. The sender is a rival only if it has seen this charter and stays.
    const mayFollow = isApart && charter.generation < own!.generation && hello.answers === undefined;
    if (asks !== undefined) {
      const copies = hello.wantsCopies && { copies: this.groups.map(copyOf) };
      this.#hello(from, { answers: asks, ...copies, ...(mayFollow && { asks: "" }) });
    }
    for (const recovery of this.#recoveries) recovery.receiveHello(from, hello);
    if (mayFollow) return;
    if (isApart) {
      if (this.rival === null) this.#fx.note("raft-rival", () => ({ node: from }));
      this.#rival = { node: from, until: this.#fx.now + rivalLifetime };
      return;
    }
    if (this.#introduced.get(from) !== hello.member) this.#placeAt = this.#fx.now;
    this.#introduced.set(from, hello.member);
    for (const { raft } of this.groups)
      for (const [member, follower] of raft.leading?.followers ?? [])
        if (nodeOfMember(member) === from && member !== hello.member) follower.isDoubted = true;
    if (this.charter === null) this.#bootstrap.receiveHello(from, hello, this.#timeLimit);
  }

  #givesWayTo(next: Charter): boolean {
    if (this.charter === null) return true;
    const members = this.groups.flatMap(({ raft }) => membersOf(raft.log.configuration));
    return succeeds(next, this.charter, this.#hasData ? members : null);
  }

  /** Takes the first charter, or that of a recovery. */
  #advanceTo(next: Charter): void {
    const own = this.charter;
    if (own === null) return this.#adopt(next);
    if (leadsBack(next, own)) this.#member = null;
    const kept = this.groups.filter(
      ({ number, raft }) => raft.self === this.#self() && originOf(own, number) === originOf(next, number),
    );
    const replaced = this.groups.filter((group) => !kept.includes(group));
    this.#fx.note("raft-recovery", () => ({
      generation: next.generation,
      groups: replaced.map(({ number }) => number),
      sources: next.groups.flatMap(({ voters }, group) =>
        voters.map((member) => [group, nodeOfMember(member)] as const),
      ),
    }));
    for (const group of replaced)
      if (next.groups[group.number]?.voters.includes(this.#self()) === true) group.applyUncommitted();
    this.#adopt(next, kept);
  }

  /** Begins with an empty log in every group of the charter but the kept ones. */
  #adopt(charter: Charter, kept: readonly Group[] = []): void {
    const earlier = this.groups;
    const ended = earlier.filter((group) => !kept.includes(group));
    const waiting = [...this.#early.splice(0), ...ended.flatMap((group) => group.close())];
    this.#looseRows = [...this.#looseRows, ...ended.flatMap(({ machine }) => [...machine.rows()])];
    this.#rival = null;
    const mutations = charter.groups.flatMap(({ voters, index }, group) => {
      if (kept.some(({ number }) => number === group)) return [];
      const isFirstVoter =
        voters.includes(this.#self()) && (voters.length === 1 || this.#looseRows.length === 0);
      const base = isFirstVoter ? { index, term: 0, configuration: { ...noMembers, voters } } : emptyBase;
      return firstRows(group, base, earlier[group]?.machine.age ?? 0);
    });
    if (charter.replaces !== undefined) mutations.push(raftRow("state", "kept-under", charter.id));
    this.#fx.save([raftRow("state", "charter", charter), ...mutations]);
    const found = new Tables();
    found.applyAll({ mutations });
    this.#open(charter, found, kept);
    // The first voters take turns, so that the leaders are spread over the nodes.
    for (const [group, { voters }] of charter.groups.entries())
      if (voters[group % voters.length] === this.#member) this.campaign(group, "founded");
    for (const ticket of waiting.sort((a, b) => a.number - b.number)) this.#route(ticket);
  }

  #open(charter: Charter, found: Tables, kept: readonly Group[] = []): void {
    const { id, generation } = charter;
    const splits = charter.groups.slice(1).map(({ from }) => from);
    this.#fx.note("raft-charter", () => ({ charter: id, generation, splits }));
    const rows = Map.groupBy(this.#looseRows, (row) => groupOfKey(charter, groupKeyOf(row)));
    this.#looseRows = [];
    this.charter = charter;
    this.groups = charter.groups.map((_, number) => {
      const options = {
        ...this.#options,
        number,
        charter: originOf(charter, number)!,
        member: this.#self(),
        introduced: this.#introduced,
      };
      return (
        kept.find((group) => group.number === number) ?? new Group(options, found, rows.get(number) ?? [])
      );
    });
    for (const group of this.groups) group.allowFor(this.#roundTrip);
  }

  #startOver(charter: Charter, why: string): void {
    this.#member = null;
    const member = this.#self();
    this.#fx.note("raft-amnesia", () => ({ member, why }));
    this.#adopt(charter);
  }

  /** A broken group stops alone, so that the node's other groups and its eventual keys go on. */
  #run(group: Group, work: () => void): void {
    if (group.violation !== null) return;
    try {
      work();
    } catch (error) {
      if (error instanceof AmnesiaError) return this.#startOver(this.charter!, error.message);
      if (!(error instanceof InvariantError)) throw error;
      const { invariant, message: why } = error;
      group.violation = `${invariant} is broken. ${why}`;
      this.#fx.note("raft-violation", () => ({ group: group.number, invariant, why }));
      for (const ticket of group.requests.takeAll()) group.submit(ticket);
    }
  }

  #place({ raft, number }: Group): void {
    const { leading, log } = raft;
    // The member from whose copy a recovered group starts may have missed the news.
    if (raft.leader === null && log.lastIndex === 0 && this.charter!.replaces !== undefined)
      for (const first of this.charter!.groups[number]!.voters) this.#hello(nodeOfMember(first), {});
    if (leading === null || !leading.isSteady) return;
    const nodes = preferenceOf(this.#fx.ring, number);
    const hasLeft = (node: NodeId) =>
      node !== this.#fx.node && this.#seenOnRing.has(node) && !nodes.includes(node);
    const placed = new Set(membersOf(log.configuration).map(nodeOfMember));
    for (const node of nodes) if (!placed.has(node)) this.#hello(node, { asks: "" });
    const { zones } = this.#fx.ring;
    const next = nextConfiguration(log.configuration, {
      nodes,
      introduced: this.#introduced,
      votersMax: this.#options.settings.voters,
      isUpToDate: (member) => leading.isUpToDate(member) && !hasLeft(nodeOfMember(member)),
      spread: zones && { zones, isReachable: (node) => this.#fx.isReachable(node) },
    });
    if (next !== null) {
      // A voter that leaves stays a learner for one more round. Otherwise it would never hear that its vote has moved.
      const relieved = log.configuration.voters.filter(
        (member) => !next.voters.includes(member) && leading.isUpToDate(member),
      );
      raft.reconfigure({ ...next, learners: [...new Set([...next.learners, ...relieved])].sort() });
    }
    // The members come first: voters that leave together might only pass the leadership back and forth.
    if (this.#isLeaving && raft.hasElectionTimer && leading.isSteady && leading.successor !== undefined)
      raft.transfer(leading.successor);
  }

  /** This node's member. A new name is durable before any message with it leaves. */
  #self(): MemberId {
    if (this.#member !== null) return this.#member;
    this.#member = memberName(this.#fx.node, this.#uniqueName());
    this.#fx.save([raftRow("state", "member", this.#member)]);
    return this.#member;
  }

  #uniqueName(): string {
    return Math.floor(this.#fx.random() * 2 ** 32).toString(36);
  }
}
