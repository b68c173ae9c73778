/**
 * The seeds of the seeds. An empty seed proves nothing while one of its own seeds, which may have data, is silent.
 *
 * So a node that has not found a cluster sends the state of its seeds with its records. A stored record is no
 * substitute for this report, because its node may have found a cluster since. The report is not a part of the record:
 * each change would raise the version, until it outranks the record of a lost disk, and costs the node its place.
 */
import type { NodeId } from "../../../../ids.ts";
import type { Records } from "./records.ts";
import type { SeedReport, Seeds } from "./seeds.ts";

/** `node` has no response from these seeds. */
export interface Silence {
  readonly node: NodeId;
  readonly seeds: readonly string[];
}

interface SeedReportsOptions {
  readonly node: NodeId;
  readonly records: Records;
  readonly seeds: Seeds;
  readonly audience: () => readonly NodeId[];
}

export class SeedReports {
  readonly #options: SeedReportsOptions;
  /** The latest report of each node in this life. */
  readonly #reports = new Map<NodeId, SeedReport>();

  constructor(options: SeedReportsOptions) {
    this.#options = options;
  }

  get wireFields(): { readonly seeds?: SeedReport } {
    const { node, records, seeds } = this.#options;
    return records.get(node)?.seeksCluster ? { seeds: seeds.report } : {};
  }

  heard(from: NodeId, report: SeedReport | undefined): void {
    if (Array.isArray(report?.answered) && Array.isArray(report.silent)) this.#reports.set(from, report);
    else this.#reports.delete(from);
  }

  /** The nearest node that misses a seed, among this node, its seeds, theirs, and so on. Null when all have answered. */
  get silence(): Silence | null {
    const { node: self, records, seeds, audience } = this.#options;
    const reached = new Map<NodeId, SeedReport>([[self, seeds.report]]);
    for (const [node, { answered, silent }] of reached) {
      if (silent.length > 0) return { node, seeds: silent };
      for (const seed of answered) {
        const record = records.get(seed);
        // A member of a ring is waited for by the moves, or evicted.
        if (reached.has(seed) || (record !== undefined && !record.seeksCluster)) continue;
        const report = this.#reports.get(seed);
        if (report === undefined || (report.silent.length > 0 && !audience().includes(seed)))
          return { node, seeds: [record?.address ?? seed] };
        reached.set(seed, report);
      }
    }
    return null;
  }
}
