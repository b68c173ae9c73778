/** Explains a timeout of Raft by a lost message, or by the time of a heartbeat or a vote that came too late. */
import type { RecordedEvent } from "../../../../events/event.ts";
import { deadlineOf, shareSentences } from "../../../../explain/causes/delays.ts";
import { explainUndelivered, namesFault, silenceOf } from "../../../../explain/causes/undelivered.ts";
import type { Sentence } from "../../../../explain/claims/sentence.ts";
import { type Inquiry, placeOf } from "../../../../explain/explanation.ts";
import { faultKeyOf, largestParts } from "../../../../explain/waits/largest.ts";
import { hopOfMessage } from "../../../../explain/waits/messages.ts";
import { hopAt } from "../../../../explain/waits/paths.ts";
import { msOf, type Path, type Span, spansOf } from "../../../../explain/waits/spans.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { raftResponsesTo } from "./raft-messages.ts";

/** The later heartbeats of the same process to a peer. */
function* heartbeatsAfter(eventLog: EventLog, event: RecordedEvent, peer: string): Generator<RecordedEvent> {
  const lane = eventLog.lane(event.node);
  for (let place = placeOf(eventLog, event) + 1; lane[place]?.life === event.life; place++) {
    const each = lane[place]!;
    if (each.type === "send" && each.name === "HEARTBEAT" && each.peer === peer) yield each;
  }
}

/** Why no heartbeat followed the leader's last message, until the follower's timer ran out at `timeout`. */
export function lateHeartbeat(inquiry: Inquiry, leader: string, timeout: RecordedEvent): Sentence[] {
  const heard = inquiry
    .before(timeout)
    .find(
      ({ type, op, name, peer, at }) =>
        type === "receive" &&
        (op === "consensus" || name === "HEARTBEAT") &&
        peer === leader &&
        at < timeout.at,
    );
  const [{ eventLog }, last] = [inquiry, inquiry.sendOf(heard)];
  if (heard === undefined || last === undefined) return [];
  const sends = () => heartbeatsAfter(eventLog, last, heard.node);
  const [first] = sends();
  const next = sends().find(
    ({ at, message }) => at >= timeout.at || (eventLog.lost(message!)?.at ?? Infinity) > timeout.at,
  );
  const lost = first === next ? undefined : first;
  const idle = hopAt(eventLog, last, first ?? timeout.at, { kind: "timer", node: last.node });
  const gap: Span[] = lost
    ? [{ kind: "missing", node: last.node, send: lost, from: lost.at, to: next?.at ?? timeout.at }]
    : [];
  const late = next && hopOfMessage(eventLog, next, timeout.at);
  // A delay that the last heartbeat had too has also delayed the timeout.
  const earlier = hopOfMessage(eventLog, last, heard.at, heard).spans;
  const isCommon = (span: Span) =>
    earlier.some(
      (each) =>
        each.kind === span.kind && each.fault === span.fault && Math.abs(msOf([each]) - msOf([span])) < 1,
    );
  const spans =
    late?.spans.map((span) => (isCommon(span) ? { ...span, kind: "timer" as const } : span)) ?? [];
  const path: Path = [
    idle,
    { node: last.node, events: [], spans: gap },
    ...(late ? [{ ...late, spans }] : []),
  ];
  const named = largestParts(eventLog, path, timeout.at);
  const losses =
    lost && named.some(([{ kind }]) => kind === "missing") ? explainUndelivered(inquiry, lost, timeout) : [];
  return [...losses, ...shareSentences(inquiry, path, named, timeout.at)];
}

/** An explanation is about one key. If the lost message has another key's entry, it names only the fault. */
export function explainLoss(
  inquiry: Inquiry,
  send: RecordedEvent,
  { key }: RecordedEvent,
  end: RecordedEvent,
): Sentence[] {
  const reasons = explainUndelivered(inquiry, send, end);
  return (send.key ?? key) === key ? reasons : reasons.filter(({ events }) => !events.includes(send.id));
}

/** For each link, why it lost a message on the path, if the wait would have ended in time without the losses. */
export function lossesOn(
  inquiry: Inquiry,
  path: Path,
  began: RecordedEvent,
  end: RecordedEvent,
): Sentence[][] {
  const { eventLog } = inquiry;
  // A loss that was never made up for would have lasted beyond the end of the path.
  const named = [...largestParts(eventLog, path, deadlineOf(end)).flat(), ...spansOf(path).slice(-1)];
  const lost = named
    .flatMap(({ kind, send }) => (kind === "missing" ? (send ?? []) : []))
    .filter((send) => (eventLog.lost(send.message!)?.at ?? Infinity) <= end.at);
  return [...Map.groupBy(lost, ({ node, peer }) => `${node} ${peer}`).values()].map(([send]) =>
    explainLoss(inquiry, send!, began, end),
  );
}

/** The sentences about faults that the `known` ones do not name. */
export function unnamed(
  inquiry: Inquiry,
  known: readonly Sentence[],
  sentences: readonly Sentence[],
): Sentence[] {
  const keysOf = ({ events }: Sentence): string[] => inquiry.eventLog.withIds(events).map(faultKeyOf);
  const named = new Set(known.flatMap(keysOf));
  return sentences.filter(
    (each) => namesFault(inquiry, [each]) && !keysOf(each).some((key) => named.has(key)),
  );
}

/** Whether the sentences name a fault other than slow motion, which lengthens the timeouts of Raft too. */
export const blames = (inquiry: Inquiry, sentences: readonly Sentence[]): boolean =>
  namesFault(
    inquiry,
    sentences.filter(({ delay }) => delay?.kind !== "slow-motion"),
  );

const faultsOf = (inquiry: Inquiry, question: RecordedEvent, timeout: RecordedEvent): Sentence[] => {
  const reasons = silenceOf(inquiry, question, timeout, { name: raftResponsesTo(question) });
  return namesFault(inquiry, reasons) ? reasons : [];
};

/** Why a leader had no response from a voter at `timeout`. `answered`: its last heartbeat that had one, or an earlier event. */
export function lateResponse(
  inquiry: Inquiry,
  answered: RecordedEvent,
  voter: string,
  timeout: RecordedEvent,
): Sentence[] {
  const [next] = heartbeatsAfter(inquiry.eventLog, answered, voter);
  return next === undefined || next.at >= timeout.at ? [] : faultsOf(inquiry, next, timeout);
}

/** Why a candidate's latest round of votes had run out of time. `past`: its events in the group. */
export const lateVotes = (inquiry: Inquiry, past: readonly RecordedEvent[], since: number): Sentence[] =>
  abandonedRound(inquiry, past, since)?.byVoter.flat() ?? [];

/** The same for each voter that was asked. `again`: the first message of the next round. */
export function abandonedRound(
  inquiry: Inquiry,
  past: readonly RecordedEvent[],
  since: number,
): { again: RecordedEvent; byVoter: Sentence[][] } | undefined {
  const asked = past.filter(({ type, name }) => type === "send" && (name === "PRE_VOTE" || name === "VOTE"));
  const rounds = [...Map.groupBy(asked, ({ at }) => at).values()];
  const place = rounds.findLastIndex(
    ([send], index) => index > 0 && send!.name === "PRE_VOTE" && send!.at >= since,
  );
  if (place === -1) return undefined;
  const again = rounds[place]![0]!;
  return { again, byVoter: rounds[place - 1]!.map((send) => faultsOf(inquiry, send, again)) };
}
