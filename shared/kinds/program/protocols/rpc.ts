/**
 * One request of a client and its reply. The reply is checked as strictly as Maelstrom checks it, so that a program
 * which passes here also passes there. The outcome of a request with a malformed reply is unknown.
 */
import { depthMax, inShort, isNumber, isShallow, type Value } from "../../../checks/value.ts";
import type { TimeMs } from "../../../ids.ts";
import { withoutAbsent } from "../../../fields.ts";
import { failureOf } from "../errors.ts";
import type { Body, ClientLine, Completion, Failure, OperationMeaning, ProgramRequest } from "../types.ts";
import { type Fields, fieldsNamed, flawIn, integer, type Shape } from "./shapes.ts";

const timeoutMs = 5000;

/** A type of request. Its reply has the same type with `_ok`. */
interface Rpc {
  readonly request: Fields;
  /** The field that the reply adds. No reply of the protocol adds several. */
  readonly reply?: readonly [name: string, shape: Shape];
}

/** The requests of a workload, by type. */
export type Rpcs = Readonly<Record<string, Rpc>>;

const rpcOf = (rpcs: Rpcs, kind: string): Rpc | undefined =>
  Object.hasOwn(rpcs, kind) ? rpcs[kind] : undefined;

/** True when the workload knows the request, and the request has all its fields. A typed one may have neither. */
export function isWellFormed(rpcs: Rpcs, request: ProgramRequest): boolean {
  const rpc = rpcOf(rpcs, request.kind);
  return rpc !== undefined && flawIn(request, rpc.request) === null;
}

/**
 * Sends the request and judges the reply. A request that the workload does not know is sent as it is, and its result
 * is the whole reply. One that lacks a field is not sent.
 */
export async function call(
  line: ClientLine,
  rpcs: Rpcs,
  {
    kind,
    final: _final,
    type: _type,
    ...fields
  }: Readonly<Record<string, Value>> & { readonly kind: string },
  waitMs: TimeMs = timeoutMs,
): Promise<Completion> {
  const rpc = rpcOf(rpcs, kind);
  const flaw = rpc === undefined ? null : flawIn(fields, rpc.request);
  if (flaw !== null) return failure("bad-request", `The request ${kind} ${flaw}.`, true);
  const { body, request } = await line.ask({ type: kind, ...fields }, waitMs);
  const completion = completionOf(line.node, kind, rpc, body, waitMs);
  if (!completion.ok && completion.code === "malformed-reply") {
    line.complain(`malformed-reply-to-${kind}`, completion.message, request);
  }
  return { ...completion, ...withoutAbsent({ request }) };
}

const failure = (code: string, message: string, definite = false): Failure => ({
  ok: false,
  definite,
  code,
  message,
});

function completionOf(
  node: string,
  kind: string,
  rpc: Rpc | undefined,
  body: Body | null,
  waitMs: TimeMs,
): Completion {
  if (body === null)
    return {
      ...failure("timeout", `${node} did not answer ${kind} within ${waitMs / 1000} s.`),
      shortfall: { kind: "node", node },
    };
  const malformed = (flaw: string) => failure("malformed-reply", `The reply of ${node} to ${kind} ${flaw}.`);
  if (!isShallow(body)) return malformed(`is nested more than ${depthMax} levels deep`);
  if (body["type"] === "error") {
    const { code } = body;
    if (code === undefined) return malformed(`is an error, and lacks the field "code"`);
    return isNumber(code)
      ? failureOf(body)
      : malformed(`has ${inShort(code)} in the field "code", which must be an integer`);
  }
  if (rpc === undefined) return { ok: true, result: body };
  const flaw = flawInReply(body, `${kind}_ok`, rpc);
  if (flaw !== null) return malformed(flaw);
  return { ok: true, result: rpc.reply === undefined ? null : body[rpc.reply[0]]! };
}

function flawInReply(body: Body, wantedType: string, { reply }: Rpc): string | null {
  const { type } = body;
  if (type === undefined) return `lacks the field "type", which must be "${wantedType}"`;
  if (type !== wantedType) return `has the type ${inShort(type)}, which must be "${wantedType}" or "error"`;
  const fields = Object.fromEntries(reply === undefined ? [] : [reply]);
  if ("msg_id" in body) fields["msg_id"] = integer;
  const extra = Object.keys(body).filter(
    (name) => name !== "type" && name !== "in_reply_to" && !Object.hasOwn(fields, name),
  );
  const flaw = flawIn(body, fields);
  if (extra.length === 0) return flaw;
  const surplus = `has the extra ${fieldsNamed(extra)}`;
  return flaw === null
    ? `${surplus}. Remove ${extra.length === 1 ? "it" : "them"}`
    : `${flaw}, and ${surplus}`;
}

/** The operation for a request with this completion. The output of one that succeeded is its result. */
export function operationOf(
  request: ProgramRequest,
  completion: Completion | null,
  input: Value = null,
): OperationMeaning {
  return {
    f: request.kind,
    key: null,
    input,
    output: completion?.ok ? completion.result : null,
    outcome: completion?.ok ? "ok" : completion?.definite ? "fail" : "unknown",
    ...(completion?.ok === false && { error: completion.code }),
    ...(request["final"] === true ? { isFinal: true } : {}),
  };
}

/** A read changes nothing, so one without an answer has failed. */
export const asHarmless = (read: OperationMeaning): OperationMeaning =>
  read.outcome === "unknown" ? { ...read, outcome: "fail" } : read;

/** For sets and counters, Maelstrom does not trust a definite error: the addition may still count. */
export const asIndefinite = (operation: OperationMeaning): OperationMeaning =>
  operation.outcome === "fail" ? { ...operation, outcome: "unknown" } : operation;
