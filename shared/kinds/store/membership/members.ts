/** The table of members: what this node believes about each, itself included, with counts and lists derived from it. */
import type { NodeId, TimeMs } from "../../../ids.ts";
import { compareText } from "../../../text/canonical.ts";
import type { Mutable } from "../../../mutable.ts";
import { isActive } from "./claims.ts";
import { ProbeOrder } from "./probe-order.ts";
import { sample } from "./random.ts";
import type { Random } from "../../../random.ts";
import type { Member } from "./types.ts";

/** Fields that change with every message are changed in place. */
type Row = Mutable<Member>;

export class MemberTable {
  readonly hasPlace: (node: NodeId) => boolean;
  readonly order: ProbeOrder;
  readonly #random: Random;
  readonly #self: NodeId;
  readonly #members = new Map<NodeId, Row>();
  #own!: Row;
  /** All members except this node, in no particular order. */
  readonly #peers: NodeId[] = [];
  /** Members that left, the earliest first. */
  readonly #left = new Map<NodeId, TimeMs>();
  #active = 0;
  #dead = 0;
  #version = 0;
  #sorted: readonly Member[] | null = null;

  constructor(self: Member, random: Random, hasPlace: (node: NodeId) => boolean = () => false) {
    this.hasPlace = hasPlace;
    this.#self = self.node;
    this.#random = random;
    this.order = new ProbeOrder(random);
    this.set(self);
  }

  get selfId(): NodeId {
    return this.#self;
  }

  get self(): Member {
    return this.#own;
  }

  /** Alive and suspect members, this node included. */
  get active(): number {
    return this.#active;
  }

  get dead(): number {
    return this.#dead;
  }

  get size(): number {
    return this.#members.size;
  }

  get version(): number {
    return this.#version;
  }

  get(node: NodeId): Member | undefined {
    return this.#members.get(node);
  }

  /** Sorted by node id. Sorted again only after a change. */
  list(): readonly Member[] {
    this.#sorted ??= [...this.#members.values()].sort((a, b) => compareText(a.node, b.node));
    return this.#sorted;
  }

  /** The table takes over the object. */
  set(member: Row): void {
    const known = this.#members.get(member.node);
    this.#members.set(member.node, member);
    this.#sorted = null;
    if (member.node === this.#self) this.#own = member;
    else if (!known) this.#peers.push(member.node);
    if (known?.status === member.status && known.address === member.address) return;
    this.#version += 1;
    if (known?.status !== member.status) this.#recount(known, member);
  }

  /** Notes that a message of the node has arrived. Returns false when the node is unknown. */
  heard(node: NodeId, now: TimeMs): boolean {
    const known = this.#members.get(node);
    if (known === undefined) return false;
    known.lastSeen = now;
    known.heartbeat += 1;
    return true;
  }

  /** Notes that this node itself is active. */
  awake(now: TimeMs): void {
    this.#own.lastSeen = now;
  }

  /** Counts this node's protocol periods as its heartbeat. */
  turn(): void {
    this.#own.heartbeat += 1;
  }

  /** Consecutive failed probes. An unknown node is ignored. */
  noteFailures(node: NodeId, failures: number): void {
    const known = this.#members.get(node);
    if (known !== undefined) known.failures = failures;
  }

  /** Random distinct members other than this node. */
  choose(count: number, wanted: (member: Member) => boolean): Member[] {
    return sample(this.#peers, count, this.#random, (node) => wanted(this.#members.get(node)!)).map((node) =>
      this.#members.get(node)!,
    );
  }

  /** Forgets members that left at least `after` ago. Those with a place on the ring get that time again. */
  forgetLeft(now: TimeMs, after: TimeMs): void {
    for (const [node, leftAt] of this.#left) {
      if (leftAt + after > now) return;
      this.#left.delete(node);
      if (this.hasPlace(node)) {
        this.#left.set(node, now);
        continue;
      }
      this.#members.delete(node);
      this.#peers.splice(this.#peers.indexOf(node), 1);
      this.#sorted = null;
      this.#version += 1;
    }
  }

  /** Time at which the earliest of them left; Infinity when nobody did. */
  get firstLeftAt(): TimeMs {
    if (this.#left.size === 0) return Infinity;
    for (const leftAt of this.#left.values()) return leftAt;
    return Infinity;
  }

  #recount(known: Member | undefined, member: Member): void {
    const { node } = member;
    const wasActive = known !== undefined && isActive(known.status);
    if (isActive(member.status) !== wasActive) {
      this.#active += wasActive ? -1 : 1;
      if (node !== this.#self) {
        if (wasActive) this.order.remove(node);
        else this.order.add(node);
      }
    }
    if (known?.status === "dead") this.#dead -= 1;
    if (member.status === "dead") this.#dead += 1;
    this.#left.delete(node);
    if (member.status === "left" && node !== this.#self) this.#left.set(node, member.changedAt);
  }
}
