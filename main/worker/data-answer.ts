/**
 * Answers to data requests, in the form of the HTTP API.
 *
 * `values` holds what the key's conflict strategy shows to a reader. `siblings` always holds the stored versions, each
 * with its dot, so that every answer can be traced back to writes.
 */
import type { ServerResponse } from "node:http";
import { formatDot, liveVersions } from "../../shared/clock/dotted.ts";
import type { Key, RequestId } from "../../shared/ids.ts";
import type { OperationError, OperationResult } from "../../shared/replication/types.ts";
import { writtenDot } from "../../shared/replication/written.ts";
import type { DataRequest } from "./data-request.ts";
import { errorBody, sendJson, statusOf } from "./http.ts";
import type { Tokens } from "./tokens.ts";

/** A longer context is only in the body: many clients refuse answers with more than 16 KiB of headers. */
const contextHeaderCharsMax = 4 * 1024;

/** A key's versions as its conflict strategy shows them. */
export interface Shown {
  readonly values: readonly string[];
  /** Why a custom merge function returned nothing; the versions are then shown as they are. */
  readonly mergeError?: string;
}

export function sendResult(
  response: ServerResponse,
  tokens: Tokens,
  { value, token, consistency }: DataRequest,
  result: OperationResult,
  shown: Shown,
  request: RequestId,
): void {
  const { op, key } = result;
  const { values } = shown;
  const session = result.session === undefined ? undefined : tokens.ofSession(result.session);
  const sealed = tokens.ofContext(result.state.context);
  const headers = [
    ...(sealed.length > contextHeaderCharsMax ? [] : ["X-Lightcone-Context", sealed]),
    ...(session === undefined ? [] : ["X-Lightcone-Session", session]),
  ];
  const common = {
    ...commonFields(result, shown, request),
    ...(session !== undefined && { session }),
  };
  if (op === "get" && values.length === 0) {
    const hint = consistency === "strong" ? " Strong reads see only strong writes." : "";
    const absent = errorBody("not_found", `There is no value under the key "${key}".${hint}`);
    sendJson(response, 404, { ...absent, key, ...common }, headers);
    return;
  }
  const own =
    op === "get"
      ? { value: values[0] }
      : { ...(op === "put" ? { value } : { deleted: true }), dot: formatDot(writtenDot(result, token)) };
  sendJson(response, 200, { key, ...own, ...common }, headers);
}

function commonFields(result: OperationResult, { values, mergeError }: Shown, request: RequestId) {
  const { state, replicas } = result;
  return {
    responsible_node: replicas[0] ?? result.coordinator,
    replication_nodes: replicas,
    replication_result: {
      successful_nodes: result.successful,
      failed_nodes: result.failed,
      quorum_achieved: true,
    },
    vector_clock: { clocks: result.clock },
    event_count: result.eventCount,
    coordinator: result.coordinator,
    causal_hash: result.hash,
    context: state.context,
    values,
    conflict: values.length > 1,
    siblings: liveVersions(state).map(({ dot, value, at }) => ({ value, dot: formatDot(dot), at })),
    /** Dots of all versions, tombstones included. */
    dots: state.versions.map(({ dot }) => formatDot(dot)),
    ...(result.repeated && { repeated: true }),
    /** The session was too large, so the oldest part of what the client had seen was left out. */
    ...(result.isSessionCut && { session_cut: true }),
    ...(mergeError !== undefined && { merge_error: mergeError }),
    ...(result.raft && { consistency: "strong", ...result.raft }),
    request_id: request,
  };
}

export function sendFailure(response: ServerResponse, key: Key, error: OperationError): void {
  sendJson(response, statusOf[error.code], {
    ...errorBody(error.code, error.message, error.definite),
    key,
    ...(error.leader !== undefined && { leader: error.leader }),
    replication_nodes: error.replicas,
    replication_result: {
      successful_nodes: error.successful,
      failed_nodes: error.failed,
      quorum_achieved: false,
    },
  });
}
