/**
 * Keeps a majority of every Raft group in reach while a storm's `recover` asks the nodes. Without one, a recovery may
 * lose writes, and a correct core would be accused.
 */
import type { TimeMs } from "../../../../ids.ts";
import type { StormFault } from "../../../../scenario/plan/fault.ts";
import { strongSettingsOf } from "../../replication/strong-settings.ts";
import type { Scenario } from "../../../../scenario/schema.ts";

const linkPlaces: ReadonlySet<string> = new Set(["network", "loss", "latency"]);

/** How many nodes the fault takes out of reach. A fault of the links can cut off any number. */
function nodesHitBy({ places, isAway = false }: StormFault): number {
  if (places.some((place) => linkPlaces.has(place))) return Infinity;
  return Math.max(Number(isAway), places.filter((place) => place.startsWith("process ")).length);
}

/** Must be given the faults in the order of their beginnings. */
export class Majority {
  readonly #requestTimeout: TimeMs;
  readonly #repairMs: TimeMs;
  /** How many nodes may be away. A storm may pin any group to three voters. */
  readonly #spare: number;
  #absences: { readonly nodes: number; readonly until: TimeMs }[] = [];
  #neededUntil: TimeMs = 0;

  /** `repairMs`: how long a node that lost its disk needs to get its votes back. */
  constructor({ nodes, requestTimeout, replication }: Scenario["cluster"], repairMs: TimeMs) {
    this.#requestTimeout = requestTimeout;
    this.#repairMs = repairMs;
    this.#spare = Number(Math.min(nodes.length, strongSettingsOf(replication?.raft).voters) >= 3);
  }

  allows(fault: StormFault, at: TimeMs): boolean {
    this.#absences = this.#absences.filter(({ until }) => until > at);
    if (fault.needsMajority !== true && at >= this.#neededUntil) return true;
    return this.#absences.reduce((sum, { nodes }) => sum + nodes, nodesHitBy(fault)) <= this.#spare;
  }

  /** The fault is planned, and its nodes are back at `end`. */
  note(fault: StormFault, at: TimeMs, end: TimeMs): void {
    if (fault.needsMajority === true) {
      // A node that is paused gets the request when it goes on.
      const askedAt = Math.max(at, ...this.#absences.map(({ until }) => until));
      this.#neededUntil = askedAt + this.#requestTimeout;
    }
    const nodes = nodesHitBy(fault);
    if (nodes > 0) this.#absences.push({ nodes, until: end });
    if (fault.isLoss === true) this.#absences.push({ nodes: 1, until: end + this.#repairMs });
  }
}
