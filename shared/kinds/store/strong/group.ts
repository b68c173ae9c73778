/** One Raft group on this node: joins Raft with its disk, its state machine, its clients and the trace. */
import { isQuorum } from "../raft/quorum.ts";
import { Raft } from "../raft/raft.ts";
import type { Configuration, Entry, LogBase, MemberId, RaftEffects } from "../raft/types.ts";
import type { TimeMs } from "../../../ids.ts";
import type { StrongSettings } from "../replication/strong-settings.ts";
import type { Module } from "../../../node/tables/module.ts";
import type { Tables } from "../../../node/tables/tables.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import type { DecidedValues } from "../trace/raft-decided.ts";
import type { RaftEventDetails } from "../trace/raft-names.ts";
import { nodeOfMember } from "./charter.ts";
import {
  isOfKey,
  tracedEntry,
  tracedKeys,
  tracedLog,
  tracedRole,
  tracedMembers,
  tracedUnapplied,
  valueWrittenBy,
} from "./describe.ts";
import { GroupDisk } from "./group-disk.ts";
import { LeaderRequests } from "./leader-requests.ts";
import type { Introduced } from "./lost-votes.ts";
import { type Chunk, Machine, mutationOfRow } from "./machine.ts";
import { type Command, failure, isRead, sizeOf } from "./operations.ts";
import { Requests } from "./requests.ts";
import { deletionOf } from "./rows.ts";
import type { GroupBody, StrongEffects, Ticket } from "./types.ts";
import { HeartbeatPurposes } from "./heartbeats.ts";

const chunkSize = 256 * 1024;
/** Fewer entries than `keptEntries` stay in the log when they are larger than this together. */
const keptSizeMax = 64 * 2 ** 20;

export interface GroupOptions {
  readonly number: number;
  readonly charter: string;
  readonly member: MemberId;
  readonly introduced: Introduced;
  readonly settings: StrongSettings;
  readonly modules: readonly Module[];
  readonly fx: StrongEffects;
}

export class Group {
  readonly number: number;
  readonly raft: Raft<Command, Chunk>;
  readonly requests: Requests;
  machine: Machine;
  /** The broken invariant after which this member stands still; null while it runs. */
  violation: string | null = null;
  readonly #options: GroupOptions;
  readonly #disk: GroupDisk;
  readonly #leaderRequests: LeaderRequests;
  readonly #purposes = new HeartbeatPurposes();
  /** How much of the log stays for a follower that catches up. Beyond a snapshot's size, a new one is cheaper. */
  #catchUpSizeMax: number;
  /** The configuration that the trace knows. */
  #tracedConfiguration: Configuration | null = null;

  /** `found`: the saved rows of module `raft`. `rows`: the saved state machine. */
  constructor(options: GroupOptions, found: Tables, rows: readonly Mutation[]) {
    const { number, member, settings, modules, fx } = options;
    const { disk, stored } = GroupDisk.open(number, found, fx);
    this.number = number;
    this.#options = options;
    this.#disk = disk;
    this.#catchUpSizeMax = this.#keptSizeMax(1 / 4);
    this.machine = new Machine(modules, rows, disk.applied.age);
    if (disk.isUnpacking) this.#unpack();
    const raft = new Raft(
      member,
      { ...settings, lease: settings.reads === "lease" },
      stored,
      this.#effects(),
    );
    const send = (to: MemberId, body: GroupBody) => this.#send(to, body);
    const leaderRequests = new LeaderRequests({ raft, fx, send, machine: () => this.machine });
    this.raft = raft;
    this.#leaderRequests = leaderRequests;
    this.requests = new Requests({
      group: number,
      raft,
      leaderRequests,
      introduced: options.introduced,
      fx,
      send,
      read: (read) => this.machine.read(read, raft.log.commit),
    });
    this.#noteLog("start");
  }

  get deadline(): TimeMs {
    if (this.violation !== null) return Infinity;
    return Math.min(this.raft.deadline, this.requests.deadline, this.#disk.deadline);
  }

  /** The entries that cannot be compacted yet, because they are not committed or their changes are not saved. */
  get unappliedSize(): number {
    const { log } = this.raft;
    return log.bytesBetween(Math.max(log.base.index, this.#disk.applied.index), log.lastIndex);
  }

  /** Sets the timers for links with this round trip. */
  allowFor(roundTrip: TimeMs): void {
    this.raft.allowFor(roundTrip);
    this.#noteRole();
  }

  submit(ticket: Ticket): void {
    const { fx, settings } = this.#options;
    const { raft, number, violation } = this;
    if (violation !== null) {
      const message = `${fx.node} has stopped its part of Raft group ${number}: ${violation} Ask another node.`;
      ticket.done(failure("unavailable", message));
    } else if (!ticket.mayForward && raft.role !== "leader") {
      const leader = raft.leader === null ? null : nodeOfMember(raft.leader);
      const advice = leader === null ? "It knows no leader: try again soon." : `The leader is ${leader}.`;
      const message = `${fx.node} is not the leader of Raft group ${number}. ${advice}`;
      ticket.done({ ok: false, error: { code: "not_leader", message, definite: true, leader } });
      fx.decided("request-failed", () => ({
        cause: "not-leader" as const,
        isRead: isRead(ticket.operation),
        leader: raft.leader,
      }));
    } else if (settings.reads === "local" && isRead(ticket.operation)) {
      ticket.done(this.machine.read(ticket.operation, raft.log.commit));
      fx.decided("read-locally", () => ({ commit: raft.log.commit }));
    } else this.requests.add(ticket);
  }

  tick(): void {
    this.raft.tick();
    this.requests.tick();
    if (this.#options.fx.now >= this.#disk.deadline) this.#disk.saveApplied();
    this.#compact();
  }

  receive(from: MemberId, message: GroupBody): void {
    this.#purposes.received(message);
    switch (message.kind) {
      case "PROPOSE":
      case "READ_INDEX":
      case "STEER":
        this.#leaderRequests.receive(from, message);
        break;
      case "READ_INDEX_REPLY":
        if (message.life === this.#options.fx.life) this.requests.confirmed(message.number, message.index);
        break;
      case "STEER_REFUSED":
        this.requests.refused(message.request, message.why);
        break;
      case "NOT_LEADER":
        this.raft.resigned(from, message.term);
        break;
      default: {
        const { isBehind } = this.raft;
        if (message.kind === "APPEND" && !this.requests.isIdle) {
          const entries = message.entries.map((entry) => this.requests.deduplicated(entry));
          this.raft.receive(from, { ...message, entries });
        } else this.raft.receive(from, message);
        if (isBehind && !this.raft.isBehind) this.requests.wake();
      }
    }
    this.#leaderRequests.announceCommit();
    this.#compact();
  }

  /** For a recovery: applies the rest of the log, because the lost members may have committed it. */
  applyUncommitted(): void {
    const { log } = this.raft;
    this.#applyToMachine(log.commit + 1, log.between(log.commit, log.lastIndex));
  }

  /** For a start with other modules (./module-change). */
  dropAppliedEntries(): void {
    this.#dropUpTo(this.#disk.applied.index);
  }

  /** For a planned stop (./group-disk). */
  stopLingering(): void {
    this.#disk.stopLingering();
  }

  /** Ends this member. Only its state machine stays on the disk. Returns the requests that may be made again. */
  close(): Ticket[] {
    this.#disk.clear();
    return this.requests.takeAll();
  }

  #effects(): RaftEffects<Command, Chunk> {
    const { fx } = this.#options;
    const disk = this.#disk;
    return {
      get now() {
        return fx.now;
      },
      rare: fx.rare,
      random: () => fx.random(),
      send: (to, message) => this.#send(to, message),
      sizeOf,
      valueWrittenBy,
      decided: (kind, values) => fx.decided(kind, values as () => DecidedValues[typeof kind]),
      saveVote: (term, vote) => disk.saveVote(term, vote),
      saveEntries: (index, entries) => this.#appended(index, entries),
      saveChunk: (number, chunk) => disk.saveChunk(number, chunk),
      installSnapshot: (base) => this.#install(base),
      takeSnapshot: () => this.#takeSnapshot(),
      apply: (index, entries) => this.#committed(index, entries),
      changed: () => {
        this.#noteRole();
        if (this.raft.role === "leader") this.#leaderRequests.open(this.machine.age);
        this.requests.wake();
      },
    };
  }

  #send(to: MemberId, body: GroupBody): void {
    const { fx, charter, member: from } = this.#options;
    const marked = this.#purposes.marked(to, body, this.raft.leading?.hasReads === true);
    fx.send(nodeOfMember(to), { charter, group: this.number, from, to, ...marked });
  }

  #appended(index: number, entries: readonly Entry<Command>[]): void {
    this.#disk.saveEntries(index, entries, this.#maySendWhileFlushing(entries));
    const { configuration } = this.raft.log;
    const isChanged = configuration !== this.#tracedConfiguration;
    this.#tracedConfiguration = configuration;
    this.#options.fx.note("raft-append", () => ({
      group: this.number,
      index,
      entries: entries.map(tracedEntry),
      requests: entries.flatMap(({ command }) => command?.request ?? []),
      ...(isChanged && { members: tracedMembers(configuration) }),
    }));
  }

  /**
   * A leader flushes its clients' entries while the followers flush theirs (Ongaro 2014, §10.2.1). It counts its own copy
   * at once. That is safe if a commit also needs a follower's answer, because whatever follows from that answer waits
   * for the flush.
   */
  #maySendWhileFlushing(entries: readonly Entry<Command>[]): boolean {
    const { role, self, log } = this.raft;
    if (role !== "leader" || entries.some(({ command }) => command === undefined)) return false;
    return !isQuorum(log.configuration, (member) => member === self);
  }

  #committed(index: number, entries: readonly Entry<Command>[]): void {
    this.#options.fx.note("raft-commit", () => ({
      group: this.number,
      index: index + entries.length - 1,
      requests: entries.flatMap(({ command }) => command?.request ?? []),
    }));
    this.#applyToMachine(index, entries);
    this.requests.applied(entries.at(-1)!.term);
  }

  #applyToMachine(first: number, entries: readonly Entry<Command>[]): void {
    for (const [offset, { command }] of entries.entries()) {
      const index = first + offset;
      const changes: Mutation[] = [];
      const outcome = command && this.machine.apply(index, command, changes);
      this.#disk.noteApplied(changes, { index, age: this.machine.age });
      // Lists of a module's rows and its subscribers read the saved tables, and a caller expects its change there.
      if (changes.some(({ module }) => module !== "strong")) this.#disk.saveApplied();
      if (command) this.#noteKeys(index, command, changes);
      if (outcome) this.requests.settle(command.request, outcome);
    }
  }

  #takeSnapshot(): Chunk[] {
    const { rare } = this.#options.fx;
    const size = rare.buggify("one row in a chunk") ? 0 : chunkSize;
    const chunks = this.machine.snapshot(size);
    const isDropped = rare.buggify("no log kept for a follower");
    this.#catchUpSizeMax = isDropped ? 0 : Math.max(this.#keptSizeMax(1 / 4), chunks.length * size);
    return chunks;
  }

  #install(base: LogBase): void {
    this.#disk.replaceLog(base);
    this.#unpack();
    this.#noteLog("snapshot");
    this.requests.skipped(base.term);
  }

  /** Replaces the state machine by that of the saved chunks. */
  #unpack(): void {
    const { chunks } = this.#disk;
    const rows = chunks.flatMap((chunk) => chunk.rows.map(mutationOfRow));
    const machine = new Machine(this.#options.modules, rows, chunks[0]!.age);
    const gone = this.machine
      .rows()
      .filter(({ module, table, key }) => !machine.tables.mutation(module, table, key));
    this.#disk.noteUnpacked([...gone.map(deletionOf), ...rows], machine.age);
    this.machine = machine;
  }

  /** Drops old entries in portions, and only those whose changes are saved. */
  #compact(): void {
    const { log } = this.raft;
    const { keptEntries } = this.#options.settings;
    const before = log.base;
    const count = this.#disk.applied.index - before.index;
    if (count <= 0) return;
    const isHeavy = log.bytesBetween(before.index, before.index + count) > this.#keptSizeMax(1 / 8);
    if (!isHeavy && count < 1.25 * keptEntries) return;
    this.#dropUpTo(before.index + (isHeavy ? Math.ceil(count / 2) : count - keptEntries));
  }

  /** The logs hold deleted values too, so together they may take only a share of the node's memory for data. */
  #keptSizeMax(share: number): number {
    const { fx, settings } = this.#options;
    return Math.min(keptSizeMax, (share * (fx.dataBytesMax ?? Infinity)) / (settings.splits.length + 1));
  }

  #dropUpTo(index: number): void {
    const { log } = this.raft;
    const before = log.base;
    this.raft.compact(index, this.#catchUpSizeMax);
    if (log.base === before) return;
    this.#disk.saveBase(log.base);
    this.#noteLog("compacted");
  }

  #noteLog(reason: RaftEventDetails["raft-log"]["reason"]): void {
    const { fx, charter, member } = this.#options;
    this.#tracedConfiguration = this.raft.log.configuration;
    fx.note("raft-log", () => ({
      group: this.number,
      charter,
      member,
      reason,
      ...tracedLog(this.raft.log),
      ...((reason === "start" || !this.raft.hasElectionTimer) && tracedUnapplied(this.raft.log)),
    }));
  }

  #noteKeys(index: number, { request }: Command, changes: readonly Mutation[]): void {
    const { fx, charter } = this.#options;
    if (changes.some(isOfKey))
      fx.note("raft-apply", () => ({
        group: this.number,
        charter,
        index,
        request,
        ...tracedKeys(index, changes),
      }));
  }

  #noteRole(): void {
    const { fx } = this.#options;
    fx.note("raft-role", () => ({ group: this.number, ...tracedRole(this.raft, fx.now) }));
  }
}
