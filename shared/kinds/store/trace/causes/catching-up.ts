/**
 * Follows the losses that keep a follower behind its leader, and so delay a strong request at that follower. When the
 * leader has committed the write, or has given the read its index, the follower still needs the log up to that entry,
 * and the news that it is committed.
 *
 * No timer repeats these messages: entries wait for the follower's next response, and the commit index for the next
 * heartbeat (../../raft/progress.ts). So the time from a loss until the leader's next such message is due to that loss.
 */
import type { RecordedEvent } from "../../../../events/event.ts";
import { fieldOf } from "../../../../events/typed.ts";
import type { Inquiry } from "../../../../explain/explanation.ts";
import { hopOfMessage } from "../../../../explain/waits/messages.ts";
import { exchangeOf, hopAt, pathTo, type Wait } from "../../../../explain/waits/paths.ts";
import { divided, type Path, type Reason, type Span } from "../../../../explain/waits/spans.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import type { StrongFlow } from "../raft/flow.ts";
import { numberIn } from "../raft/state.ts";
import { raftResponsesTo } from "./raft-messages.ts";

/** A follower that needs an entry, from the leader's step `decided` on. */
interface Need {
  readonly follower: RecordedEvent["node"];
  readonly group: number;
  readonly index: number;
  readonly decided: RecordedEvent;
}

/**
 * The whole path of a request whose follower a loss has kept waiting, and otherwise undefined. `end`: the reply, or the
 * time at which the request was abandoned. Then the path goes on to the follower's commit, if there is one.
 */
export function pathAfterLoss(
  inquiry: Inquiry,
  { began, group, decided, index }: StrongFlow,
  wait: Wait,
  end: RecordedEvent | number,
): { path: Path; isComplete: boolean } | undefined {
  const [{ eventLog }, until] = [inquiry, typeof end === "number" ? end : end.at];
  if (decided === undefined || decided.node === began.node || decided.at >= until) return undefined;
  if (decided.type === "send" && eventLog.lost(decided.message!) !== undefined)
    return {
      path: [...pathTo(inquiry, wait, decided), hopOfMessage(eventLog, decided, until)],
      isComplete: false,
    };
  const need = { follower: began.node, group, index: index ?? numberIn(decided, "index"), decided };
  const commit = eventLog
    .lane(began.node)
    .find((each) => each.name === "raft-commit" && isOf(need, each) && numberIn(each, "index") >= need.index);
  if (commit !== undefined && commit.at <= decided.at) return undefined;
  const last = typeof end === "number" ? commit : end;
  const gaps = gapsOf(eventLog, need, last?.at ?? until).filter(({ to }) => to > decided.at);
  if (gaps.length === 0) return undefined;
  const reasonFor = (from: RecordedEvent, to: RecordedEvent): Reason => {
    const reason = wait.reasonFor?.(from, to);
    return reason?.kind === "leader" ? reason : { kind: "timer", node: to.node };
  };
  const rest =
    last === undefined
      ? [hopAt(eventLog, decided, until, { kind: "timer", node: decided.node })]
      : pathTo(inquiry, { ...wait, since: decided, lead: [], events: [], reasonFor }, last);
  const overlaid = rest.map((hop) => ({
    ...hop,
    spans: hop.spans.flatMap((span) => (span.kind === "timer" ? divided(span, gaps, () => span) : span)),
  }));
  return { path: [...pathTo(inquiry, wait, decided), ...overlaid], isComplete: last !== undefined };
}

/**
 * A node forwards no write until it knows the leader and has caught up. For a request that never left its node: the
 * latest entries that a leader sent there before `end`, or their rejection, if that message was lost.
 */
export function lostEntries(
  eventLog: EventLog,
  { began, group, steps }: StrongFlow,
  end: RecordedEvent,
): RecordedEvent | undefined {
  if (steps.some(({ first }) => first.at <= end.at)) return undefined;
  const isAppend = (each: RecordedEvent): boolean =>
    carriesEntries(each) && each.peer === began.node && each.at < end.at && fieldOf(each, "group") === group;
  const last = eventLog.lanes
    .flatMap((node) => eventLog.lane(node).findLast(isAppend) ?? [])
    .sort(timeOrder)
    .at(-1);
  const lost = last && lostIn(eventLog, last);
  return lost?.name === "APPEND_ACK" ? undefined : lost;
}

const carriesEntries = ({ type, name }: RecordedEvent): boolean =>
  type === "send" && (name === "APPEND" || name === "SNAPSHOT");

const isOf = ({ group }: Need, event: RecordedEvent): boolean => fieldOf(event, "group") === group;

/** For each loss, the time until the leader's next message that could make up for it. */
function gapsOf(eventLog: EventLog, need: Need, until: number): Span[] {
  const { follower, index, decided } = need;
  const ofLeader = eventLog
    .lane(decided.node)
    .filter((each) => each.life === decided.life && each.at < until && isOf(need, each));
  const sends = ofLeader.filter(({ type, peer }) => type === "send" && peer === follower);
  const appended = ofLeader.findLast(
    (each) => each.name === "raft-append" && each.at <= decided.at && numberIn(each, "index") <= index,
  );
  const stored = eventLog
    .lane(follower)
    .find(
      (each) =>
        each.type === "send" &&
        each.name === "APPEND_ACK" &&
        each.at >= (appended?.at ?? -Infinity) &&
        isOf(need, each) &&
        numberIn(each, "match") >= index,
    );
  const storedAt = stored?.at ?? Infinity;
  const appends = sends.filter((each) => carriesEntries(each) && each.at < storedAt);
  // If the entry did not leave when it was appended, it waited for the response to the message before.
  const first = appends.findLastIndex(({ at }) => at <= (appended ?? decided).at);
  const tries = appends.slice(Math.max(0, first));
  const notices = sends.filter(
    (each) => stored !== undefined && each.at >= (tries.at(-1)?.at ?? 0) && numberIn(each, "commit") >= index,
  );
  const gapAfter = (send: RecordedEvent | undefined, all: readonly RecordedEvent[]): Span[] => {
    if (send === undefined) return [];
    const to = all.find(({ at }) => at > send.at)?.at ?? until;
    return [{ kind: "missing", node: send.node, peer: send.peer, send, from: send.at, to }];
  };
  return [
    ...tries.flatMap((send) => {
      const lost = lostIn(eventLog, send);
      return lost !== undefined && lost.at < storedAt ? gapAfter(lost, tries) : [];
    }),
    ...notices.flatMap((send) => (eventLog.lost(send.message!) ? gapAfter(send, notices) : [])),
  ];
}

/** The send of the question or of the response, if that message was lost. */
function lostIn(eventLog: EventLog, question: RecordedEvent): RecordedEvent | undefined {
  const { response, end } = exchangeOf(eventLog, question, ({ name }) =>
    raftResponsesTo(question).includes(name),
  );
  const last = response ?? question;
  return end === undefined && eventLog.lost(last.message!) !== undefined ? last : undefined;
}
