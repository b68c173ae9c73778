/** The answers of the model of availability, in words. */
import type { NodeId } from "../../../../ids.ts";
import { asSentence, percent, plural } from "../../../../text/phrases.ts";
import { isStaying } from "../../replication/rebalance/records.ts";
import { type Availability, availabilityIn, type Protocol } from "./availability.ts";
import type { Margin } from "./margin.ts";
import type { Doubt, Failure } from "./outcome.ts";
import { type Shares, sharesOf } from "./shares.ts";
import { afterRemoval } from "./situation.ts";

/** A clause: "the link from node-1 to node-2 loses messages". */
export function describeDoubt(doubt: Doubt): string {
  switch (doubt.kind) {
    case "loss":
      return `the link from ${doubt.from} to ${doubt.to} loses messages`;
    case "latency":
      return `the link from ${doubt.from} to ${doubt.to} is slow`;
    case "rule":
      return `a message rule applies from ${doubt.from} to ${doubt.to}`;
    case "detection":
      return `failure detection has not settled on ${doubt.node}`;
    case "flapping":
      return `some probes of ${doubt.node} fail, so it may be declared dead`;
    case "overload":
      return `${doubt.node} is overloaded`;
    case "disk":
      return `the disk of ${doubt.node} has a fault`;
    case "starting":
      return `${doubt.node} is starting`;
    case "unheard":
      return `the lab has no connection to ${doubt.node}`;
    case "move":
      return `the nodes may disagree on the place of ${doubt.node} on the ring`;
    case "election":
      return "Raft is electing a leader";
    case "formation":
      return "the Raft groups are not formed yet";
    case "settings":
      return "the nodes may have different settings";
  }
}

/** A clause: "1 of 3 replicas can respond, and 2 are needed". */
export function describeFailure(failure: Failure): string {
  switch (failure.kind) {
    case "quorum":
    case "majority": {
      const { kind, responding, of, needed } = failure;
      const all = plural(of, kind === "quorum" ? "replica" : "voter");
      return `${responding} of ${all} can respond, and ${needed} ${needed === 1 ? "is" : "are"} needed`;
    }
    case "forward":
      return `they are forwarded to ${failure.to}, which cannot respond`;
    case "move":
      return "the ring is changing, and too few of the old or the new owners can respond";
    case "leader":
      return failure.leader === null
        ? "no leader can be reached"
        : `the leader, ${failure.leader}, cannot be reached`;
    case "leaving":
      return "a leaving node refuses its clients";
    case "no owner":
      return "no owner that could coordinate them can be reached";
  }
}

/** "1 more node may fail." Null when requests fail already. */
export function describeMargin(margin: Margin): string | null {
  if (margin.is === "lost") return null;
  if (margin.is === "unknown")
    return `It is not known how many more nodes may fail: ${describeDoubt(margin.doubt)}.`;
  const { nodes, isLowerBound } = margin;
  if (nodes === 0) return "One more failed node may be too many.";
  return asSentence(`${isLowerBound ? "at least " : ""}${plural(nodes, "more node")} may fail`);
}

const someKeys = (share: number, protocol: Protocol): string => {
  const keys = protocol === "raft" ? "strong keys" : "keys";
  if (share > 1 - 1e-9) return `all ${keys}`;
  if (protocol === "raft") return `some ${keys}`;
  return `${share < 0.01 ? "under 1 %" : percent(Math.min(share, 0.99))} of the ${keys}`;
};

/** A clause: "reads and writes fail for 20 % of the keys". Null when none certainly fail. */
export function describeShares(
  { failing: { read, write } }: Shares,
  protocol: Protocol,
  verb: "fail" | "would fail",
): string | null {
  const [reads, writes] = [someKeys(read, protocol), someKeys(write, protocol)];
  if (read === 0) return write === 0 ? null : `writes ${verb} for ${writes}`;
  if (write === 0) return `reads ${verb} for ${reads}`;
  return reads === writes
    ? `reads and writes ${verb} for ${reads}`
    : `reads ${verb} for ${reads}, and writes for ${writes}`;
}

/** A few words for a node without which requests that work now would fail through every node. Otherwise null. */
export function describeNeed(availability: Availability, node: NodeId): string | null {
  const protocol = availability.protocols.find((each) => availability.boundsOf(each).needed.includes(node));
  if (protocol === undefined) return null;
  return protocol === "ring" ? "needed for a quorum" : "needed for Raft’s majority";
}

/** Warns of too few replicas, and of requests that would fail, after the removal of a node. Otherwise null. */
export function describeRemoval(availability: Availability, node: NodeId): string | null {
  const { situation, protocols } = availability;
  const hasLeader = protocols.includes("raft") && availability.boundsOf("raft").most >= 0;
  const after = availabilityIn(afterRemoval(situation, node, hasLeader));
  const { n } = situation.replication;
  const staying = after.situation.places.filter(isStaying).length;
  const shortage =
    protocols.includes("ring") && staying < n
      ? [`only ${plural(staying, "node")} would remain, and each key should have ${plural(n, "replica")}`]
      : [];
  const failures = protocols.flatMap(
    (protocol) => describeShares(sharesOf(after, protocol), protocol, "would fail") ?? [],
  );
  const [first, ...rest] = [...shortage, ...failures];
  return first === undefined ? null : [`Without ${node}, ${first}.`, ...rest.map(asSentence)].join(" ");
}
