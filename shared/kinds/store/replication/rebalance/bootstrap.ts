/**
 * Bootstrap: how a ring begins when there is no node that could let this one in.
 *
 * If no node counts yet, all nodes begin to serve together once they know the same about each other. A node without
 * seeds serves at once. A node that finds no others serves alone after a while, and says so: it cannot distinguish a
 * wrong address from a network that is cut, and eventual keys are meant to stay available.
 *
 * An empty node with --existing-cluster does not bootstrap while a seed is silent, because that seed may
 * have the data. After the same while, it is what it knows itself to be: a node without its data (`rebuilding`). It
 * takes writes, and answers no reads until it is refilled.
 *
 * So two clusters may exist side by side and meet later. A node without data then gives up its place and joins. That is
 * safe, because no acknowledged write depends on it, while reads might miss writes if it went on to count. If both
 * clusters have data, they become one at once, and anti-entropy sends the keys to their owners.
 */
import type { TimeMs } from "../../../../ids.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { RebalanceOptions } from "./options.ts";
import { canRefill, hasData, isCounted, isReturning, type TopologyRecord } from "./records.ts";
import type { TopologyBroadcast } from "./topology-broadcast.ts";
import type { Transition } from "./transitions.ts";

/** How long a node looks for others before it serves alone. */
const searchTime: TimeMs = 30_000;
/** Nodes that are started together find each other within this time, so a shorter silence means nothing. */
const startTime: TimeMs = 1_000;

interface BootstrapOptions extends RebalanceOptions {
  readonly broadcast: TopologyBroadcast;
  readonly transition: Transition;
}

export class Bootstrap {
  /** When the search for other nodes ends if none is found. */
  deadline: TimeMs = Infinity;
  readonly #options: BootstrapOptions;
  /** True when there are no other nodes to look for, or when the time for the search is over. */
  #isAlone: boolean;
  /** From this time on, silent seeds are asked again and named. */
  #lateAt: TimeMs = Infinity;
  #isLate = false;
  /** True from a bootstrap in this life until all seeds are heard of, or another cluster is. */
  #hasBegunEarly = false;

  constructor(options: BootstrapOptions) {
    this.#options = options;
    this.#isAlone = options.isAlone;
  }

  /** True when no unknown node with data is expected any more. */
  get hasSearched(): boolean {
    return this.#isAlone && !this.#awaitsSeeds;
  }

  /** True during the limited time in which the node looks for others. */
  get isSearching(): boolean {
    return !this.#isAlone;
  }

  /** True while this node has a place but no data, and only a silent seed could bring it. */
  get isWithoutCluster(): boolean {
    return this.#own()?.phase === "rebuilding" && this.#knowsNoData && this.#awaitsSeeds;
  }

  get waitsFor(): readonly string[] {
    const { node, seeds, isClusterExisting } = this.#options;
    if (!this.#isLate || !this.#missesSeeds()) return [];
    const { problem, advice } = seeds.troubleOf(node);
    const meanwhile = this.#hasBegunEarly
      ? "It serves eventual keys as a new cluster, so its reads miss what an existing cluster holds."
      : isClusterExisting
        ? "It has no data and was started with --existing-cluster, so it serves no reads."
        : `If it finds no node with data within ${searchTime / 1_000} seconds of its start, it serves without its seeds.`;
    return [`${problem}. ${meanwhile} ${advice}`];
  }

  /** Called in the first step of a life. */
  search(now: TimeMs): void {
    this.#lateAt = now + startTime;
    if (!this.#isAlone) this.deadline = now + searchTime;
  }

  /** The only seed is the node's own address. */
  metItself(): void {
    this.#isAlone = true;
  }

  /** Gives the node its first record. */
  enter(fx: ReplicationEffects): void {
    const { hasServed, hasLost, transition } = this.#options;
    if (this.#isAlone || (hasServed && !hasLost)) transition(fx, "serving", "bootstrap");
    else transition(fx, "joining", "first start");
  }

  /** The node has heard of these counting nodes for the first time. `wasWithoutCluster`: just before that. */
  met(fx: ReplicationEffects, counted: readonly TopologyRecord[], wasWithoutCluster: boolean): void {
    const { store, transition } = this.#options;
    if (counted.length > 0) this.#hasBegunEarly = false;
    const isFound = wasWithoutCluster
      ? counted.some(hasData)
      : counted.length > 0 && this.#own()?.phase === "serving";
    if (isFound && store.all.size === 0) transition(fx, "joining", "found a cluster with data");
  }

  tick(now: TimeMs): void {
    const { seeds } = this.#options;
    this.#isLate = now >= this.#lateAt;
    this.#hasBegunEarly &&= this.#own()?.phase === "serving" && seeds.silent.length > 0;
    if (this.#isLate && this.#missesSeeds()) seeds.ask(now);
    if (now < this.deadline) return;
    this.#isAlone = true;
    this.deadline = Infinity;
  }

  /** Takes the steps that are possible now. Not for a node that leaves. */
  advance(fx: ReplicationEffects): void {
    if (this.#own()?.phase === "serving") return;
    this.#yieldToDataHolder(fx);
    this.#bootstrapCluster(fx);
    this.#serveWritesOnly(fx);
  }

  #own(): TopologyRecord | undefined {
    return this.#options.records.get(this.#options.node);
  }

  get #knowsNoData(): boolean {
    return !this.#options.records.all.some((record) => canRefill(record) || record.holds !== undefined);
  }

  get #awaitsSeeds(): boolean {
    return this.#options.isClusterExisting && this.#options.seeds.silent.length > 0;
  }

  /** True when a silent seed matters: it may have the data that this node lacks. */
  #missesSeeds(): boolean {
    const phase = this.#own()?.phase;
    const isEmpty = (phase === "joining" || phase === "rebuilding") && this.#knowsNoData;
    return (isEmpty || this.#hasBegunEarly) && this.#options.seeds.silent.length > 0;
  }

  /**
   * No reachable node serves, and all of them know the same about each other. The nodes that bring the most data begin
   * together, and the others join them. In a new cluster, all nodes begin without data.
   */
  #bootstrapCluster(fx: ReplicationEffects): void {
    const { records, audience, quarantine, seeds, isClusterExisting, writer, broadcast, transition } =
      this.#options;
    const own = this.#own();
    if (own?.phase !== "joining") return;
    const others = audience().map((each) => records.get(each));
    const isKnown = others.every(
      (other) =>
        other !== undefined &&
        (other.phase === "joining" || isReturning(other)) &&
        rankOf(other) <= rankOf(own) &&
        broadcast.agrees(other.node),
    );
    if (!isKnown || (others.length === 0 && !this.#isAlone)) return;
    if (own.holds === undefined) {
      if (records.all.some(isCounted) || this.#awaitsSeeds) return;
      // Unreachable nodes may have writes of this actor from a lost disk.
      if (isClusterExisting) writer.startNewActorEpoch(fx);
      this.#hasBegunEarly = seeds.silent.length > 0;
      return transition(fx, "serving", "bootstrap");
    }
    // Old data may hold deleted keys. It counts only when no node has current data, in reach or not.
    if (own.holds === "old" && records.all.some(canRefill)) return;
    quarantine.restore(fx);
    fx.rare.reached("a cluster that comes back");
    transition(fx, "rebuilding", "cluster restart", { holds: "all" });
  }

  /** Lets an empty node take writes, but no reads, when the search for its cluster has ended without a result. */
  #serveWritesOnly(fx: ReplicationEffects): void {
    if (this.#own()?.phase !== "joining" || !this.#isAlone || !this.#knowsNoData || !this.#awaitsSeeds)
      return;
    // The cluster may know writes under this node's name.
    this.#options.writer.startNewActorEpoch(fx);
    this.#options.transition(fx, "rebuilding", "cluster not found");
  }

  /**
   * This node counts but has lost its data, and so have all other counting nodes. If a node that does not count has
   * data, this node gives up its place and joins.
   */
  #yieldToDataHolder(fx: ReplicationEffects): void {
    const { records, transition } = this.#options;
    const own = this.#own();
    if (own?.phase !== "rebuilding" || hasData(own)) return;
    const isLost = !records.all.some(canRefill);
    if (isLost && records.all.some(({ holds }) => holds !== undefined))
      transition(fx, "joining", "found a cluster with data");
  }
}

/** Nodes that bring more data come first. */
const rankOf = ({ holds }: TopologyRecord) => (holds === "all" ? 2 : holds === "old" ? 1 : 0);
