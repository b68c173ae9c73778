/**
 * Finds the charter of the cluster, or founds the groups if there are none.
 *
 * Raft needs a first configuration on which everybody agrees, and gossip cannot give one. So a node asks every node on
 * its ring. Only the first node by name may found the groups, and only when all have answered that they have no charter
 * and see the same ring. A majority would not be enough: a node that lost its disk and a node that was away could then
 * found the groups a second time. This also makes a rolling upgrade wait for its last node.
 */
import type { MemberId } from "../consensus/types.ts";
import type { NodeId, TimeMs } from "../ids.ts";
import type { StrongSettings } from "../replication/strong-settings.ts";
import { listed } from "../text/listed.ts";
import { type FoundedGroup, preferenceOf } from "./charter.ts";
import type { Hello, StrongEffects } from "./types.ts";

export interface FoundingOptions {
  readonly settings: StrongSettings;
  /** A node with fewer nodes on its ring may simply not have met the others yet. */
  readonly nodesMin: number;
  /** True: found the groups as soon as the ring is at rest. False: only for a request. */
  readonly isEager: boolean;
  readonly fx: StrongEffects;
  readonly ask: (node: NodeId, poll: string) => void;
}

/** How long the ring must stay the same before groups are founded without a request. */
const restTime: TimeMs = 500;

export class Founding {
  /** When `tick` is due. */
  deadline: TimeMs;
  readonly #options: FoundingOptions;
  /** The nodes that the present poll asks, as text. Answers count only for the poll that they name. */
  #nodes = "";
  #polls = 0;
  #pollBegunAt: TimeMs = 0;
  readonly #answers = new Map<NodeId, MemberId>();
  /** Some client waits until then. */
  #wantedUntil: TimeMs = -Infinity;

  constructor(options: FoundingOptions) {
    this.#options = options;
    this.deadline = options.isEager ? 0 : Infinity;
  }

  /** Why there are no groups yet. */
  get obstacle(): string {
    const { fx, nodesMin } = this.#options;
    const { nodes } = fx.ring;
    if (!fx.isServing) return `${fx.node} has not taken its place on the ring yet.`;
    if (nodes.length < nodesMin)
      return `They need ${nodesMin} nodes, and ${fx.node} knows ${nodes.length}. Start more nodes, or use --n=1 --r=1 --w=1 for a single node.`;
    const silent = this.#silent;
    if (silent.length === 0) return `${nodes[0]} founds them when it has reached every node.`;
    return `That needs an answer from every node, once, and there is none from ${listed(silent)}. Start or upgrade each node, or take it out.`;
  }

  want(until: TimeMs): void {
    const { now } = this.#options.fx;
    if (this.#wantedUntil <= now) this.deadline = now;
    this.#wantedUntil = Math.max(this.#wantedUntil, until);
  }

  /** Takes the hello of a node without a charter. `until`: how long its client may wait. */
  heard(from: NodeId, { member, nodes, asks, answers }: Hello, until: TimeMs): void {
    if (asks !== undefined && this.#isFounder) this.want(until);
    if (answers !== this.#poll || nodes.join() !== this.#nodes) return;
    this.#answers.set(from, member);
    if (this.#silent.length === 0) this.deadline = this.#options.fx.now;
  }

  /** Asks those that have not answered. Returns the groups when this node may found them now. */
  tick(self: MemberId, roundTrip: TimeMs): FoundedGroup[] | null {
    const { fx, settings, nodesMin, isEager, ask } = this.#options;
    const { nodes } = fx.ring;
    const isWanted = fx.now < this.#wantedUntil;
    this.deadline = isWanted || isEager ? fx.now + restTime / 2 : Infinity;
    if (nodes.join() !== this.#nodes || this.deadline === Infinity) {
      this.#nodes = nodes.join();
      this.#polls += 1;
      this.#pollBegunAt = fx.now;
      this.#answers.clear();
    }
    if (!isWanted && !(this.#isFounder && fx.now >= this.#pollBegunAt + restTime)) return null;
    const silent = this.#silent;
    for (const node of silent) ask(node, this.#poll);
    this.deadline += roundTrip;
    if (silent.length > 0 || !this.#isFounder || !fx.isServing || nodes.length < nodesMin) return null;
    return ["", ...settings.splits].map((from, group) => {
      const chosen = preferenceOf(fx.ring, group).slice(0, settings.voters).sort();
      return { from, voters: chosen.map((node) => this.#answers.get(node) ?? self), index: 1 };
    });
  }

  get #poll(): string {
    return `${this.#options.fx.life}.${this.#polls}`;
  }

  get #isFounder(): boolean {
    const { ring, node } = this.#options.fx;
    return ring.nodes[0] === node;
  }

  get #silent(): NodeId[] {
    const { ring, node: self } = this.#options.fx;
    return ring.nodes.filter((node) => node !== self && !this.#answers.has(node));
  }
}
