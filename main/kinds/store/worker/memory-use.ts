/** What fills a node's memory, and how to make room. The log, refusals, status and metrics all show these figures. */
import type { NodeId } from "../../../../shared/ids.ts";
import type { ReplicationSettings } from "../../../../shared/kinds/store/replication/settings.ts";
import { formatDuration } from "../../../../shared/text/settings/phrases.ts";
import { listed } from "../../../../shared/text/listed.ts";
import { bytesText } from "../../../../shared/text/size.ts";
import { largerHeap } from "../../../files/installation.ts";

/** The parts of a node's data, by their names in the API, with their words. */
const partWords = {
  live: "live data",
  tombstones: "tombstones",
  hints: "hints",
  awaiting_cleanup: "keys that await cleanup",
  /** What the node knows of the cluster, and of the last tombstones that it has purged. It has a bound of its own. */
  metadata: "metadata",
} as const;

export type MemoryPart = keyof typeof partWords;

export interface MemoryUse {
  /** The sum of the parts. */
  readonly bytes: number;
  readonly limit_bytes: number;
  readonly parts: Readonly<Record<MemoryPart, number>>;
}

/** From this share of the limit on, a node and `cluster status` warn. */
export const warningShare = 0.8;

const bySize = ({ parts }: MemoryUse): MemoryPart[] =>
  (Object.keys(partWords) as MemoryPart[]).sort((a, b) => parts[b] - parts[a]);

/** Parts below a hundredth of the whole are left out. */
export function describeContents(use: MemoryUse): string {
  const shown = bySize(use).filter((part) => use.parts[part] >= use.bytes / 100);
  const parts = listed(shown.map((part) => `${bytesText(use.parts[part])} of ${partWords[part]}`));
  return `It holds ${parts}, and its limit is ${bytesText(use.limit_bytes)}.`;
}

export interface Circumstances extends Pick<
  ReplicationSettings,
  "tombstoneLifetime" | "hintLifetime" | "autoCleanup"
> {
  /** The nodes for which hints wait. */
  readonly hinted: readonly NodeId[];
}

const remedies: Readonly<Record<Exclude<MemoryPart, "metadata">, (circumstances: Circumstances) => string>> =
  {
    live: ({ autoCleanup }) =>
      `Delete data, or spread eventual keys over more nodes${autoCleanup ? "" : ' and then run "lightcone cluster cleanup"'}.`,
    tombstones: ({ tombstoneLifetime }) =>
      `Tombstones are purged after ${formatDuration(tombstoneLifetime)} if all members run, but not within a day if the key had an Idempotency-Key. Wait, or lower tombstoneLifetime on all nodes, but keep it above any message’s delay.`,
    hints: ({ hinted, hintLifetime }) =>
      `The hints are for ${listed(hinted)}, and expire after ${formatDuration(hintLifetime)}. Start each missing node, or evict it if it is gone for good.`,
    awaiting_cleanup: () => 'Run "lightcone cluster cleanup".',
  };

/** The remedy for the largest part, and for each other one that would free a quarter without deleting data. */
export function adviceFor(use: MemoryUse, circumstances: Circumstances): string {
  const [largest, ...others] = bySize(use).filter((part) => part !== "metadata");
  const parts = [largest!, ...others.filter((part) => part !== "live" && use.parts[part] >= use.bytes / 4)];
  const heap = `A restart with a larger heap also makes room (${largerHeap("MEGABYTES")}).`;
  return [...parts.map((part) => remedies[part](circumstances)), heap].join(" ");
}
