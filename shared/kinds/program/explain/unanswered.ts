/** Explains why operations did not succeed: one request, and what its node did while the client waited. */
import { inShort } from "../../../checks/value.ts";
import { bands } from "../../../trace/bands.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import {
  claimsOf,
  doubtAbout,
  ended,
  fate,
  jsonOf,
  message,
  sent,
} from "../../../explain/anomalies/clauses.ts";
import { type Evidence, least, sampleOf, type Traced } from "../../../explain/anomalies/evidence.ts";
import {
  type Account,
  atLeast,
  inOrder,
  is,
  none,
  note,
  type Passage,
  show,
  type Told,
  told,
} from "../../../explain/anomalies/told.ts";
import { counted, requestOf } from "../../../explain/anomalies/words.ts";
import { programOrder } from "../../../trace/event-log.ts";
import { detailOf, fieldOf } from "../../../trace/typed.ts";
import { failureOf } from "../errors.ts";
import { bodyOf } from "./bodies.ts";
import type { Failure, ProgramEvidence } from "./types.ts";

const candidatesMax = 40;
/** A message that leaves so soon after another event is taken to follow from it. */
const reactionMs = 50;
/** How far a request is followed from node to node. */
const depthMax = 3;

/** The messages that a node sent right after an event, before it got anything else from a client. */
function sendsAfter(evidence: Evidence, event: RecordedEvent): RecordedEvent[] {
  const later = evidence
    .during(event.node, event.at, event.at + reactionMs)
    .filter((each) => programOrder(event, each) < 0);
  const end = later.findIndex(({ type, name }) => type === "local" && name === "request");
  return later.slice(0, end < 0 ? undefined : end).filter(({ type }) => type === "send");
}

function answerTo(evidence: Evidence, send: RecordedEvent, until: number): RecordedEvent | undefined {
  const id = bodyOf(send)?.["msg_id"];
  return evidence
    .during(send.peer!, send.at, until)
    .find(
      (each) =>
        each.type === "send" &&
        each.peer === send.node &&
        id !== undefined &&
        bodyOf(each)?.["in_reply_to"] === id,
    );
}

/** A chain of messages after `event` that ends in one that was dropped. */
function chainToDrop(
  evidence: Evidence,
  event: RecordedEvent,
  until: number,
  depth: number,
): RecordedEvent[] | null {
  const sends = sendsAfter(evidence, event)
    .filter(({ at }) => at <= until)
    .slice(0, 8);
  const dropped = sends.find((send) => evidence.isDropped(send));
  if (dropped !== undefined) return [dropped];
  for (const send of depth === 0 ? [] : sends) {
    const arrival = evidence.arrivalOf(send);
    const rest =
      arrival !== undefined && arrival.at < until ? chainToDrop(evidence, arrival, until, depth - 1) : null;
    if (rest !== null) return [send, ...rest];
  }
  return null;
}

function tellDrop(evidence: Evidence, { request, reply }: Traced): Passage {
  const chain = chainToDrop(evidence, request, reply.at, depthMax);
  if (chain === null) return [];
  const dropped = chain.at(-1)!;
  const way = chain.map(sent).reduce((all, each) => told`${all}, and ${each}`);
  return [
    told`Then ${way}, ${fate(evidence, dropped, dropped.name, reply)}.`.with(
      { kind: "reached", cause: request.id, effect: dropped.id },
      ...chain.slice(0, -1).map((send) => show(send, "hop", send.name)),
    ),
  ];
}

/** A node that was paused or ended while the client waited. */
function tellStopped(evidence: Evidence, node: string, { request, reply }: Traced): Passage {
  const end = evidence.endOf(node, request.at, reply.at);
  if (end !== undefined) return [told`${ended(evidence, node, end)}.`];
  const band = bands(evidence.eventLog).find(
    (each) =>
      each.kind === "paused" &&
      each.node === node &&
      each.from < reply.at &&
      (each.to ?? Infinity) >= reply.at,
  );
  const pause = band && evidence.eventLog.event(band.event);
  if (pause === undefined) return [];
  return [
    told`The lab had paused ${node} at ${evidence.time(pause)}.`.with(
      { kind: "paused", node, at: pause.id, until: reply.id },
      show(pause, "fault", `${node} is paused`),
    ),
  ];
}

/** A node serves several requests at once. So an error that it got explains a reply only if that repeats it. */
function mayExplain(error: RecordedEvent, reply: RecordedEvent): boolean {
  const [got, given] = [bodyOf(error), bodyOf(reply)];
  if (got === null || given === null) return true;
  const [words, repeated] = [got["text"], given["text"]];
  const isQuoted = typeof words === "string" && typeof repeated === "string" && repeated.includes(words);
  return isQuoted || got["code"] === given["code"];
}

/** The last message with a `msg_id` that got an error, or else the first that got no answer. */
function tellCalls(evidence: Evidence, failed: Traced): Passage {
  const { request, reply } = failed;
  const window = evidence.during(request.node, request.at, reply.at);
  const errors = window.filter(({ type, name }) => type === "receive" && name === "ERROR");
  const last = evidence.sendOf(errors.at(-1));
  const error = last !== undefined && mayExplain(last, reply) ? last : undefined;
  const [call] = sendsAfter(evidence, request).filter((send) => bodyOf(send)?.["msg_id"] !== undefined);
  const answer = call && answerTo(evidence, call, reply.at);
  if (call === undefined || (answer !== undefined && answer.name !== "ERROR" && error === undefined))
    return [];
  // A node that answers at once has not waited for that message, which may belong to another request.
  if (answer === undefined && reply !== request && reply.at - call.at < reactionMs) return [];
  const [node, peer] = [request.node, call.peer!];
  const asked = told`Then it sent ${peer} ${message(call, node, peer)}`.with(
    inOrder(request, call),
    show(call, "hop", call.name),
  );
  const has = { in_reply_to: jsonOf(bodyOf(call)!["msg_id"]!) };
  if (answer === undefined) {
    if (!evidence.isWhole(call.at, reply.at)) return [];
    const silence = told`, which ${peer} did not answer in time`.with(
      none({ type: "send", node: peer, peer: node, has }, call, reply),
    );
    // A node that is handed a request may answer the client itself.
    return [told`${asked}${reply.node === peer ? "" : silence}.`, ...tellStopped(evidence, peer, failed)];
  }
  const got = answer.name === "ERROR" ? answer : error!;
  const words = errorOf(got).with(
    is(got, { peer: node }),
    show(got, "hop", `error ${inShort(bodyOf(got)?.["code"] ?? null)}`),
  );
  const count = told`It got ${counted(errors.length, "error")} while the client waited.`.with(
    atLeast(errors.length, { type: "receive", node, name: "ERROR" }, request, reply),
  );
  return [
    got === answer
      ? told`${asked}, and got ${words}`.with(is(got, { node: peer, has }))
      : told`${asked}. At ${evidence.time(got)}, ${got.node} sent it ${words}`,
    ...(errors.length > 1 ? [count] : []),
  ];
}

/** `error 20 (key-does-not-exist): "key does not exist".` */
function errorOf(event: RecordedEvent): Told {
  const body = bodyOf(event);
  return told`${failureOf(body ?? {}).message.replace(/^The node answered with /, "")}`.with(
    body !== null && is(event, { has: { type: "error" } }),
  );
}

/** What the node printed in place of an answer: a mistake of the protocol, or its last words on stderr. */
function tellPrinted(evidence: Evidence, { request, reply }: Traced, name: "misbehaved" | "log"): Passage {
  const event = evidence
    .during(request.node, request.at, Math.min(reply.at, request.at + reactionMs) + 1)
    .findLast((each) => each.type === "local" && each.name === name);
  const text = fieldOf(event, "text");
  if (event === undefined || text === undefined) return [];
  const words =
    name === "log" ? `It wrote to stderr: ${inShort(text.trim().split("\n").at(-1)!, 160)}.` : text;
  return [
    told`${words}`.with(is(event, { node: request.node, name, has: { text } }), show(event, "context", name)),
  ];
}

function tellTimeout(evidence: Evidence, { request, reply }: Traced, hasCause: boolean): Passage {
  const doubt = hasCause ? null : doubtAbout(evidence, request.at, reply.at);
  const { node } = request;
  const isSilent =
    !hasCause &&
    doubt === null &&
    !evidence.during(node, request.at, reply.at).some(({ type }) => type === "send");
  const advice = `Check that the program handles "${detailOf(request, "request").type}", and replies with in_reply_to.`;
  return [
    told`No answer had come when the client gave up at ${evidence.time(reply)}.`.with(
      reply !== request && is(reply, { has: { error: "timeout" } }),
      isSilent && none({ type: "send", node }, request, reply),
      note(reply, isSilent ? "no reply in time" : "waits until the client gives up"),
    ),
    ...(doubt === null ? [] : [doubt]),
    ...(!hasCause && doubt === null && sendsAfter(evidence, request).length === 0 ? [advice] : []),
  ];
}

/** `rule`: why this fails the run. */
function tell(evidence: Evidence, failed: Traced, rule: string): { passages: Passage[]; hasCause: boolean } {
  const { operation, request, reply } = failed;
  const body = bodyOf(reply);
  const isTimeout = reply === request || detailOf(reply, "reply").body === undefined;
  const outcome = isTimeout ? "no answer" : body?.["type"] === "error" ? "error" : "bad reply";
  const isCommit = operation.f === "poll" && detailOf(request, "request").type === "commit_offsets";
  const opening =
    told`At ${evidence.time(request)}, ${request.node} got ${isCommit ? "the commit_offsets of " : ""}${requestOf(operation)}.`.with(
      claimsOf(failed)[0],
      show(reply, "wrong", `${operation.f}: ${outcome}, ${rule}`),
    );
  // What the node did on its way does not explain the form of its reply.
  if (outcome === "bad reply") {
    const was = told`The reply was ${inShort(body, 120)}.`.with(
      is(reply, { name: "reply", request: request.request }),
      note(reply, `replies ${inShort(body, 44)}`),
    );
    return {
      passages: [[opening, was, operation.reason ?? "The workload does not accept it."]],
      hasCause: false,
    };
  }
  const cause = [
    tellStopped(evidence, request.node, failed),
    tellDrop(evidence, failed),
    tellCalls(evidence, failed),
    tellPrinted(evidence, failed, "misbehaved"),
  ].find(({ length }) => length > 0);
  const closing = isTimeout
    ? tellTimeout(evidence, failed, cause !== undefined)
    : [
        told`At ${evidence.time(reply)}, ${reply.node} answered the client with ${errorOf(reply)}`.with(
          note(reply, errorOf(reply).text.replace(/\.$/, "")),
        ),
      ];
  return {
    passages: [[opening], cause ?? tellPrinted(evidence, failed, "log"), closing],
    hasCause: cause !== undefined,
  };
}

/** The failures with the most frequent error. The errors 20 and 22 are correct answers of a register, and come last. */
function commonestOf(evidence: ProgramEvidence, failures: readonly Traced[]): readonly Traced[] {
  const byError = Map.groupBy(
    failures,
    ({ reply }) => bodyOf(reply)?.["code"] ?? detailOf(reply, "reply").error,
  );
  const isCorrect = (error: unknown) => evidence.run.workload === "lin-kv" && (error === 20 || error === 22);
  return least(byError, ([error, { length }]) => (isCorrect(error) ? 1 / length : -length))?.[1] ?? [];
}

export function explainUnanswered(
  evidence: ProgramEvidence,
  { summary, failed: failures, rule }: Extract<Failure, { readonly kind: "unavailable" }>,
): Account {
  const [headline = "", ...rest] = summary.split(/(?<=\.) (?=[A-Z])/);
  // A mistake of the protocol is recorded only once, so the first failure is among the candidates.
  const candidates = sampleOf(commonestOf(evidence, evidence.traceAll(failures)), candidatesMax);
  const stories = candidates.map((failed) => ({ node: failed.asked, ...tell(evidence, failed, rule) }));
  const best = stories.find(({ hasCause }) => hasCause) ?? stories[0];
  return {
    headline: headline.replace(/\.$/, ""),
    // Requests to a node that does not run leave no events.
    passages: best?.passages ?? [rest],
    value: null,
    nodes: best === undefined ? [] : [best.node],
  };
}
