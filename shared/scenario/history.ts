/** Converts the calls of a run to a history for the checkers. */
import type { NodeId, RequestId } from "../ids.ts";
import type { Json, RecordedEvent } from "../trace/event.ts";
import type { EventRef, History, Operation } from "../checks/types.ts";
import type { CallRecord, RunRecord } from "./run.types.ts";
import { historySteps } from "./store/transactions.ts";

const nsPerMs = 1e6;
/** The dot of a strong value is its version. */
const raftDot = /^raft:(\d+)$/;

/**
 * The calls of a run in the order of their invocation: put, get, delete and cas of a key, txn, and mint. Acts of the
 * application (local, tell, broadcast) are left out, because they are not operations on an object. A get that found
 * nothing has the answer null, and one that found concurrent values has a list. A write that is repeated with its token
 * is in the history once for each attempt; checkers merge them. If `events` contains the request and its reply, the
 * operation refers to them.
 */
export function historyOf({ calls, events }: Pick<RunRecord, "calls" | "events">): History {
  const places = placesOf(calls, events);
  const operations = calls.filter(({ call }) => functionOf(call.request) !== null);
  return [...operations]
    .sort((a, b) => a.invoked - b.invoked)
    .map((record, id): Operation => {
      const { call, invoked, returned, invokedAt, returnedAt, answer } = record;
      const outcome = isMismatch(record) ? "ok" : record.outcome;
      const { request, node } = call;
      const place =
        answer?.ok === true && answer.request !== undefined ? places.get(answer.request) : undefined;
      return {
        id,
        process: call.client,
        f: functionOf(request)!,
        key: request.kind === "data" ? request.key : null,
        input: inputOf(request),
        output: isMismatch(record) ? false : outputOf(record),
        outcome,
        invoked,
        // A write without an answer may still take effect later.
        returned: outcome === "unknown" ? Number.POSITIVE_INFINITY : returned,
        invokedNs: Math.round(invokedAt * nsPerMs),
        returnedNs: returnedAt === null ? null : Math.round(returnedAt * nsPerMs),
        node,
        ...("token" in request && { token: request.token }),
        ...strongFieldsOf(record),
        ...(place === undefined ? {} : { events: place }),
      };
    });
}

function functionOf(request: CallRecord["call"]["request"]): string | null {
  if (request.kind === "data") return comparedIn(request) === undefined ? request.op : "cas";
  if (request.kind === "transaction") return "txn";
  return request.kind === "act" && request.act.kind === "mint" ? "mint" : null;
}

/** The value that a write expects. A write that expects a version keeps its condition; see checks/conditions. */
function comparedIn(request: CallRecord["call"]["request"]): string | null | undefined {
  return "expected" in request && "value" in request.expected ? request.expected.value : undefined;
}

/** A cas that found another value has read the key, so its answer is checked too. */
const isMismatch = ({ call, answer }: CallRecord): boolean =>
  answer?.ok === false && answer.code === "compare_failed" && comparedIn(call.request) !== undefined;

function strongFieldsOf({
  call: { request },
  answer,
}: CallRecord): Pick<Operation, "if" | "isMismatch" | "version" | "held"> {
  if (request.kind === "transaction") {
    const result = answer?.ok === true ? answer.transaction : undefined;
    const version = result?.results.find(({ value, version }) => value === undefined && version > 0)?.version;
    const held = result?.succeeded === true ? request.body.compare : undefined;
    return { ...(version !== undefined && { version }), ...(held !== undefined && { held }) };
  }
  if (request.kind !== "data") return {};
  const { expected, op } = request;
  const isOfVersion = expected !== undefined && "version" in expected;
  const version =
    answer?.ok === true && op !== "delete" ? raftDot.exec(answer.dots?.[0] ?? "")?.[1] : undefined;
  return {
    ...(isOfVersion && { if: expected }),
    ...(isOfVersion && answer?.ok === false && answer.code === "compare_failed" && { isMismatch: true }),
    ...(version !== undefined && { version: Number(version) }),
  };
}

function inputOf(request: CallRecord["call"]["request"]): Json {
  if (request.kind === "transaction") return historySteps(request);
  if (request.kind !== "data") return null;
  const [from, to = null] = [comparedIn(request), request.value];
  return from === undefined ? to : [from, to];
}

function outputOf({ call: { request }, outcome, answer }: CallRecord): Json {
  if (outcome !== "ok" || answer?.ok !== true) return null;
  if (request.kind === "transaction") return historySteps(request, answer.transaction);
  if (request.kind !== "data") return answer.minted ?? null;
  if (request.op !== "get") return null;
  return answer.values.length > 1 ? answer.values : (answer.values[0] ?? null);
}

/** For each request, its "request" and "reply" events on the node that the client spoke to. */
function placesOf(
  calls: readonly CallRecord[],
  events: readonly RecordedEvent[],
): ReadonlyMap<RequestId, readonly EventRef[]> {
  const asked = new Map<RequestId, NodeId>();
  for (const { call, answer } of calls) {
    if (answer?.ok === true && answer.request !== undefined) asked.set(answer.request, call.node);
  }
  const places = new Map<RequestId, EventRef[]>();
  for (const { request, type, name, node, life, seq } of events) {
    if (request === undefined || type !== "local" || (name !== "request" && name !== "reply")) continue;
    if (asked.get(request) !== node) continue;
    const place = { node, life, seq };
    const known = places.get(request);
    if (known === undefined) places.set(request, [place]);
    else known.push(place);
  }
  return places;
}
