/**
 * The seeds that this node has not heard of yet.
 *
 * A silent seed may belong to a cluster with data, of which a node on an empty disk knows nothing else. A seed is heard
 * of when there is a record of its node. From then on that node is waited for by its name, or evicted. A seed may be
 * another spelling of the address in the record, such as `localhost`, so the host reports who answers at an address.
 */
import type { NodeId, TimeMs } from "../../../../ids.ts";
import { listed } from "../../../../text/listed.ts";
import type { Records } from "./records.ts";

const askInterval: TimeMs = 500;

/** The state of a node's seeds: see ./seed-reports. */
export interface SeedReport {
  readonly answered: readonly NodeId[];
  readonly silent: readonly string[];
}

export class Seeds {
  /** The node that has answered at each address; null while none has. */
  readonly #nodes: Map<string, NodeId | null>;
  /** The addresses at which the last attempt was refused, by either side. Only a real host reports that. */
  readonly #refused = new Set<string>();
  readonly #records: Records;
  readonly #ping: (address: string) => void;
  #report: SeedReport = { answered: [], silent: [] };
  /** The revision of the records for which `#report` was calculated. */
  #revision = -1;
  #askAt: TimeMs = 0;

  constructor(addresses: readonly string[], records: Records, ping: (address: string) => void) {
    this.#nodes = new Map(addresses.map((address) => [address, null]));
    this.#records = records;
    this.#ping = ping;
  }

  get silent(): readonly string[] {
    return this.report.silent;
  }

  get report(): SeedReport {
    const { all, revision } = this.#records;
    if (revision === this.#revision) return this.#report;
    this.#revision = revision;
    const nodesAt = (seed: string): NodeId[] =>
      all
        .filter(({ node, address }) => address === seed || node === this.#nodes.get(seed))
        .map(({ node }) => node);
    const seeds = [...this.#nodes.keys()];
    const silent = seeds.filter((seed) => nodesAt(seed).length === 0);
    return (this.#report = { answered: seeds.flatMap(nodesAt), silent });
  }

  answered(address: string, node: NodeId): void {
    if (this.#nodes.has(address)) this.#nodes.set(address, node);
    this.#refused.delete(address);
    this.#revision = -1;
  }

  unanswered(address: string, wasRefused: boolean): void {
    if (wasRefused && this.#nodes.has(address)) this.#refused.add(address);
    else this.#refused.delete(address);
  }

  /** What is wrong with the silent seeds of this node. A refusal comes first, because waiting does not end it. */
  troubleOf(node: NodeId): SeedTrouble {
    const refused = this.silent.filter((seed) => this.#refused.has(seed));
    if (refused.length === 0) return silenceOf(node, this.silent);
    return {
      problem: `${node} is refused a connection with ${itsSeeds(refused)}`,
      advice: `The log of ${node} says why: correct that setting.`,
    };
  }

  /** Tries the silent seeds. Membership does that only rarely once it has found any node. */
  ask(now: TimeMs): void {
    if (now < this.#askAt) return;
    this.#askAt = now + askInterval;
    for (const address of this.silent) this.#ping(address);
  }
}

/** "its seed a:1", or "its seeds a:1 and b:1". */
const itsSeeds = (seeds: readonly string[]): string =>
  `its ${seeds.length === 1 ? "seed" : "seeds"} ${listed(seeds)}`;

interface SeedTrouble {
  /** A sentence without its full stop. */
  readonly problem: string;
  /** What an operator can do. */
  readonly advice: string;
}

export const silenceOf = (node: NodeId, seeds: readonly string[]): SeedTrouble => ({
  problem: `${node} has no response from ${itsSeeds(seeds)}`,
  advice: `Start the missing nodes. If a seed is gone for good, restart ${node} without that --seed-node.`,
});
