/** The options of the rebalancer and its parts: the node, its view of the ring, and the data that it holds. */
import type { NodeId } from "../../../../ids.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { Handover } from "../handover.ts";
import type { PartOptions } from "../part.ts";
import type { Actor } from "../actor.ts";
import type { MissedPurges } from "./missed-purges.ts";
import type { Placements } from "./placements.ts";
import type { Records } from "./records.ts";
import type { SeedReports } from "./seed-reports.ts";
import type { OldCopy } from "./old-copy.ts";
import type { Seeds } from "./seeds.ts";
import type { PurgeHistory } from "./purge-history.ts";
import type { Start } from "./start.ts";
import type { ResyncWaits } from "./resync-waits.ts";
import type { Witnesses } from "./witnesses.ts";
import type { HeldRows } from "./held-rows.ts";
import type { Quarantine } from "./quarantine.ts";
import type { ZoneChanges } from "./zone-changes.ts";

export interface RebalanceOptions extends PartOptions {
  readonly address: string;
  readonly zone: string | undefined;
  readonly zoneChanges: ZoneChanges;
  readonly records: Records;
  readonly placements: Placements;
  readonly handover: Handover;
  readonly quarantine: Quarantine;
  readonly missed: MissedPurges;
  readonly purges: PurgeHistory;
  readonly start: Start;
  readonly witnesses: Witnesses;
  readonly oldCopy: OldCopy;
  /** Ends the work in flight that has read this node's keys. */
  readonly abandonWork: (fx: ReplicationEffects) => void;
  readonly held: HeldRows;
  readonly waits: ResyncWaits;
  readonly writer: Actor;
  /** A name for this node's disk, used if the disk is new. */
  readonly disk: string;
  /** True when there are no other nodes to look for, so that the node serves at once. */
  readonly isAlone: boolean;
  readonly seeds: Seeds;
  readonly seedReports: SeedReports;
  /** What the host knows about the cluster's past: see `StoreSettings`. */
  readonly clusterAge: "new" | "existing" | undefined;
  /** True when the node stored data in an earlier life. */
  readonly hasServed: boolean;
  /** True when that data is lost, or a part of it. */
  readonly hasLost: boolean;
  /** Members that are alive or suspected, without this node, by name. */
  readonly audience: () => readonly NodeId[];
}
