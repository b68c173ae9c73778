/**
 * Bootstrap: how a ring begins when there is no node that could let this one in.
 *
 * A node without seeds serves at once. An empty node with seeds joins their cluster. If no node counts yet, and all its
 * seeds and theirs have answered (./seed-reports), the nodes begin to serve together once they know the same about each
 * other. No timeout replaces an answer, because a silent seed may have the data. After a while, the node is what it
 * knows itself to be: a node without its data (`rebuilding`). It takes writes, and answers no reads until it is refilled.
 *
 * Nodes that are not seeds may still have data, with writes from this node's lost disk. So a node that serves without
 * having joined a cluster takes a new actor name. Only the lab and the simulator know that a cluster is new. Their first
 * nodes keep their names, and wait for no seeds.
 *
 * Two clusters may still exist side by side and meet later. A node without data then gives up its place and joins. That
 * is safe, because no acknowledged write depends on it, while reads might miss writes if it went on to count. If both
 * clusters have data, they become one at once, and anti-entropy sends the keys to their owners.
 */
import type { TimeMs } from "../../../../ids.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { RebalanceOptions } from "./options.ts";
import { canRefill, hasData, isCounted, isReturning, type TopologyRecord } from "./records.ts";
import type { Silence } from "./seed-reports.ts";
import { silenceOf } from "./seeds.ts";
import type { TopologyBroadcast } from "./topology-broadcast.ts";
import type { Transition } from "./transitions.ts";

/** How long a node looks for others before it takes writes alone. */
const searchTime: TimeMs = 30_000;
/** Nodes that are started together find each other within this time, so a shorter silence means nothing. */
const startTime: TimeMs = 1_000;
/** A waiting node repeats its exchange of reports at this interval, because an older report may overtake a newer one. */
const reportInterval: TimeMs = 1_000;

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
  /** The silent seeds of which the peers were last told, and when they are told again. */
  #reported = { silent: "", until: 0 };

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
    return this.#own()?.phase === "rebuilding" && this.silence !== null;
  }

  /** The seeds that may have the data that this node lacks; null when it waits for none. */
  get silence(): Silence | null {
    return this.#isEmpty && this.#awaitsSeeds ? this.#options.seedReports.silence : null;
  }

  get waitsFor(): readonly string[] {
    const { node, seeds } = this.#options;
    const { silence } = this;
    if (!this.#isLate || silence === null) return [];
    const { problem, advice } =
      seeds.silent.length > 0 ? seeds.troubleOf(node) : silenceOf(silence.node, silence.seeds);
    return [`${problem}. ${node} has found no node with data, so it serves no reads. ${advice}`];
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
    const { hasServed, hasLost, clusterAge, writer, transition } = this.#options;
    if (clusterAge === "existing") writer.startNewActorEpoch(fx);
    if (this.#isAlone || (hasServed && !hasLost)) transition(fx, "serving", "bootstrap");
    else transition(fx, "joining", "first start");
  }

  /** The node has heard of these counting nodes for the first time. `wasWithoutCluster`: just before that. */
  met(fx: ReplicationEffects, counted: readonly TopologyRecord[], wasWithoutCluster: boolean): void {
    const { store, transition } = this.#options;
    const isFound = wasWithoutCluster
      ? counted.some(hasData)
      : counted.length > 0 && this.#own()?.phase === "serving";
    if (isFound && store.all.size === 0) transition(fx, "joining", "found a cluster with data");
  }

  tick(now: TimeMs): void {
    const { seeds, records, clusterAge } = this.#options;
    this.#isLate = now >= this.#lateAt;
    if (clusterAge === "new") {
      if (this.#isLate && seeds.silent.length > 0) seeds.ask(now);
    } else if (this.#isEmpty) {
      if (seeds.silent.length > 0 && (this.#isLate || records.all.length > 1)) seeds.ask(now);
      this.#exchangeReports(now);
    }
    if (now < this.deadline) return;
    this.#isAlone = true;
    this.deadline = Infinity;
  }

  /** Takes the steps that are possible now. Not for a node that leaves. */
  advance(fx: ReplicationEffects): void {
    if (this.#own()?.phase === "serving") return;
    this.#renameAmongEmptyNodes(fx);
    this.#yieldToDataHolder(fx);
    this.#bootstrapCluster(fx);
    this.#serveWritesOnly(fx);
  }

  #own(): TopologyRecord | undefined {
    return this.#options.records.get(this.#options.node);
  }

  /** True while neither this node nor any other that it knows has data. */
  get #isEmpty(): boolean {
    const phase = this.#own()?.phase;
    return (phase === "joining" || phase === "rebuilding") && this.#options.records.showNoData;
  }

  get #awaitsSeeds(): boolean {
    return this.#options.clusterAge !== "new" && this.#options.seedReports.silence !== null;
  }

  #exchangeReports(now: TimeMs): void {
    const { seeds, broadcast, audience } = this.#options;
    const silent = seeds.silent.join();
    if (silent === this.#reported.silent && (now < this.#reported.until || !this.#awaitsSeeds)) return;
    this.#reported = { silent, until: now + reportInterval };
    for (const other of audience()) broadcast.ask(other);
    broadcast.sendToAll();
  }

  /** The name changes before the bootstrap, because another node may form the cluster first, and let this one join. */
  #renameAmongEmptyNodes(fx: ReplicationEffects): void {
    const { records, seeds, clusterAge, writer } = this.#options;
    if (clusterAge !== "new" && this.#isEmpty && seeds.silent.length === 0 && records.all.length > 1)
      writer.startNewActorEpoch(fx);
  }

  /**
   * No reachable node serves, and all of them know the same about each other. The nodes that bring the most data begin
   * together, and the others join them. In a new cluster, all nodes begin without data.
   */
  #bootstrapCluster(fx: ReplicationEffects): void {
    const { records, audience, quarantine, broadcast, transition } = this.#options;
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
    if (this.#own()?.phase !== "joining" || !this.#isAlone || this.silence === null) return;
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
