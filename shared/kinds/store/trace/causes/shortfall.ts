/** Says how an eventual request fell short: who answered, who was not waited for, and where it was forwarded. */
import { nodeList } from "../../../../explain/causes/cause.ts";
import { type Inquiry, is } from "../../../../explain/explanation.ts";
import { faultOn, obstacleOn, outageOf } from "../../../../explain/causes/undelivered.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import { recordsOptions } from "../../../../trace/clients/recorded-options.ts";
import { firstOfLab, isJoined } from "../../../../trace/cluster.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { detailOf, isLab } from "../../../../events/typed.ts";
import { flowOf, type Leg, type RequestFlow } from "../flow.ts";
import { avoidanceOf } from "./absence.ts";
import { nounOf } from "./write.ts";

/** Undefined when there is no more to say than what the error means. */
export function describeShortfall(
  inquiry: Inquiry,
  began: RecordedEvent,
  reply: RecordedEvent,
): Sentence[] | undefined {
  const { eventLog } = inquiry;
  const { error } = detailOf(reply, "reply");
  const flow = began.request && flowOf(eventLog, began.request);
  if (!flow || (error !== "quorum_not_met" && error !== "timed_out")) return undefined;
  const answers = describeAnswers(eventLog, flow, reply);
  if (answers !== undefined) return [answers, ...describeHints(eventLog, flow, reply)];
  const forward = flow.legs.findLast(({ kind }) => kind === "forward");
  const isUnanswered = forward?.refused === null && (forward.answeredAt ?? Infinity) > reply.at;
  return error === "timed_out" && isUnanswered ? describeForward(inquiry, flow, forward) : undefined;
}

function describeAnswers(eventLog: EventLog, flow: RequestFlow, reply: RecordedEvent): Sentence | undefined {
  const { answered = [], error } = detailOf(reply, "reply");
  const letter = flow.op === "get" ? "R" : "W";
  const wanted = detailOf(flow.began, "request").options?.[letter.toLowerCase()];
  const isNamed = typeof wanted === "number" && wanted > answered.length;
  const open =
    error === "quorum_not_met"
      ? openLegs(eventLog, flow, flow.decided ?? reply).filter(({ to }) => !answered.includes(to))
      : [];
  if (open.length > 0)
    return claiming(
      `${isNamed ? `${letter} ${wanted}` : "The quorum"} could no longer be reached, so ${flow.coordinator} gave up without waiting for ${nodeList(open.map(({ to }) => to))}.`,
      is(reply, { has: { error: "quorum_not_met" } }),
      ...open.map(({ sent, from, to }) => is({ id: sent }, { node: from, peer: to })),
    );
  if (answered.length === 0) return undefined;
  return claiming(
    `Only ${nodeList(answered)} responded${error === "timed_out" ? " in time" : ""}, ${isNamed ? `but ${letter} was ${wanted}` : "which was not a quorum"}.`,
    is(reply, { has: { answered } }),
  );
}

/** The questions whose answers could still have come and counted when the coordinator decided. */
const openLegs = (eventLog: EventLog, flow: RequestFlow, decided: RecordedEvent): Leg[] =>
  flow.legs
    .filter(
      ({ kind }) =>
        kind === "copy" || kind === "read" || (kind === "hint" && isStrict(eventLog, flow) === false),
    )
    .filter(
      ({ from, sentAt, inTime, refused }) =>
        from === flow.coordinator && sentAt <= decided.at && !inTime && refused === null,
    )
    .filter(
      ({ to, answered, lost }) =>
        answered !== null || (lost === null && outageOf(eventLog, to, decided, decided) === undefined),
    );

/** Null when it is not known: scenarios and joined nodes may not record a request's options. */
function isStrict(eventLog: EventLog, { began }: RequestFlow): boolean | null {
  const asked = detailOf(began, "request").options?.["sloppy"];
  if (asked !== undefined) return asked === false;
  const lacksOptions =
    !recordsOptions(firstOfLab(eventLog)) && eventLog.lab.some((act) => isLab(act, "step"));
  if (isJoined(eventLog) || lacksOptions) return null;
  return detailOf(firstOfLab(eventLog), "cluster").replication?.["sloppy"] !== true;
}

/** A hint that was made after the time had run out would not have counted in any quorum. */
function describeHints(eventLog: EventLog, flow: RequestFlow, reply: RecordedEvent): Sentence[] {
  const deadline = flow.reply?.error === "timed_out" ? (flow.decided ?? reply).at : Infinity;
  const hints = flow.hints.filter(
    ({ holder, event }) => !flow.owners.includes(holder) && eventLog.event(event)!.at < deadline,
  );
  if (hints.length === 0 || isStrict(eventLog, flow) !== true) return [];
  const holders = nodeList(hints.map(({ holder }) => holder));
  return [
    claiming(
      `${hints.length === 1 ? `The hint on ${holders} does` : `The hints on ${holders} do`} not count in a strict quorum.`,
      ...hints.map(({ event, holder }) => is({ id: event }, { name: "hint-kept", node: holder })),
    ),
  ];
}

function describeForward(
  inquiry: Inquiry,
  { began, owners, legs }: RequestFlow,
  { from, to, sent, lostReason }: Leg,
): Sentence[] {
  const { eventLog } = inquiry;
  const send = eventLog.event(sent)!;
  const forwarded = claiming(
    `${from}${owners.includes(from) ? "" : " is not an owner, so it"} forwarded the ${nounOf(began)} to ${to}, and got no response in time.`,
    is(send, { name: "FORWARD", node: from, peer: to }),
  );
  const isFaulty = (sender: string, receiver: string) =>
    faultOn(eventLog, { sender, receiver, from: send.at, to: send.at }) !== undefined;
  const way = { sender: from, receiver: to, from: send, to: send, fate: "blocked" };
  const cut = lostReason === "blocked" ? obstacleOn(eventLog, way) : undefined;
  if (cut === undefined || avoidanceOf(inquiry, to, send, send).length > 0) return [forwarded];
  const reachable = owners
    .filter((owner) => owner !== from && !legs.some((leg) => leg.to === owner))
    .filter(
      (owner) => !isFaulty(from, owner) && !isFaulty(owner, from) && !outageOf(eventLog, owner, send, send),
    );
  const instead =
    reachable.length === 0
      ? ""
      : `, and could have reached the ${reachable.length === 1 ? "owner" : "owners"} ${nodeList(reachable)}`;
  return [forwarded, claiming(`${from} did not yet believe that ${to} was dead${instead}.`, ...cut.claims)];
}
