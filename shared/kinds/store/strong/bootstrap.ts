/**
 * Bootstrap of the Raft groups: finds the charter of the cluster, or creates the groups if there are none.
 *
 * Raft needs a first configuration on which everybody agrees, and gossip cannot give one. So a node asks every node on
 * its ring. Only the first node by name may bootstrap the groups, and only when all have answered that they have no
 * charter and see the same ring. A majority would not be enough: a node that lost its disk and a node that was away
 * could then bootstrap the groups a second time. This also makes a rolling upgrade wait for its last node.
 *
 * Empty nodes that reach only each other have a ring of their own. So no node may have a silent seed either, however
 * long that takes: the seed may belong to groups that have granted a lock already.
 */
import type { MemberId } from "../raft/types.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";
import { silenceOf } from "../replication/rebalance/seeds.ts";
import type { StrongSettings } from "../replication/strong-settings.ts";
import { listed } from "../../../text/listed.ts";
import { type GroupCharter, preferenceOf } from "./charter.ts";
import type { Hello, StrongEffects } from "./types.ts";

export interface BootstrapOptions {
  readonly settings: StrongSettings;
  /** A node with fewer nodes on its ring may simply not have met the others yet. */
  readonly nodesMin: number;
  /** True: bootstrap the groups as soon as the ring is at rest. False: only for a request. */
  readonly isEager: boolean;
  readonly fx: StrongEffects;
  readonly ask: (node: NodeId, poll: string) => void;
}

/** How long the ring must stay the same before groups are bootstrapped without a request. */
const restTime: TimeMs = 500;
const overdueTime: TimeMs = 750;

export class GroupBootstrap {
  /** When `tick` is due. */
  deadline: TimeMs;
  readonly #options: BootstrapOptions;
  /** The nodes that the present poll asks, as text. Answers count only for the poll that they name. */
  #nodes = "";
  #polls = 0;
  #pollBegunAt: TimeMs = 0;
  #hasAsked = false;
  readonly #answers = new Map<NodeId, MemberId>();
  /** The nodes whose answers to this poll do not count, with their silent seeds. */
  readonly #unsure = new Map<NodeId, readonly string[]>();
  /** Some client waits until then. */
  #wantedUntil: TimeMs = -Infinity;

  constructor(options: BootstrapOptions) {
    this.#options = options;
    this.deadline = options.isEager ? 0 : Infinity;
  }

  /** Why there are no groups yet. */
  get obstacle(): string {
    const { fx, nodesMin } = this.#options;
    const { nodes } = fx.ring;
    const [unsure] = this.#unsure;
    const trouble = fx.seeds.silent.length > 0 ? fx.seeds.troubleOf(fx.node) : unsure && silenceOf(...unsure);
    if (trouble !== undefined) return `${trouble.problem}, where groups may exist already. ${trouble.advice}`;
    if (!fx.isServing) return `${fx.node} has not entered the ring yet.`;
    if (nodes.length < nodesMin)
      return `They need ${nodesMin} nodes, and ${fx.node} knows ${nodes.length}. Start more nodes, or use --n=1 --r=1 --w=1 for a single node.`;
    const silent = this.#hasAsked ? this.#silent : [];
    if (silent.length === 0) return `${nodes[0]} forms them when it has reached every node.`;
    return `That needs a response from every node, once, and there is none from ${listed(silent)}. Start or upgrade each node, or evict it.`;
  }

  /** True when groups are wanted, and the bootstrap takes longer than it does among nodes that all answer. */
  get isOverdue(): boolean {
    return (
      this.deadline !== Infinity && this.#polls > 0 && this.#options.fx.now >= this.#pollBegunAt + overdueTime
    );
  }

  /** The fields of this node's hello while it has no charter. */
  get helloFields(): Pick<Hello, "silentSeeds"> {
    const { silent } = this.#options.fx.seeds;
    return silent.length > 0 ? { silentSeeds: silent } : {};
  }

  want(until: TimeMs): void {
    const { now } = this.#options.fx;
    if (this.#wantedUntil <= now) this.deadline = now;
    this.#wantedUntil = Math.max(this.#wantedUntil, until);
  }

  /** Takes the hello of a node without a charter. `until`: how long its client may wait. */
  receiveHello(from: NodeId, { member, nodes, asks, answers, silentSeeds }: Hello, until: TimeMs): void {
    const { fx } = this.#options;
    if (asks !== undefined) fx.seeds.ask(fx.now);
    if (asks !== undefined && this.#isBootstrapNode) this.want(until);
    if (answers !== this.#poll || nodes.join() !== this.#nodes) return;
    if (silentSeeds !== undefined) return void this.#unsure.set(from, silentSeeds);
    this.#unsure.delete(from);
    this.#answers.set(from, member);
    if (this.#silent.length === 0) this.deadline = fx.now;
  }

  /** Asks those that have not answered. Returns the groups when this node may bootstrap them now. */
  tick(self: MemberId, roundTrip: TimeMs): GroupCharter[] | null {
    const { fx, settings, nodesMin, isEager, ask } = this.#options;
    const { nodes } = fx.ring;
    const isWanted = fx.now < this.#wantedUntil;
    this.deadline = isWanted || isEager ? fx.now + restTime / 2 : Infinity;
    if (nodes.join() !== this.#nodes || this.deadline === Infinity) {
      this.#nodes = nodes.join();
      this.#polls += 1;
      this.#pollBegunAt = fx.now;
      this.#hasAsked = false;
      this.#answers.clear();
      this.#unsure.clear();
    }
    if (!isWanted && fx.now < this.#pollBegunAt + restTime) return null;
    fx.seeds.ask(fx.now);
    if (!isWanted && !this.#isBootstrapNode) return null;
    this.#hasAsked = true;
    const silent = this.#silent;
    for (const node of silent) ask(node, this.#poll);
    this.deadline += roundTrip;
    if (silent.length > 0 || fx.seeds.silent.length > 0) return null;
    if (!this.#isBootstrapNode || !fx.isServing || nodes.length < nodesMin) return null;
    return ["", ...settings.splits].map((from, group) => {
      const chosen = preferenceOf(fx.ring, group).slice(0, settings.voters).sort();
      return { from, voters: chosen.map((node) => this.#answers.get(node) ?? self), index: 1 };
    });
  }

  get #poll(): string {
    return `${this.#options.fx.life}.${this.#polls}`;
  }

  get #isBootstrapNode(): boolean {
    const { ring, node } = this.#options.fx;
    return ring.nodes[0] === node;
  }

  get #silent(): NodeId[] {
    const { ring, unplaced, node: self } = this.#options.fx;
    return [...ring.nodes, ...unplaced].filter((node) => node !== self && !this.#answers.has(node));
  }
}
