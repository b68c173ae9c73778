/** The Raft groups at one moment, as only the lab can see them: with all members at once. */
import type { SessionModel } from "../../../../trace/state/model.ts";
import { isDown } from "../../../../trace/faults/processes.ts";
import type { RaftConfiguration, RaftMember, RaftState } from "./state.ts";

export interface RaftGroup {
  readonly number: number;
  /** In the order of the lanes. A member whose node is down is as it was last. */
  readonly members: readonly RaftMember[];
  /** Null when nobody leads. A node that is cut off or paused may still believe that it leads an earlier term. */
  readonly leader: RaftMember | null;
  /** That of the leader, or else of the member with the highest commit index. */
  readonly configuration: RaftConfiguration;
  /** The nodes of a joined cluster that the lab cannot reach. Each may have any role by now. */
  readonly unheard: readonly string[];
}

export const groupOfKey = ({ splits }: Pick<RaftState, "splits">, key: string): number =>
  splits.filter((first) => first <= key).length;

export function groupsOf({ raft, nodes }: Pick<SessionModel, "raft" | "nodes">): RaftGroup[] {
  const inOrder = [...nodes.keys()].flatMap((node) => raft.members.filter((member) => member.node === node));
  const takesPart = ({ node, violation }: RaftMember) => {
    const { status } = nodes.get(node)!;
    return violation === null && status !== "starting" && !isDown(status);
  };
  const unheard = [...nodes].flatMap(([node, { status }]) => (status === "unreachable" ? node : []));
  const groups = Array.from(
    Map.groupBy(inOrder, ({ group }) => group),
    ([number, members]) => {
      const [newest] = members.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term);
      const leader = newest !== undefined && takesPart(newest) ? newest : null;
      const { configuration } = leader ?? members.toSorted((a, b) => b.commit - a.commit)[0]!;
      return { number, members, leader, configuration, unheard };
    },
  );
  return groups.sort((a, b) => a.number - b.number);
}

/** The keys of a group, in words. */
export function describeRange({ splits }: RaftState, group: number): string {
  const [from, to] = [splits[group - 1], splits[group]];
  if (from === undefined) return to === undefined ? "all strong keys" : `keys before ${to}`;
  return to === undefined ? `keys from ${from} on` : `keys from ${from} and before ${to}`;
}

/** "leader" or "leads groups 0, 2"; null for a node that leads nothing. */
export function describeLedGroups(groups: readonly RaftGroup[], node: string): string | null {
  const led = groups.filter(({ leader }) => leader?.node === node).map(({ number }) => number);
  if (led.length === 0) return null;
  return groups.length === 1 ? "leader" : `leads ${led.length === 1 ? "group" : "groups"} ${led.join(", ")}`;
}

/** Whether the node believes that it leads, although another one leads a later term. */
export const isStaleLeaderIn = ({ members, leader }: RaftGroup, node: string): boolean =>
  members.some(
    (member) => member.node === node && member.role === "leader" && member.term < (leader?.term ?? 0),
  );
