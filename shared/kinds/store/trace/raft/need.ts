/** What an open strong request still needs: a leader, a majority, or the news of either. */
import type { TimeMs } from "../../../../ids.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { handPeriod, isOutstanding, momentAfter } from "../../../../trace/hand.ts";
import { modelAt } from "../../../../trace/state/model.ts";
import { isDown } from "../../../../trace/faults/processes.ts";
import type { Need, OpenRequest } from "../../../../trace/reader.ts";
import { requestOf } from "../../../../trace/clients/requests.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";
import { type StrongFlow, strongFlowOf } from "./flow.ts";
import { matchOf, nodeOf, type RaftMember } from "./state.ts";

type Words = Omit<Need, "helpful">;

/** These are not listed by hand, and travel when time passes. */
const unlisted = ["HEARTBEAT", "HEARTBEAT_ACK"];

/** The listed messages of a group between two times. Most name no request. */
export const groupSends = (eventLog: EventLog, group: number, from: TimeMs, to: TimeMs): RecordedEvent[] =>
  eventLog.lanes
    .flatMap((node) => eventLog.lane(node).slice(...eventLog.span(node, from, to)))
    .filter(
      (each) =>
        each.type === "send" &&
        each.op === "consensus" &&
        fieldOf(each, "group") === group &&
        !unlisted.includes(each.name),
    );

/** False for a message that only brings another request to the leader. */
export function mayServe(send: RecordedEvent, began: RecordedEvent): boolean {
  if (send.name === "PROPOSE") return fieldOf(send, "requests")?.includes(requestOf(began) ?? "") === true;
  return send.name !== "READ_INDEX" || (began.op === "get" && send.node === began.node);
}

export function strongNeedOf(eventLog: EventLog, request: OpenRequest): Need {
  const { began, until } = request;
  const [flow, now] = [strongFlowOf(eventLog, requestOf(began)!)!, momentAfter(until)];
  const { raft, nodes } = modelAt(eventLog, until);
  const memberAt = (node: string | null | undefined) =>
    raft.members.find(
      (each) => each.group === flow.group && each.node === node && !isDown(nodes.get(each.node)!.status),
    );
  const since = Math.min(began.at, handPeriod(eventLog, now)?.began.at ?? began.at);
  const helpful = groupSends(eventLog, flow.group, since, now.at).filter((send) => mayServe(send, began));
  const [own, { decided }] = [memberAt(began.node), flow];
  const leader = memberAt(own?.leader);
  if (decided !== undefined && decided.at <= now.at) return { ...newsNeed(began, decided), helpful };
  if (own === undefined)
    return {
      label: "waits for the Raft group",
      sentence: `${began.node} is not in a Raft group yet.`,
      helpful,
    };
  if (leader?.role !== "leader") {
    const deliverable = helpful.filter(({ peer }) => memberAt(peer) !== undefined);
    const pending = deliverable.filter((send) => isOutstanding(eventLog, send, now));
    const running = [...nodes.keys()].flatMap((node) => memberAt(node) ?? []);
    const needsCommand =
      raft.isManual === true &&
      !running.some((member) => member.term >= own.term && mayLead(member, pending));
    return {
      label: needsCommand ? "waits for a leader: start an election" : "waits for a leader",
      sentence: `${began.node} knows no current leader, and waits for the result of an election.${needsCommand ? " Elections are manual, so start one." : ""}`,
      helpful: deliverable,
      needsCommand,
    };
  }
  const need = began.op === "get" ? readNeed(flow, leader, now.at) : writeNeed(request, leader);
  return {
    label: `waits for the leader ${leader.node}`,
    sentence: `The leader ${leader.node} has not accepted the request yet.`,
    ...need,
    helpful,
  };
}

/** Whether a member leads, or can still get a vote. Without an election timer, a beaten candidate stays a candidate. */
function mayLead({ node, role, term }: RaftMember, pending: readonly RecordedEvent[]): boolean {
  if (role === "leader" || role === "follower") return role === "leader";
  // The first election of a group is repeated by a timer.
  if (term === (role === "candidate" ? 1 : 0)) return true;
  const request = role === "candidate" ? "VOTE" : "PRE_VOTE";
  return pending
    .filter((send) => role === "pre-candidate" || fieldOf(send, "term") === term)
    .some((send) =>
      send.name === request
        ? send.node === node
        : send.name === `${request}_REPLY` && send.peer === node && fieldOf(send, "granted") === true,
    );
}

const newsNeed = (began: RecordedEvent, { node }: RecordedEvent): Words =>
  began.op === "get"
    ? {
        label: "waits for the read index",
        sentence: `${node} has confirmed the read. ${began.node} needs that response, and the log up to the read index.`,
      }
    : {
        label: "waits to hear of the commit",
        sentence: `${node} has committed the write, but ${began.node} has not heard of that.`,
      };

/** Null until the leader has the read. */
function readNeed({ began, steps }: StrongFlow, { node }: RaftMember, now: TimeMs): Words | null {
  const hasArrived = steps.some(({ last }) => last?.name === "READ_INDEX" && last.at <= now);
  if (node !== began.node && !hasArrived) return null;
  return {
    label: "waits for a round of heartbeats",
    sentence: `A majority must confirm that ${node} still leads, in a round of heartbeats. Heartbeats are delivered only while time passes, and after the waiting messages on their link.`,
  };
}

/** Null until the leader has the entry. */
function writeNeed({ began, events }: OpenRequest, leader: RaftMember): Words | null {
  const append = events.findLast(({ name, node }) => name === "raft-append" && node === leader.node);
  if (append === undefined) return null;
  const { index = 0, entries = [] } = detailOf(append, "raft-append");
  const entry = index + entries.findIndex(({ request }) => request === requestOf(began));
  const voters = leader.configuration.voters.map(nodeOf);
  const have = voters.filter((node) => node === leader.node || matchOf(leader, node) >= entry).length;
  const needed = Math.floor(voters.length / 2) + 1;
  // A majority does not commit an entry of an earlier term, or one during a change of voters.
  if (have >= needed)
    return {
      label: "waits for the commit",
      sentence: `The leader ${leader.node} has not committed the entry yet.`,
    };
  return {
    label: `waits, ${have} of ${needed} acks for a majority`,
    sentence: `The leader ${leader.node} has counted ${have} of the ${needed} acks that make a majority.`,
  };
}
