/**
 * A strong request from its client to its answer. A write goes to the leader, into its log and to the followers, and is
 * committed. A read waits until a majority has confirmed the leader.
 *
 * Acknowledgements and heartbeats serve many requests at once and name none. They are found in the lanes by their
 * group, term, index and round.
 */
import type { NodeId, RequestId } from "../../../../ids.ts";
import { texts } from "../../../../events/detail.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { type EventLog, lowerBound, programOrder } from "../../../../trace/event-log.ts";
import { modelAt } from "../../../../trace/state/model.ts";
import { beginsStrong, type Flow, type FlowStep, isReply } from "../../../../trace/clients/requests.ts";
import { eventsOfRequest } from "../../../../trace/search/subjects.ts";
import { groupOfKey } from "./groups.ts";
import { formatIndex, indexIn, numberIn } from "./state.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";
import { handPeriod, momentAfter } from "../../../../trace/hand.ts";

export interface StrongFlow extends Flow {
  readonly group: number;
  /** The event at which a leader committed the write or confirmed the read. */
  readonly decided: RecordedEvent | undefined;
  /** The entry of a write, once a leader has appended it. */
  readonly index: number | null;
}

type Way = Pick<StrongFlow, "steps" | "decided" | "index">;

/** Answers are looked for this long, so that an old request does not cost a search through the whole session. */
const patienceMs = 10_000;

/** Null unless the history has the beginning of this request, and it is strong. */
export function strongFlowOf(eventLog: EventLog, request: RequestId): StrongFlow | null {
  const events = eventsOfRequest(eventLog, request);
  const began = events.find(beginsStrong);
  if (began === undefined) return null;
  const reply = events.find(isReply);
  const group = groupOfKey(modelAt(eventLog, null).raft, began.key ?? texts(fieldOf(began, "keys"))[0] ?? "");
  const lanes = new Lanes(eventLog, group);
  const way =
    began.op === "get" ? wayOfRead(lanes, began, reply) : wayOfWrite(lanes, request, events, began.node);
  return { group, began, reply, ...way };
}

/** Finds the messages of one group. */
class Lanes {
  readonly eventLog: EventLog;
  readonly #group: number;

  constructor(eventLog: EventLog, group: number) {
    this.eventLog = eventLog;
    this.#group = group;
  }

  /** The events of the same process after `from`, and before `until`. */
  *after(
    from: RecordedEvent,
    type: "send" | "receive",
    name: string,
    until?: RecordedEvent,
  ): Generator<RecordedEvent> {
    const lane = this.eventLog.lane(from.node);
    const byHand = handPeriod(this.eventLog, from, momentAfter(from.at + patienceMs));
    const end = until?.at ?? (byHand === undefined ? from.at : (byHand.ended?.at ?? Infinity)) + patienceMs;
    for (
      let place = lowerBound(lane, (other) => programOrder(other, from) <= 0);
      place < lane.length;
      place++
    ) {
      const event = lane[place]!;
      if (event.life !== from.life || event.id === until?.id || event.at > end) return;
      if (event.type === type && event.name === name && fieldOf(event, "group") === this.#group) yield event;
    }
  }

  arrival({ message }: RecordedEvent): RecordedEvent | undefined {
    return message === undefined ? undefined : this.eventLog.receives(message)[0];
  }

  /** One step for each receiver: the first message to it, up to the first acknowledgement that covers it. */
  round(
    sends: Iterable<RecordedEvent>,
    label: string,
    reaches: (ack: RecordedEvent, send: RecordedEvent) => boolean,
    decided: RecordedEvent | undefined,
  ): FlowStep[] {
    return Array.from(
      Map.groupBy(sends, ({ peer }) => peer),
      ([peer, tries]) => {
        const first = tries[0]!;
        const last = this.after(first, "receive", `${first.name}_ACK`).find(
          (ack) =>
            ack.peer === peer && numberIn(ack, "term") === numberIn(first, "term") && reaches(ack, first),
        );
        const isLate = last !== undefined && last.node === decided?.node && programOrder(last, decided) > 0;
        return { label: `${label} ${peer ?? "a follower"}`, first, last, isLate };
      },
    );
  }
}

const local = (label: string, event: RecordedEvent): FlowStep => ({ label, first: event, last: event });

const covers = (ack: RecordedEvent, send: RecordedEvent) =>
  numberIn(ack, "match") >= numberIn(send, "previousIndex") + numberIn(send, "entries");

function wayOfWrite(lanes: Lanes, request: RequestId, events: readonly RecordedEvent[], origin: NodeId): Way {
  const named = (name: string) =>
    events.filter((event) => event.name === name && (event.type === "send" || event.type === "local"));
  const commits = named("raft-commit");
  const [decided] = commits;
  const steps: FlowStep[] = named("PROPOSE").map((first) => ({
    label: `${origin} proposes to ${first.peer ?? "the leader"}`,
    first,
    last: lanes.arrival(first),
  }));
  // A write whose leader failed is proposed again, so it can have an entry in each of several terms.
  const indexByTerm = new Map<number, number>();
  for (const append of named("raft-append")) {
    const { entries = [] } = detailOf(append, "raft-append");
    const offset = entries.findIndex((entry) => entry.request === request);
    const term = entries[offset]?.term ?? 0;
    if (indexByTerm.has(term)) continue;
    indexByTerm.set(term, numberIn(append, "index") + offset);
    steps.push(
      local(`${append.node} appends entry ${formatIndex(indexByTerm.get(term)!)} in term ${term}`, append),
    );
  }
  const sent = named("APPEND").filter(({ at }) => at <= (decided?.at ?? Infinity));
  for (const ofTerm of Map.groupBy(sent, (send) => numberIn(send, "term")).values())
    steps.push(...lanes.round(ofTerm, "replicate to", covers, decided));
  if (decided !== undefined) steps.push(local(`${decided.node} commits it`, decided));
  const learned = commits.find(({ node }) => node === origin);
  if (learned !== undefined && learned !== decided)
    steps.push(local(`${origin} hears of the commit`, learned));
  return {
    steps: steps.sort((a, b) => a.first.at - b.first.at),
    decided,
    index: [...indexByTerm.values()].at(-1) ?? null,
  };
}

const confirms = (ack: RecordedEvent, send: RecordedEvent) =>
  numberIn(ack, "round") >= numberIn(send, "round");

/** The send of the leader's first answer to a question for a read index, if it was lost before the read failed. */
function lostAnswerTo(
  lanes: Lanes,
  question: RecordedEvent | undefined,
  reply: RecordedEvent | undefined,
): RecordedEvent | undefined {
  const arrival = question && lanes.arrival(question);
  if (question === undefined || arrival === undefined || fieldOf(reply, "ok") !== false) return undefined;
  const send = lanes
    .after(arrival, "send", "READ_INDEX_REPLY")
    .find((each) => each.peer === question.node && numberIn(each, "number") >= numberIn(question, "number"));
  const lost = send && lanes.eventLog.lost(send.message!);
  return lost !== undefined && lost.at <= reply!.at ? send : undefined;
}

function wayOfRead(lanes: Lanes, began: RecordedEvent, reply: RecordedEvent | undefined): Way {
  const questions = [...lanes.after(began, "send", "READ_INDEX", reply)];
  // A question covers all reads up to its number, so any answer to a question after the beginning serves this read.
  const questionOf = (answer: RecordedEvent) =>
    questions.findLast(
      (each) =>
        each.peer === answer.peer &&
        numberIn(each, "number") === numberIn(answer, "number") &&
        (lanes.arrival(each)?.at ?? Infinity) <= answer.at,
    );
  const answer = lanes.after(began, "receive", "READ_INDEX_REPLY", reply).find(questionOf);
  const question = answer === undefined ? questions[0] : questionOf(answer);
  const answered =
    answer?.message === undefined
      ? lostAnswerTo(lanes, question, reply)
      : lanes.eventLog.send(answer.message);
  const decided = answered ?? (fieldOf(reply, "ok") === true ? reply : undefined);
  const steps: FlowStep[] = [];
  if (question !== undefined)
    steps.push({
      label: `${began.node} asks ${question.peer ?? "the leader"} for a read index`,
      first: question,
      last: lanes.arrival(question),
    });
  // The node may have become the leader itself while it waited.
  const atLeader = question === undefined || decided?.node === began.node ? began : lanes.arrival(question);
  if (atLeader !== undefined) {
    const heartbeats = lanes.after(atLeader, "send", "HEARTBEAT", decided ?? reply);
    steps.push(...lanes.round(heartbeats, "heartbeat to", confirms, decided));
  }
  if (answered !== undefined)
    steps.push({
      label: `${answered.node} gives the read index ${indexIn(answered)}`,
      first: answered,
      last: answer,
    });
  return { steps, decided, index: null };
}
