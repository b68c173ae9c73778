/** The proofs of failures that no checker finds: a crash, a storm of messages, and requests that did not succeed. */
import type { History } from "../../../checks/types.ts";
import { claiming } from "../../../explain/claims/sentence.ts";
import { is } from "../../../explain/explanation.ts";
import { traceOperations } from "../../../explain/steps/operations.ts";
import { type ProofParts, prove } from "../../../explain/steps/proof.ts";
import type { TracedOperation } from "../../../explain/steps/source.ts";
import { bands } from "../../../trace/faults/bands.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { blindnessOf } from "../../../trace/outside.ts";
import type { Proof, ProofRole, ProofStep } from "../../../trace/proof.ts";
import { detailOf, isLocal } from "../../../events/typed.ts";
import { bodyTextOf, isCut } from "../trace/atoms.ts";
import { describeBody, parseBody } from "../trace/steps.ts";
import { properErrors, type Unavailable } from "./availability.ts";
import { counted } from "../../../text/phrases.ts";

type Events = readonly RecordedEvent[];
type Sentences = ProofParts["sentences"];

const mark = ({ id, name }: RecordedEvent, role: ProofRole): ProofStep => ({ event: id, role, label: name });

const largest = <Item>(groups: Map<unknown, Item[]>): Item[] =>
  groups.values().reduce((most, group) => (group.length > most.length ? group : most), []);

/** The judge's first sentence is the headline. The rest stays in one piece, because it may quote stderr. */
function proveBreakdown(events: Events, summary: string, explain: (eventLog: EventLog) => ProofParts): Proof {
  const [headline = summary] = summary.split(/\.(?:\s|$)|\n/, 1);
  const rest = summary.slice(headline.length + 1).trim();
  return prove(events, headline, (eventLog) => {
    const parts = explain(eventLog);
    return { ...parts, sentences: [...(rest === "" ? [] : [rest]), ...parts.sentences] };
  });
}

/** Number of messages in the proof of a crash or a storm. */
const messagesShown = 6;

/** Go's library ends a node that gets a reply to a message without `msg_id`, unless its type has a handler. */
function adviseOnUnaskedReply(inputs: Events, before: Events, crash: RecordedEvent): Sentences {
  const reply = inputs.find((input) => /"in_reply_to":\s*(?:0|null)\b/.test(bodyTextOf(input) ?? ""));
  if (!reply?.name.endsWith("_OK") || detailOf(crash, "misbehaved").kind !== "ended") return [];
  if (before.some((event) => event.type === "send" && parseBody(event)["msg_id"] === 0)) return [];
  const words = `${reply.node} had answered a message without msg_id, so its ${reply.name} matches no call of ${crash.node}. Such a reply needs a handler for its type.`;
  return [claiming(words, { kind: "arrived", send: reply.id, before: crash.id })];
}

/** A node may have ended because of any input of this time, since the host learns of its end late. */
const recentMs = 1_000;

/** `crash`: a fatal "misbehaved". */
export const proveCrash = (events: Events, summary: string, crash: RecordedEvent): Proof =>
  proveBreakdown(events, summary, (eventLog) => {
    const before = eventLog
      .lane(crash.node)
      .filter(({ life, seq }) => life === crash.life && seq < crash.seq);
    const inputs = before
      .filter((event) => event.type === "receive" || isLocal(event, "request"))
      .flatMap((event) => (event.message === undefined ? event : (eventLog.send(event.message) ?? [])));
    const recent = inputs.filter(({ at }) => crash.at - at <= recentMs);
    const last = inputs
      .slice(-messagesShown)
      .map((input) => mark(input, input.type === "send" ? "hop" : "context"));
    return {
      sentences: adviseOnUnaskedReply(recent, before, crash),
      steps: [...last, mark(crash, "wrong")],
      nodes: [crash.node],
    };
  });

/** Number of the last messages that show what a storm consists of. */
const stormSampleMax = 20_000;

/** Shows the commonest message, or else the commonest type. Answers are as frequent as their calls, and say less. */
export const proveStorm = (events: Events, summary: string): Proof =>
  proveBreakdown(events, summary, () => {
    const sample = events.filter(({ type }) => type === "send").slice(-stormSampleMax);
    const calls = sample.filter((send) => !bodyTextOf(send)?.includes('"in_reply_to"'));
    const ofType = largest(
      Map.groupBy(calls.length * 10 > sample.length ? calls : sample, ({ name }) => name),
    );
    if (ofType.length === 0) return { sentences: [], steps: [], nodes: [] };
    // Bodies that were cut may differ in what is not recorded.
    const copies = largest(
      Map.groupBy(
        ofType.filter((send) => !isCut(send)),
        (event) => describeBody(event),
      ),
    );
    const sends = copies.length > messagesShown ? copies : ofType;
    const { name } = sends[0]!;
    const words = `${sends === copies ? "The same" : "A message of the type"} ${name} was sent at least ${counted(sends.length, "time")}.`;
    const shown = sends.slice(0, messagesShown);
    return {
      sentences: [claiming(words, { kind: "count", least: sends.length, of: { type: "send", name } })],
      steps: shown.map((send) => mark(send, "hop")),
      nodes: shown.map(({ node }) => node),
    };
  });

/** More messages than this, for each operation and in each second of each node, may have kept the nodes from their work. */
const busyFrom = 500;

/** A sentence for any other failure, if the nodes were close to a storm. */
export function warnOfOverload({ all, lanes }: EventLog, history: History): Sentences {
  const sends = all.filter(({ type }) => type === "send");
  const seconds = ((sends.at(-1)?.at ?? 0) - (sends[0]?.at ?? 0)) / 1_000;
  if (sends.length <= busyFrom * Math.max(history.length, seconds * lanes.length)) return [];
  const words = `The nodes sent at least ${counted(sends.length, "message")} for ${counted(history.length, "operation")}, so they may have been too busy to keep up.`;
  return [claiming(words, { kind: "count", least: sends.length, of: { type: "send" } })];
}

/** Advice is only for a node that ran and sent nothing. Otherwise the steps show what it waited for. */
function describeFailed(eventLog: EventLog, { request, reply }: TracedOperation): Sentences {
  const { node } = request;
  const { type } = detailOf(request, "request");
  const asked = is(request, { node, name: "request" });
  if (reply !== request && bodyTextOf(reply) !== null)
    return [claiming(`${reply.node} sent such a reply.`, is(reply, { node: reply.node, name: "reply" }))];
  const wasStopped = bands(eventLog).some(
    (band) =>
      "node" in band && band.node === node && band.from < reply.at && (band.to ?? Infinity) > request.at,
  );
  const meanwhile = eventLog.lane(node).slice(...eventLog.span(node, request.at, reply.at));
  if (
    wasStopped ||
    meanwhile.some((event) => event.type === "send") ||
    blindnessOf(eventLog, request.at, reply.at) !== null
  )
    return [claiming(`${node} got such a request.`, asked)];
  const words = `${node} got the request, and sent no message to another node until the client gave up. Check that the program handles "${type}", and replies with in_reply_to.`;
  return [
    claiming(words, asked, { kind: "none", of: { type: "send", node }, after: request.id, before: reply.id }),
  ];
}

/** Shows the first request with the commonest error. An error that a correct store gives too comes last. */
export const proveUnavailable = (events: Events, history: History, { summary, failed }: Unavailable): Proof =>
  proveBreakdown(events, summary, (eventLog) => {
    const all = traceOperations(eventLog, failed);
    const improper = all.filter(({ operation }) => !properErrors.has(operation.error));
    const [first] = largest(
      Map.groupBy(improper.length > 0 ? improper : all, ({ operation }) => operation.error),
    );
    // Requests to a node that does not run leave no events.
    if (first === undefined) return { sentences: [], steps: [], nodes: [] };
    return {
      sentences: [...describeFailed(eventLog, first), ...warnOfOverload(eventLog, history)],
      steps: [mark(first.request, "context"), mark(first.reply, "wrong")],
      nodes: [first.node],
    };
  });
