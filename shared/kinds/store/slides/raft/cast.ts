/** The members of a shot's first Raft group: the role and the vote of each, and the event that gave it to them. */
import type { NodeId } from "../../../../ids.ts";
import { type NodeTone, nodeTone } from "../../../../pictures/story/tones.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { modelAt } from "../../../../trace/state/model.ts";
import { isDown, turnOf } from "../../../../trace/faults/processes.ts";
import { groupsOf } from "../../trace/raft/groups.ts";
import type { RaftMember } from "../../trace/raft/state.ts";
import type { Shot } from "../../../../pictures/slides/shot.ts";
import { fieldOf } from "../../../../events/typed.ts";

export interface Actor {
  readonly node: NodeId;
  readonly tone: NodeTone;
  readonly member: RaftMember;
  readonly isDown: boolean;
  readonly isLeader: boolean;
  /** Like "leader" and "term 2". Empty for a follower. */
  readonly role: readonly string[];
  /** The other node for which it voted in the newest term of the group. */
  readonly vote: NodeId | null;
  /** Its last change of role, or the end of its process. */
  readonly event: number;
}

export const isOfFirstGroup = (event: RecordedEvent): boolean =>
  event.type === "local" && fieldOf(event, "group") === 0;

export function castOf({ eventLog }: Pick<Shot, "eventLog">): Actor[] {
  const model = modelAt(eventLog, null);
  const members = groupsOf(model)[0]?.members ?? [];
  const newest = Math.max(...members.map(({ term }) => term));
  return members.map((member) => {
    const { node, role, term, vote } = member;
    const { status } = model.nodes.get(node)!;
    const isGone = isDown(status) || status === "starting";
    const event = isGone
      ? eventLog.lab.findLast((each) => turnOf(each, () => undefined)?.node === node)
      : eventLog.lane(node).findLast((each) => each.name === "raft-role" && isOfFirstGroup(each));
    return {
      node,
      tone: nodeTone(node, eventLog.lanes),
      member,
      isDown: isGone,
      isLeader: !isGone && role === "leader",
      role: isGone ? ["down"] : role === "follower" ? [] : [role, `term ${term}`],
      vote: !isGone && term === newest && vote !== node ? vote : null,
      event: (event ?? eventLog.lane(node).at(-1)!).id,
    };
  });
}

export const roleColour = (actor: Actor): string =>
  actor.isLeader ? "consensus" : actor.isDown ? "text-3" : "text-2";

export const noGroup = "This run has no Raft group";
