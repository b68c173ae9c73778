/** What the model of availability (./availability.ts) says about a request. */
import type { NodeId } from "../../../../ids.ts";

export type Operation = "read" | "write";
export const operations: readonly Operation[] = ["read", "write"];

/** Why an outcome cannot be known. */
export type Doubt =
  | { readonly kind: "loss" | "latency" | "rule"; readonly from: NodeId; readonly to: NodeId }
  /**
   * - `detection`: the beliefs about the node are about to change. `flapping`: they may change at any time.
   * - `unheard`: the lab has no connection to it. `move`: it is not known how far its join, leave or resync has come.
   */
  | {
      readonly kind: "detection" | "flapping" | "overload" | "disk" | "starting" | "unheard" | "move";
      readonly node: NodeId;
    }
  | { readonly kind: "election" | "formation" | "settings" };

export type Failure =
  /** Only so many replicas or voters respond, the coordinator or the leader included. */
  | {
      readonly kind: "quorum" | "majority";
      readonly responding: number;
      readonly of: number;
      readonly needed: number;
    }
  /** The request is forwarded to an owner that is believed to be alive, but does not respond. */
  | { readonly kind: "forward"; readonly to: NodeId }
  /** While the ring changes, a write also needs the former or future owners. */
  | { readonly kind: "move" }
  | { readonly kind: "leader"; readonly leader: NodeId | null }
  | { readonly kind: "leaving" | "no owner" };

export type Outcome =
  /** `responding` of the key's replicas or of the group's voters. Fallback nodes are not among them. */
  | { readonly is: "working"; readonly responding: readonly NodeId[]; readonly of: number }
  | { readonly is: "failing"; readonly failure: Failure }
  | { readonly is: "unknown"; readonly doubt: Doubt };

export const failing = (failure: Failure): Outcome => ({ is: "failing", failure });
export const unknown = (doubt: Doubt): Outcome => ({ is: "unknown", doubt });

/** The outcome of a request that may have any of these. `doubt` says why there are several. */
export function agreed(possible: readonly Outcome[], doubt: Doubt | undefined): Outcome {
  const first = possible.find(({ is }) => is === "unknown") ?? possible[0]!;
  return first.is === "unknown" || possible.every(({ is }) => is === first.is) ? first : unknown(doubt!);
}
