/** What an algorithm assumes, in a few words each. */
import { plural } from "../../../text/phrases.ts";
import type { Described } from "./session.ts";

export const linkWords = {
  fifo: "Messages arrive in the order sent (FIFO)",
  unordered: "Messages arrive, in any order",
  lossy: "Messages may be lost or duplicated",
} as const;

export function assumptionsOf({ assumptions, nodes }: Described): string[] {
  const { links, maxDelay, crashes, restarts, traitors } = assumptions;
  const crashing = crashes >= nodes.length ? "Any node" : `Up to ${plural(crashes, "node")}`;
  return [
    linkWords[links],
    maxDelay === null ? "A message may take any time" : `A message takes at most ${maxDelay} ms`,
    crashes === 0 ? "No node crashes" : `${crashing} may crash${restarts ? " and restart" : " permanently"}`,
    ...(traitors === 0 ? [] : [`Up to ${plural(traitors, "node")} may lie`]),
  ];
}
