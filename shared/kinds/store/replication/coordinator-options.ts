/** What the coordinator and its paths for reads and writes work on. */
import type { NodeId } from "../../../ids.ts";
import type { ActorNames } from "./cleanup/actor-names.ts";
import type { HintedHandoff } from "./hinted-handoff.ts";
import type { Memory } from "./memory.ts";
import type { OperationLog } from "./operation-log.ts";
import type { PartOptions } from "./part.ts";

export interface CoordinatorOptions extends PartOptions {
  readonly operations: OperationLog;
  readonly hints: HintedHandoff;
  readonly memory: Memory;
  readonly writer: Pick<ActorNames, "nameFor">;
  /** Whether this node is starting, and has no proof yet that the other one reaches it. */
  readonly awaits: (other: NodeId) => boolean;
}
