/** What the handlers of the lab's commands work on. */
import type { CommandParams, LabState } from "../../shared/contract/contract.ts";
import type { Continuation } from "../../shared/lab/hand/continue/continuation.ts";
import type { Sessions } from "../sessions/sessions.ts";
import type { SqlQueries } from "../sessions/sql/queries.ts";
import type { Cluster } from "./cluster.ts";
import type { Clusters } from "./clusters.ts";
import type { Studio } from "./studio.ts";
import type { Transfers } from "./transfers.ts";

/** `cluster` is the running one. */
export interface CommandContext {
  readonly cluster: () => Cluster;
  /** The cluster that repeats steps beside it. */
  readonly unseen: () => Cluster | null;
  readonly continuation: Continuation;
  readonly sessions: Sessions;
  readonly state: () => LabState;
  readonly clusters: Clusters;
  readonly newCluster: (params: CommandParams<"cluster.new">) => Promise<void>;
  readonly joinCluster: (params: CommandParams<"cluster.join">) => Promise<void>;
  readonly cancelJoin: () => void;
  readonly resumeCluster: (name: string, allowCode?: readonly string[]) => Promise<void>;
  readonly studio: Studio;
  readonly queries: SqlQueries;
  /** The folder for collected cluster snapshots. */
  readonly snapshotsDir: string;
  readonly transfers: Transfers;
}
