/** The clients' operations as steps: finds their events, and words their calls and answers in full. */
import { formatSteps } from "../../trace/clients/operation-words.ts";
import { answered, describeRequest, inProse } from "../../checks/describe.ts";
import { refKey } from "../../checks/recorded/event-refs.ts";
import { isReading } from "../../checks/functions.ts";
import { isWrite } from "../../checks/evidence/touches.ts";
import type { History, Operation } from "../../checks/types.ts";
import { isList, isSame } from "../../checks/value.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { isOfClient } from "../../events/event.ts";
import { detailOf } from "../../events/typed.ts";
import { contains, type Focus } from "./focus.ts";
import type { Candidate, Topic, TracedOperation } from "./source.ts";
import { describeValue } from "./words.ts";
import { errorReplyOpening, counted } from "../../text/phrases.ts";

/** Leaves out an operation without events: its node did not run. */
export function traceOperations(eventLog: EventLog, operations: History): TracedOperation[] {
  const ends = eventLog.all.filter(({ type, name }) => type === "local" && isOfClient(name));
  const byRef = new Map(ends.map((event) => [refKey(event), event]));
  const byRequest = Map.groupBy(ends, ({ request }) => request);
  return operations.flatMap((operation) => {
    const events = (operation.events ?? [])
      .flatMap((ref) => byRef.get(refKey(ref)) ?? [])
      .flatMap((event) => (event.request === undefined ? event : byRequest.get(event.request)!));
    const request = events.find(({ name }) => name === "request");
    if (request === undefined) return [];
    const reply = events.at(-1)!;
    return { operation, request, reply, node: detailOf(reply, "reply").servedBy ?? request.node };
  });
}

const inFull = inProse(describeValue);

export const hasSteps = ({ f, access }: Operation): boolean =>
  access === undefined && ["txn", "send", "poll"].includes(f);

export function describeCall(operation: Operation): string {
  const call = hasSteps(operation)
    ? formatSteps(operation.input, inFull)
    : describeRequest(operation, inFull);
  return operation.isFinal ? `final ${call}` : call;
}

/** The answer of a transaction repeats its steps. */
export const describeReturn = (operation: Operation): string =>
  `${operation.f === "txn" && operation.outcome === "ok" ? "the transaction" : describeCall(operation)} returns`;

/** A longer answer about an element is counted in its row, and whole in the row's details. */
const elementsMax = 12;

export function describeAnswer(
  operation: Operation,
  { elements }: Topic,
): Pick<Candidate, "answer" | "details"> {
  const { f, input, output, outcome, error, reason } = operation;
  if (outcome !== "ok") {
    const why = reason?.replace(errorReplyOpening, "").replace(/\.$/, "") ?? error;
    return { answer: (outcome === "fail" ? "failed" : "unknown outcome") + (why ? `: ${why}` : "") };
  }
  if (hasSteps(operation)) return { answer: formatSteps(output, inFull, true) };
  const isRepeated = output !== null && isSame(input, output);
  if (isRepeated && operation.access === undefined && !isReading(f)) return { answer: "ok" };
  const whole = answered(operation, inFull);
  if (!isList(output) || output.length <= elementsMax || elements.length === 0) return { answer: whole };
  const findings = elements.map((element) => {
    const { length } = output.filter((item) => contains(item, element));
    return `${length === 0 ? "without" : "with"} ${describeValue(element)}${length > 1 ? ` ${length} times` : ""}`;
  });
  return {
    answer: [counted(output.length, "element"), ...findings].join(", "),
    details: [["answer", whole]],
  };
}

/** The words and the checker's mark of an operation's row. */
export function describeOperationStep(
  operation: Operation,
  { topic, wrong, lastRight }: Focus,
): Pick<Candidate, "text" | "answer" | "details" | "verdict" | "effects"> {
  const reason = wrong.get(operation.id);
  return {
    text: describeCall(operation),
    ...describeAnswer(operation, topic),
    ...(operation === lastRight && { verdict: "last right" }),
    ...(reason !== undefined && { verdict: "wrong" }),
    ...(reason && { effects: [reason] }),
  };
}

/** One step, or the call and the return if other steps lie between them. Only its node's own steps split a routine read. */
export function operationSteps(
  traced: TracedOperation,
  focus: Focus,
  between: "nothing" | "other steps" | "own steps",
): Candidate[] {
  const { operation, request, reply, node } = traced;
  const words = describeOperationStep(operation, focus);
  // One read with the element says as much as the next at the same node.
  const isRoutine = focus.topic.elements.length > 0 && !isWrite(operation);
  const common = {
    kind: "operation",
    lane: node,
    ...(!operation.isFinal && { client: operation.process }),
    touches: true,
    // The checker names the place of the client, which may have dialled another server.
    ...(node !== request.node && { fields: `the client at ${request.node} asks ${node}` }),
    ...(isRoutine && { likeness: words.text }),
  } as const;
  if (between === "nothing" || (between === "other steps" && isRoutine && !focus.cited.includes(operation)))
    return [{ ...common, ...words, events: [...new Set([request.id, reply.id])] }];
  return [
    { ...common, text: `${words.text} is called`, events: [request.id] },
    { ...common, ...words, text: describeReturn(operation), events: [reply.id] },
  ];
}
