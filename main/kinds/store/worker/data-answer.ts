/**
 * Answers to data requests, in the form of the HTTP API.
 *
 * `values` holds what the key's conflict strategy shows to a reader. `siblings` always holds the stored versions, each
 * with its dot, so that every answer can be traced back to writes.
 */
import { formatDot, liveVersions } from "../../../../shared/clock/dotted.ts";
import type { Key, RequestId } from "../../../../shared/ids.ts";
import type { OperationError, OperationResult } from "../../../../shared/kinds/store/replication/types.ts";
import { confirmsValue, writtenDot } from "../../../../shared/kinds/store/replication/written.ts";
import { errorBody, type Responder, sendJson, statusOf } from "../../../worker/http/http.ts";
import type { DataRequest } from "../../../../shared/kinds/store/replica/types.ts";
import type { Tokens } from "./tokens.ts";

/**
 * For the context and the session together; a context that does not fit is only in the body. The other headers take
 * less than 400 bytes, and nginx answers 502 when a head has more than 4 KiB.
 */
const sealedCharsMax = 3_690;

/** A key's versions as its conflict strategy shows them. */
export interface Shown {
  readonly values: readonly string[];
  /** Why a custom merge function returned nothing; the versions are then shown as they are. */
  readonly mergeError?: string;
}

export function sendResult(
  response: Responder,
  tokens: Tokens,
  { value, token, consistency }: DataRequest,
  result: OperationResult,
  { values, mergeError }: Shown,
  request: RequestId,
): void {
  const { op, key, state, replicas, raft, isSessionCut } = result;
  const session = result.session === undefined ? undefined : tokens.ofSession(result.session);
  const sealed = tokens.ofContext(state.context);
  const fits = sealed.length + (session?.length ?? 0) <= sealedCharsMax;
  const headers = fits ? ["X-Lightcone-Context", sealed] : [];
  if (session !== undefined) headers.push("X-Lightcone-Session", session);
  if (isSessionCut) headers.push("X-Lightcone-Session-Cut", "true");
  const isAbsent = op === "get" && values.length === 0;
  const isConfirmed = confirmsValue(result, token, value);
  // One literal is much faster than an object put together from parts. JSON leaves out the undefined fields.
  const body = {
    error: isAbsent ? notFound(key, consistency === "strong") : undefined,
    key,
    value: op === "get" ? values[0] : isConfirmed ? value : undefined,
    deleted: (op === "delete" && isConfirmed) || undefined,
    dot: op === "get" ? undefined : formatDot(writtenDot(result, token)),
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
    repeated: result.repeated,
    /** The session was too large, so the oldest part of what the client had seen was left out. */
    session_cut: isSessionCut,
    merge_error: mergeError,
    consistency: raft && "strong",
    group: raft?.group,
    term: raft?.term,
    index: raft?.index,
    version: raft?.version,
    request_id: request,
    session,
  };
  sendJson(response, isAbsent ? 404 : 200, body, headers);
}

function notFound(key: Key, isStrong: boolean): ReturnType<typeof errorBody>["error"] {
  const hint = isStrong ? " Strong reads see only strong writes." : "";
  return errorBody("not_found", `There is no value under the key "${key}".${hint}`).error;
}

export function sendFailure(response: Responder, key: Key, error: OperationError): void {
  const body = {
    ...errorBody(error.code, error.message, error.definite, { shortfall: error.shortfall }),
    key,
    ...(error.leader !== undefined && { leader: error.leader }),
    replication_nodes: error.replicas,
    replication_result: {
      successful_nodes: error.successful,
      failed_nodes: error.failed,
      quorum_achieved: false,
    },
  };
  sendJson(response, statusOf[error.code], body, error.code === "busy" ? ["Retry-After", "1"] : []);
}
