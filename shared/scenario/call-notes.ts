/** Records what the client of a run saw, where its node's events cannot tell. A lab does the same for its own clients. */
import type { LabEventDetails } from "../events/names.ts";
import { tracedValue } from "../events/traced-value.ts";
import { withoutAbsent } from "../fields.ts";
import { harmless } from "./client-answers.ts";
import type { CallAnswer, ClientCall } from "./run.types.ts";

type Note =
  | readonly ["request-failed", LabEventDetails["request-failed"]]
  | readonly ["request-ended", LabEventDetails["request-ended"]];

/** "unanswered": the node has not answered. "unusual": it has, but its events may lack the request or a part of its time. */
export type CallEnding = "usual" | "unusual" | "unanswered";

/** The answer with what only the client knows: that it has read, or that its own timeout has ended an attempt. */
export function asSeenByClient(call: ClientCall, given: CallAnswer, ending: CallEnding): CallAnswer {
  const answer = harmless(call, given);
  if (answer.ok || call.request.kind !== "data" || call.request.attempt === undefined) return answer;
  return ending === "unanswered" && answer.code === "timed_out" ? { ...answer, isAbandoned: true } : answer;
}

/** The event for a call that has ended after `ms`. Null when it needs none. */
export function callNote(
  { id, node, request }: ClientCall,
  answer: CallAnswer,
  ms: number,
  ending: CallEnding,
): Note | null {
  // A node records no request for a call on its own tables.
  const isOfModule = request.kind === "reduce" || request.kind === "query";
  if (ending === "usual" && !isOfModule) return null;
  const seen = { call: id, ms, ...(!answer.ok && { error: answer.code, definite: answer.definite }) };
  if (isOfModule) {
    const op = request.kind === "query" ? "get" : "put";
    return ["request-ended", { node, op, type: `${request.module}.${request.name}`, ...seen }];
  }
  if (request.kind === "transaction")
    return ["request-ended", { node, op: "put", type: request.kind, ...seen }];
  // The retrying client records its attempts itself.
  if (request.kind !== "data" || request.attempt !== undefined) return null;
  const { op, key, value, consistency } = request;
  const detail = {
    node,
    op,
    key,
    ...withoutAbsent({ value: value && tracedValue(value), consistency }),
    ...seen,
  };
  return ending === "unanswered" && !answer.ok
    ? ["request-failed", { ...detail, error: answer.code }]
    : ["request-ended", detail];
}
