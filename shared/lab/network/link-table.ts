/**
 * The link table: the settings of every ordered pair of nodes, and their effect.
 *
 * Links are ordered because real faults are: a → b can be dead while b → a works. The sender's network applies the
 * settings. So one message to the sender changes a link, and every message is treated in one way only. This table is
 * the only place that knows the whole network. Partitions are entered here (partition.ts), and healed here.
 *
 * Guarantee: the proof of effect counts only what has happened since the link last got a fault, even if the sender was
 * restarted.
 */
import { type LinkCounts, type LinkState, type PartitionState, restingLink } from "../../contract/state.ts";
import { badInput, LabError } from "../../contract/errors.ts";
import { isSameJson } from "../../text/canonical.ts";
import type { LabEventDetails } from "../../events/names.ts";
import { type LinkFaults, noCounts } from "./link.ts";
import { orderedPairs, pairName } from "./partition.ts";

interface Entry {
  readonly from: string;
  readonly to: string;
  settings: LinkFaults;
  counts: LinkCounts;
  /** Totals since the link last got a fault; null when it never had one. */
  effect: { blocked: number; lost: number; delayed: number } | null;
}

/** The settings of all links, and the partition. Unchanged parts are the same objects as before. */
export interface LinkSnapshot {
  readonly settings: ReadonlyMap<string, LinkFaults>;
  readonly partition: PartitionState | null;
}

const isResting = (settings: LinkFaults) =>
  !settings.blocked &&
  !settings.clogged &&
  settings.latency === null &&
  settings.loss === 0 &&
  settings.duplicate === 0 &&
  settings.reorder === 0 &&
  !settings.bandwidth;

export interface LinkTableOptions {
  /** The first nodes. `onSet` is not called for their initial settings. */
  readonly nodes?: readonly string[];
  /** Called each time a link gets settings, even the same ones. */
  readonly onSet?: (from: string, to: string, settings: LinkFaults) => void;
  /**
   * A link that is opened separately still belongs to the partition, until that ends. Simulated scenarios need this,
   * because the traces of their seeds depend on it.
   */
  readonly keepsOpenedCuts?: boolean;
}

export class LinkTable {
  partition: PartitionState | null = null;
  /** Settings of every new link. */
  readonly #initial: LinkFaults;
  readonly #options: LinkTableOptions = {};
  /** By sender, then by receiver, both in the order of the nodes. */
  #links = new Map<string, Entry>();
  #nodes: readonly string[] = [];
  #effectChanged = false;

  constructor(initial: LinkFaults = restingLink, options: LinkTableOptions = {}) {
    this.#initial = initial;
    this.setNodes(options.nodes ?? []);
    this.#options = options;
  }

  get nodes(): readonly string[] {
    return this.#nodes;
  }

  /** Links of a new node get the initial settings. Links of a removed node are dropped, from the partition too. */
  setNodes(nodes: readonly string[]): void {
    const before = this.#links;
    this.#nodes = nodes;
    this.#links = new Map();
    for (const [from, to] of orderedPairs(nodes)) {
      const name = pairName(from, to);
      const link = before.get(name) ?? { from, to, settings: restingLink, counts: noCounts, effect: null };
      this.#links.set(name, link);
      if (!before.has(name)) this.#apply(link, this.#initial);
    }
    if (this.partition !== null) {
      const groups = this.partition.groups.map((group) => group.filter((node) => nodes.includes(node)));
      const cut = this.partition.cut.filter((name) => this.#links.has(name));
      // A partition with no cut links left has ended.
      if (cut.length === 0) this.partition = null;
      else if (cut.length < this.partition.cut.length) this.partition = { ...this.partition, groups, cut };
    }
  }

  settings(from: string, to: string): LinkFaults {
    return this.#link(pairName(from, to)).settings;
  }

  set(from: string, to: string, change: Partial<LinkFaults>): void {
    const link = this.#link(pairName(from, to));
    const { bandwidth, ...others } = { ...link.settings, ...change };
    // Other kinds of node, and older nodes, never see this field.
    const settings: LinkFaults = bandwidth ? { ...others, bandwidth } : others;
    if (settings.latency?.kind === "uniform" && settings.latency.minMs > settings.latency.maxMs) {
      throw badInput("The smallest latency must not be above the largest.");
    }
    this.#apply(link, settings);
    if (!settings.blocked && !this.#options.keepsOpenedCuts) this.#forgetCut(pairName(from, to));
  }

  /** Blocks the links that the new partition cuts, and unblocks those of the one before. */
  makePartition(partition: PartitionState): void {
    for (const name of this.partition?.cut ?? []) this.#block(name, false);
    for (const name of partition.cut) this.#block(name, true);
    this.partition = partition;
  }

  /** Unblocks every link. With `all`, removes every other fault too. */
  heal(all: boolean): void {
    for (const link of this.#links.values()) {
      this.#apply(link, all ? restingLink : { ...link.settings, blocked: false });
    }
    this.partition = null;
  }

  snapshot(): LinkSnapshot {
    const settings = new Map([...this.#links].map(([name, link]) => [name, link.settings]));
    return { settings, partition: this.partition };
  }

  /** Links that are not in the snapshot stay as they are. */
  restore(snapshot: LinkSnapshot): void {
    for (const [name, link] of this.#links)
      this.#apply(link, snapshot.settings.get(name) ?? link.settings, true);
    this.partition = snapshot.partition;
    this.setNodes(this.#nodes);
  }

  /** Settings for the sender's network. Only links with a fault are included. */
  outgoing(from: string): Record<string, LinkFaults> {
    const links: Record<string, LinkFaults> = {};
    for (const link of this.#links.values()) {
      if (link.from === from && !isResting(link.settings)) links[link.to] = link.settings;
    }
    return links;
  }

  /** The sender has a new process, whose counts begin at zero. */
  senderStarted(from: string): void {
    for (const link of this.#links.values()) if (link.from === from) link.counts = noCounts;
  }

  count(from: string, counts: Readonly<Record<string, LinkCounts>>): void {
    for (const [to, next] of Object.entries(counts)) {
      const link = this.#links.get(pairName(from, to));
      if (link === undefined) continue;
      if (link.effect !== null) {
        const gained = {
          blocked: next.blocked - link.counts.blocked,
          lost: next.lost - link.counts.lost,
          delayed: next.delayed - link.counts.delayed,
        };
        if (gained.blocked + gained.lost + gained.delayed > 0) this.#effectChanged = true;
        link.effect.blocked += gained.blocked;
        link.effect.lost += gained.lost;
        link.effect.delayed += gained.delayed;
      }
      link.counts = next;
    }
  }

  /**
   * Totals of every link with a fault, if any has grown since the last call; otherwise null. Healed links are reported
   * for the last time.
   */
  takeEffect(): LabEventDetails["effect"] | null {
    const totals: LabEventDetails["effect"] = { blocked: {}, lost: {}, delayed: {} };
    for (const [name, link] of this.#links) {
      if (link.effect === null) continue;
      for (const what of ["blocked", "lost", "delayed"] as const) {
        if (link.effect[what] > 0) totals[what][name] = link.effect[what];
      }
      if (isResting(link.settings)) link.effect = null;
    }
    const changed = this.#effectChanged;
    this.#effectChanged = false;
    return changed ? totals : null;
  }

  list(): LinkState[] {
    return [...this.#links.values()].map(({ from, to, settings, counts }) => ({
      from,
      to,
      settings,
      counts,
    }));
  }

  #link(name: string): Entry {
    const link = this.#links.get(name);
    if (link === undefined) {
      throw new LabError(
        "unknown_node",
        `There is no link "${name}": it needs two different nodes of this cluster.`,
      );
    }
    return link;
  }

  #block(name: string, blocked: boolean): void {
    const link = this.#links.get(name);
    if (link !== undefined) this.#apply(link, { ...link.settings, blocked });
  }

  #apply(link: Entry, settings: LinkFaults, isOld = false): void {
    if (isResting(link.settings) && !isResting(settings)) link.effect = { blocked: 0, lost: 0, delayed: 0 };
    // Undo compares settings by identity, so equal ones do not replace those of the link.
    if (isOld || !isSameJson(link.settings, settings)) link.settings = settings;
    this.#options.onSet?.(link.from, link.to, link.settings);
  }

  #forgetCut(name: string): void {
    if (this.partition === null || !this.partition.cut.includes(name)) return;
    const cut = this.partition.cut.filter((other) => other !== name);
    this.partition = cut.length === 0 ? null : { ...this.partition, cut };
  }
}
