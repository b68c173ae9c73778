/** The cluster of a scenario whose nodes are real servers. */
import { isSystemKind } from "../kind.ts";
import type { SystemInfo } from "../schema.ts";
import type { Scenario } from "../../../scenario/schema.ts";

/** What a scenario knows of its system, once the system file has been read. */
export interface NamedSystem {
  readonly info: SystemInfo;
  /** All that it would run, each as one line. */
  readonly commands: readonly string[];
  /** How long a node may take to start. */
  readonly readyMs: number;
}

export const isSystem = ({ kind }: Pick<Scenario["cluster"], "kind">): boolean => isSystemKind(kind);
