/** Quorums: how many replicas a request needs, and which of them answer. */
import { messageStyleOf } from "../../../kinds/messages.ts";
import type { CallRecord, DataRequest } from "../../../scenario/run.types.ts";
import { plural } from "../../../text/phrases.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { isRequest } from "../../../trace/requests.ts";
import { detailOf, fieldOf } from "../../../trace/typed.ts";
import { stepOf } from "../../story/steps.ts";
import { isUpAt } from "./aims.ts";
import { isCounted, triggerOf } from "./coping.ts";
import { localsOf, type SettledRun, type Statement, stating, statingOfWhole, withVerb } from "./facts.ts";

/** The number of replicas that a request waits for. Null if it does not go by a quorum. */
export type QuorumSize = (run: SettledRun, request: DataRequest) => number | null;

/** "R = 3", if the request does not go by the cluster's setting. */
function ownQuorumOf(run: SettledRun, { call }: CallRecord, sizeOf: QuorumSize): string | null {
  if (call.request.kind !== "data") return null;
  const own = sizeOf(run, call.request);
  const usual = sizeOf(run, { ...call.request, quorum: {} });
  return own === usual ? null : `${call.request.op === "get" ? "R" : "W"} = ${own}`;
}

/** An error does not name its request, so the reply is found by its time. */
function replyTo(
  run: SettledRun,
  { call, invokedAt, returnedAt, answer }: CallRecord,
): RecordedEvent | undefined {
  if (answer === null || (!answer.ok && answer.code === "unreachable")) return undefined;
  const { from } = run.record.span!;
  return localsOf(run, "reply").findLast(({ node, at, request }) =>
    answer.request === undefined
      ? node === call.node && at >= from + invokedAt - 0.001 && at <= from + returnedAt! + 0.001
      : request === answer.request,
  );
}

export const valueStored = (run: SettledRun, stored: RecordedEvent): unknown =>
  fieldOf(stored, "value") ??
  detailOf(
    localsOf(run, "request").find(({ request }) => request === stored.request),
    "request",
  ).value;

/** For a read that does not return a value which is on its way to nodes of its quorum. */
function staleCopyText(
  run: SettledRun,
  counted: readonly string[],
  begin: RecordedEvent,
  reply: RecordedEvent,
  { answer }: CallRecord,
): string {
  if (reply.op !== "get" || answer?.ok !== true) return "";
  const requests = localsOf(run, "request");
  const missed = localsOf(run, "stored")
    .filter(({ node, key, id }) => counted.includes(node) && key === reply.key && id > begin.id)
    .filter(
      (stored) =>
        stored.id < reply.id ||
        requests.some(({ request, op, id }) => request === stored.request && op === "put" && id < reply.id),
    )
    .map((stored) => valueStored(run, stored))
    .findLast((value) => typeof value === "string" && !answer.values.includes(value));
  return typeof missed === "string" ? `, with what they held before “${missed}” arrived` : "";
}

/** For a request that fails for want of a majority, which the final state has again. */
function outageAt({ record: { nodes }, eventLog, up }: SettledRun, { at }: RecordedEvent): Statement[] {
  const down = nodes.filter((node) => !isUpAt(eventLog, node, at));
  return down.length >= nodes.length / 2 && up.length > nodes.length / 2
    ? statingOfWhole(`At that time, ${withVerb(down, "is", "are")} down, so no majority runs.`)
    : [];
}

/** Why a request fails before its timeout. */
function shortageText({ record, eventLog }: SettledRun, reply: RecordedEvent): string {
  const down = record.nodes.filter((node) => !isUpAt(eventLog, node, reply.at));
  if (down.length === 0) return "reaches too few";
  const late = eventLog
    .lane(reply.node)
    .find(
      ({ type, request, id, peer }) =>
        type === "receive" && request === reply.request && id > reply.id && down.includes(peer!),
    );
  return late === undefined
    ? `${withVerb(down, "is", "are")} down`
    : `a TCP reset from ${late.peer}'s machine, on another connection, overtakes ${late.peer}'s answer`;
}

const textOf = ({ call }: CallRecord): string => JSON.stringify([call.client, call.node, call.request]);

/** Tells the tries of a client apart, if it makes the same write again. */
function writeName({ record }: SettledRun, own: CallRecord): string {
  const tries = record.calls.filter((each) => textOf(each) === textOf(own));
  if (tries.length === 1) return "write";
  return tries[0] === own ? "first write" : "repeated write";
}

/** If a request has several rounds, it speaks of that of the message `hit`, or else of the deciding one. */
export function quorumOf(
  run: SettledRun,
  record: CallRecord,
  sizeOf: QuorumSize,
  hit?: RecordedEvent,
): Statement[] {
  const reply = replyTo(run, record);
  const { call, answer } = record;
  const needed = call.request.kind === "data" ? sizeOf(run, call.request) : null;
  if (reply === undefined) return [];
  if (needed === null) return answer?.ok === false ? outageAt(run, reply) : [];
  const { node, op } = reply;
  const own = run.eventLog.lane(node).filter(({ request, id }) => request === reply.request && id < reply.id);
  const questionOf = (send: RecordedEvent) => (send.node === node ? send : triggerOf(run, send))?.name;
  const round = hit ?? own.filter(({ type }) => type === "send").at(op === "get" ? 0 : -1);
  const arrivals = own.filter(
    ({ type, message }) =>
      type === "receive" &&
      round !== undefined &&
      questionOf(run.eventLog.send(message!)!) === questionOf(round),
  );
  const { ok, answered } = detailOf(reply, "reply");
  // A node that only keeps a hint answers too.
  const replicas: readonly string[] = detailOf(own.find(isRequest), "request").replicas ?? run.record.nodes;
  const all =
    (ok === true && answered) ||
    [node, ...arrivals.map(({ peer }) => peer!)].filter((each) => replicas.includes(each));
  const counted = [...new Set<string>(all)].slice(0, needed).sort();
  const answers = arrivals.filter(({ peer }) => counted.includes(peer!));
  const subject = `${op === "get" ? "read" : op === "put" ? writeName(run, record) : op} at ${node}`;
  const quorum = ownQuorumOf(run, record, sizeOf);
  const isQuery =
    op === "put" && hit !== undefined && ["read", "copies"].includes(messageStyleOf(hit).role ?? "");
  const query = isQuery ? " first reads the latest timestamp. That" : "";
  const needs =
    quorum === null ? `The ${subject}${query} needs` : `The ${subject} asks for ${quorum}: it needs`;
  const isOfOwners =
    replicas.length < run.record.nodes.length && counted.every((each) => replicas.includes(each));
  const count = `${needs} ${isOfOwners ? `${needed} of the key's owners` : plural(needed, "replica")}`;
  if (ok !== true) {
    if (counted.length === 0 || counted.length === needed) return [];
    return answer?.ok === false && answer.code === "timed_out"
      ? stating(
          `${count}, but ${isOfOwners ? "of these " : ""}only ${withVerb(counted, "answers")} in time.`,
          ...answers,
          reply,
        )
      : stating(`${count}, but ${shortageText(run, reply)}.`, reply);
  }
  if (counted.join() === node)
    return stating(`${needs} only ${node}'s own copy, and waits for nobody.`, reply);
  const others = replicas.filter((each) => !counted.includes(each));
  const silence = others.length === 0 ? "" : `. No answer from ${others.join(" or ")} arrives sooner`;
  return hit !== undefined && isCounted(run, hit, answers)
    ? stating(`${count}${silence}, so it waits for the late message.`, ...answers, reply)
    : stating(
        `${count}, and ${withVerb(counted, "makes")} up that quorum${staleCopyText(run, counted, own[0]!, reply, record)}.`,
        ...answers,
        reply,
      );
}

/** For a lost or late message of a request. */
export function quorumAround(run: SettledRun, send: RecordedEvent, sizeOf: QuorumSize): Statement[] {
  const call = run.record.calls.find((each) => replyTo(run, each)?.request === send.request);
  if (send.request === undefined || call === undefined) return [];
  // The delay must not seem to cause a failure that comes from a loss.
  const isUnanswered = run.eventLog
    .receives(send.message!)
    .filter(({ id }) => call.outcome !== "ok" && id < replyTo(run, call)!.id)
    .flatMap((arrival) => stepOf(run.eventLog, arrival))
    .some(({ peer, message }) => peer === send.node && run.eventLog.lost(message!) !== undefined);
  return [
    ...(isUnanswered
      ? stating(`The message still reaches ${send.peer} in time, but its answer is lost.`, send)
      : []),
    ...quorumOf(run, call, sizeOf, send),
  ];
}
