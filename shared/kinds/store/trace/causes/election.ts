/** Explains a new Raft leader: what had become of the one before it, who voted, and who refused. */
import { claimedCause, nodeList } from "../../../../explain/causes/cause.ts";
import { type Draft, type Inquiry, is } from "../../../../explain/explanation.ts";
import { stallOf } from "../../../../explain/causes/undelivered.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";
import { unreadinessOf } from "./absence.ts";
import { keptInGroup, pastOf, separationOf } from "./majority.ts";
import { nodeOf } from "../raft/state.ts";

export function explainElection(inquiry: Inquiry, elected: RecordedEvent): Draft {
  const [{ node }, { group = 0, term = 0 }] = [elected, detailOf(elected, "raft-role")];
  const past = pastOf(inquiry, elected, group);
  const votes = past.filter(
    (each) =>
      each.type === "receive" &&
      detailOf(each, "VOTE_REPLY").granted === true &&
      fieldOf(each, "term") === term,
  );
  const voters = votes.flatMap(({ peer }) => peer ?? []);
  const won = claiming(
    `${node} won the election for term ${term}${voters.length === 0 ? "" : `: ${nodeList(voters)} voted for it`}.`,
    is(elected, { has: { role: "leader", term } }),
    ...votes.map((vote) => is(vote, { node, has: { granted: true, term } })),
  );
  const { answer, sentences } = describeVacancy(
    inquiry,
    past.filter((each) => (fieldOf(each, "term") ?? term) < term),
    elected,
  );
  return {
    question: `Why did ${node} become the leader?`,
    answer: [...answer, won],
    sentences: inquiry.inTime([
      ...sentences,
      ...describeRefusals(inquiry, past, term),
      ...[...votes, elected].map((each) => inquiry.tell(each)),
    ]),
  };
}

/** The votes that the new leader was refused, and that it refused its rivals, in its election and a failed one just before. */
function describeRefusals(inquiry: Inquiry, past: readonly RecordedEvent[], won: number): Sentence[] {
  const led = past
    .map((each) => detailOf(each, "raft-role"))
    .findLast(({ leader, term = won }) => leader != null && term < won);
  const first = Math.max(won - 1, (led?.term ?? 0) + 1);
  return past.flatMap((reply) => {
    const { refusal, term = 0 } = detailOf(reply, "VOTE_REPLY");
    if (refusal === undefined || reply.type === "lost" || term < first) return [];
    return inquiry.tell(reply, is(reply, { has: { refusal } }));
  });
}

/** `past`: the events of the new leader in earlier terms. */
function describeVacancy(
  inquiry: Inquiry,
  past: readonly RecordedEvent[],
  elected: RecordedEvent,
): Pick<Draft, "sentences"> & { answer: Sentence[] } {
  const [{ eventLog }, { node }] = [inquiry, elected];
  const known = past.findLast((each) => detailOf(each, "raft-role").leader != null);
  if (known === undefined) {
    const first = claiming(`${node} knew of no earlier leader.`, {
      kind: "none",
      of: { node, type: "receive", name: "HEARTBEAT", has: { group: fieldOf(elected, "group") ?? 0 } },
      before: elected.id,
    });
    return { answer: eventLog.isPart ? [] : [first], sentences: [] };
  }
  const member = detailOf(known, "raft-role").leader!;
  const old = nodeOf(member);
  const heard =
    past.findLast(
      ({ type, name, peer }) =>
        type === "receive" &&
        (old === node
          ? name === "HEARTBEAT_ACK"
          : peer === old && ["HEARTBEAT", "TIMEOUT_NOW"].includes(name)),
    ) ?? known;
  const isHandedOver = heard.name === "TIMEOUT_NOW";
  const others = old === node ? eventLog.lanes : [old];
  const campaign = past.findLast((each) => detailOf(each, "raft-role").role === "pre-candidate") ?? elected;
  const lastContact = (peers: readonly string[]) =>
    lastHeartbeat(inquiry, old === node ? "HEARTBEAT_ACK" : "HEARTBEAT", peers, heard, campaign) ?? heard;
  const faults = isHandedOver
    ? unreadinessOf(inquiry, old, heard, heard)
    : [
        ...stallOf(inquiry, node, lastContact(others), elected),
        ...others.flatMap((other) => separationOf(inquiry, node, other, lastContact([other]), elected)),
      ];
  // Heartbeats queue behind the waiting messages of their link.
  if (faults.length === 0 && !isHandedOver)
    faults.push(
      ...keptInGroup(inquiry, fieldOf(elected, "group") ?? 0, heard, campaign).filter(
        ({ byHand }) => byHand?.from === old && byHand.to === node && byHand.fate === "held back",
      ),
    );
  const words = isHandedOver
    ? `The leader ${old} handed over to ${node}.`
    : old === node
      ? `${node} had been the leader, and had to be elected again.`
      : fieldOf(elected, "timeout") === 0
        ? `${node} had followed ${old}, and was told to start an election.`
        : `${node} no longer heard from the leader ${old}.`;
  return {
    answer: [
      ...claimedCause(eventLog, faults, elected),
      claiming(words, is(known, { has: { leader: member } }), is(heard, { node, name: heard.name })),
    ],
    sentences: [inquiry.tell(heard), ...faults],
  };
}

/**
 * The send of the last heartbeat, or answer to one, that a node got between two of its events. Most heartbeats name no
 * group, so they are not among its events in that group. A fault that was over before it is not to blame.
 */
function lastHeartbeat(
  inquiry: Inquiry,
  name: string,
  peers: readonly string[],
  from: RecordedEvent,
  to: RecordedEvent,
): RecordedEvent | undefined {
  const arrival = inquiry.eventLog
    .lane(to.node)
    .slice(...inquiry.eventLog.span(to.node, from.at, to.at))
    .findLast(
      (each) =>
        each.type === "receive" && each.name === name && each.at < to.at && peers.includes(each.peer!),
    );
  return inquiry.sendOf(arrival) ?? arrival;
}
