/** The sentences about a client's strong request, at the node that was asked and at the leader. */
import type { NodeId } from "../../../../../ids.ts";
import type { Decided } from "../../raft-decided.ts";
import { nodeIn, nodeOf } from "../state.ts";
import { listedNodes, nodesHave, type Wording } from "./wording.ts";

export const confirmedWording = ({ answered }: Decided<"read-confirmed">): Wording => ({
  kind: "read-confirmed",
  action: "confirms the read",
  reason:
    answered === undefined
      ? "its lease as leader has not expired"
      : `${nodesHave(answered)} confirmed that it still leads, which is a majority`,
  ends: "request",
});

export const localReadWording: Wording = {
  kind: "read-locally",
  action: "responds from its local state",
  reason: "reads are local, so it asks no other node",
  ends: "request",
};

export const proposedAgainWording = (
  { leader, cause }: Decided<"proposed-again">,
  node: NodeId,
): Wording => ({
  kind: "proposed-again",
  action: nodeOf(leader) === node ? "appends a write again" : `sends a write to ${nodeOf(leader)} again`,
  reason:
    cause === "unanswered"
      ? "it has not learned in time that the write is committed"
      : "an entry of a later term is committed, and the write is not",
});

function failureReason({ cause, isRead, leader, holders }: Decided<"request-failed">, node: NodeId): string {
  switch (cause) {
    case "not-founded":
      return "the Raft group was not formed in time";
    case "not-leader":
      return "it is not the leader, and the client forbids forwarding";
    case "no-leader":
      return "the request has timed out, and it knows no leader";
    case "compare":
      return "the key does not have the value or version that the client expects";
    case "snapshot":
      return "it has caught up by a snapshot, and cannot determine whether the snapshot contains the write";
    case "left":
      return "it has left the Raft group";
    case "timeout":
      if (holders !== undefined)
        return `the request has timed out, and its entry is acknowledged only by ${listedNodes(holders)}`;
      if (nodeIn(leader) !== node)
        return `no confirmation has come from the leader ${nodeIn(leader)} in time`;
      return isRead
        ? "it could not confirm in time that it still leads"
        : "it could not commit the write in time";
  }
}

export function failedWording(decided: Decided<"request-failed">, node: NodeId): Wording {
  const { cause, isRead } = decided;
  const verb = cause === "not-leader" || cause === "compare" ? "refuses" : "abandons";
  return {
    kind: "request-failed",
    action: `${verb} the ${isRead ? "read" : "write"}`,
    reason: failureReason(decided, node),
    ends: "request",
  };
}
