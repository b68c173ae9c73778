/** What the leader of a group does with the requests of all nodes: proposals, read indexes and admin commands. */
import type { Raft } from "../raft/raft.ts";
import type { MemberId } from "../raft/types.ts";
import type { TimeMs } from "../../../ids.ts";
import type { Chunk, Machine } from "./machine.ts";
import { refused } from "./idempotency.ts";
import { type Command, inBatches, operationSizeMax, type AdminCommand, type Proposal } from "./operations.ts";
import { applyAdminCommand } from "./admin-commands.ts";
import type { ForwardMessage, StrongEffects } from "./types.ts";

export interface LeaderRequestsOptions {
  readonly raft: Raft<Command, Chunk>;
  readonly fx: StrongEffects;
  readonly send: (to: MemberId, message: ForwardMessage) => void;
  readonly machine: () => Machine;
}

type ForwardedRequest = Extract<ForwardMessage, { kind: "PROPOSE" | "READ_INDEX" | "STEER" }>;

/** One life of a node that forwards proposals. */
interface Origin {
  readonly life: number;
  floor: number;
  /** Numbers from `floor` on that are in the log. */
  readonly taken: Set<number>;
  /** Indexes whose commit it waits for, rising. */
  awaited: number[];
}

const commandOf = ({ request, write, at, token }: Proposal, age: TimeMs): Command =>
  token === undefined ? { request, write, at, age } : { request, write, at, token, age };

export class LeaderRequests {
  readonly #options: LeaderRequestsOptions;
  readonly #origins = new Map<MemberId, Origin>();
  /** The age of the group minus this node's clock. */
  #ageOffset: TimeMs = 0;
  /** The last term whose first commit was announced. */
  #announcedTerm = 0;

  constructor(options: LeaderRequestsOptions) {
    this.#options = options;
  }

  /** This member has become the leader, and its state machine has this age. */
  open(age: TimeMs): void {
    this.#origins.clear();
    this.#ageOffset = age - this.#options.fx.now;
  }

  /** Returns how many of the first proposals are in the log now. */
  propose(proposals: readonly Proposal[]): number {
    const { raft, fx, machine } = this.#options;
    const age = Math.max(0, Math.floor(fx.now + this.#ageOffset));
    let taken = 0;
    for (const batch of inBatches(proposals, operationSizeMax)) {
      const commands = batch.map((proposal) => {
        const command = commandOf(proposal, age);
        return machine().isNameOfOtherKind(command) ? refused(command) : command;
      });
      if (raft.propose(commands) !== null) break;
      taken += batch.length;
    }
    return taken;
  }

  /** Returns the reason when the order is refused. */
  applyAdminCommand(order: AdminCommand): string | null {
    return applyAdminCommand(order, this.#options.raft);
  }

  receive(from: MemberId, question: ForwardedRequest): void {
    const { raft, fx, send } = this.#options;
    const { term } = question;
    if (raft.role !== "leader" || term !== raft.term)
      return send(from, { kind: "NOT_LEADER", term, leader: raft.leader });
    switch (question.kind) {
      case "PROPOSE":
        return this.#take(from, question);
      case "READ_INDEX":
        raft.read((index, grounds) => {
          raft.leading?.followers.get(from)?.sendCommit();
          send(from, { kind: "READ_INDEX_REPLY", term, life: question.life, number: question.number, index });
          fx.decided("read-confirmed", grounds);
        });
        return;
      case "STEER": {
        const why = this.applyAdminCommand(question.order);
        if (why !== null) send(from, { kind: "STEER_REFUSED", term, request: question.request, why });
      }
    }
  }

  /**
   * Tells the nodes whose proposals are committed. All others hear of it with the next entry or heartbeat. The first
   * commit of a term goes to all, because proposals that an earlier leader got wait for it.
   */
  announceCommit(): void {
    const { log, leading, term } = this.#options.raft;
    if (leading === null) return;
    if (this.#announcedTerm < term && log.termAt(log.commit) === term) {
      this.#announcedTerm = term;
      for (const follower of leading.followers.values()) follower.sendCommit();
    }
    for (const [member, origin] of this.#origins) {
      if ((origin.awaited[0] ?? Infinity) > log.commit) continue;
      origin.awaited = origin.awaited.filter((index) => index > log.commit);
      leading.followers.get(member)?.sendCommit();
    }
  }

  #take(from: MemberId, { life, floor, proposals }: Extract<ForwardedRequest, { kind: "PROPOSE" }>): void {
    if (life > (this.#origins.get(from)?.life ?? -Infinity))
      this.#origins.set(from, { life, floor, taken: new Set(), awaited: [] });
    const origin = this.#origins.get(from)!;
    if (life < origin.life) return;
    origin.floor = Math.max(origin.floor, floor);
    for (const number of origin.taken) if (number < origin.floor) origin.taken.delete(number);
    const fresh = proposals.filter(([number]) => number >= origin.floor && !origin.taken.has(number));
    const taken = this.propose(fresh.map(([, proposal]) => proposal));
    for (const [number] of fresh.slice(0, taken)) origin.taken.add(number);
    if (taken > 0) origin.awaited.push(this.#options.raft.log.lastIndex);
  }
}
