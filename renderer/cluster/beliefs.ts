/** Compares the nodes' beliefs about each other with what the lab knows, and with each other. */
import type { NodeStatus } from "../../shared/contract/state.ts";
import type { MemberStatus } from "../../shared/trace/names.ts";
import { plural } from "../base/words.ts";

/**
 * - `agrees`: the belief equals what the lab knows.
 * - `behind`: the node is gone or paused, and this observer has not noticed it yet.
 * - `wrong`: the node runs, but this observer suspects it or thinks it is dead.
 */
export type Verdict = "agrees" | "behind" | "wrong";

/** Other nodes cannot distinguish a pause from a crash, so suspecting a paused node is not wrong. */
export function verdictOn(truth: NodeStatus, belief: MemberStatus): Verdict {
  switch (truth) {
    case "starting":
    case "running":
      return belief === "alive" ? "agrees" : "wrong";
    case "paused":
    case "stopping":
      return belief === "alive" ? "behind" : "agrees";
    case "stopped":
    case "killed":
    case "failed":
      return belief === "dead" || belief === "left" ? "agrees" : "behind";
  }
}

export function verdictText(verdict: Verdict, belief: MemberStatus): string {
  switch (verdict) {
    case "agrees":
      return "fits the truth";
    case "behind":
      return belief === "suspect" ? "only suspected so far" : "not noticed yet";
    case "wrong":
      return belief === "suspect" ? "suspected though it runs" : `taken for ${belief} though it runs`;
  }
}

/** True when running observers disagree about a node. */
export function isSplit(beliefs: readonly MemberStatus[]): boolean {
  return new Set(beliefs).size > 1;
}

export interface Doubt {
  readonly suspect: number;
  readonly dead: number;
}

/** "2 think it is dead" (short: "2 say dead"): the worst belief about a node. Null when no other node doubts it. */
export function doubtText({ suspect, dead }: Doubt, isShort = false): string | null {
  if (dead > 0)
    return isShort ? `${plural(dead, "says", "say")} dead` : `${plural(dead, "thinks", "think")} it is dead`;
  if (suspect > 0) return plural(suspect, "suspects", "suspect") + (isShort ? "" : " it");
  return null;
}
