/**
 * `PUT`, `GET` and `DELETE /api/v1/data/{key}`: the hot path.
 *
 * A write with a context overwrites exactly what that context covers, so the empty context `{}` overwrites nothing. For
 * the others, see shared/kinds/store/replication/without-context. Requests are parsed in ./data-request and answered by
 * ./data-answer.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { RequestId } from "../../../../shared/ids.ts";
import type { RequestQueue } from "../../../../shared/node/request-queue.ts";
import { admitted } from "../../../worker/http/admission.ts";
import { inFlight } from "../../../worker/limits/in-flight.ts";
import { inFlightBytes } from "../../../../shared/kinds/store/replication/in-flight.ts";
import { sizeOf } from "../../../../shared/kinds/store/strong/operations.ts";
import { valuesShown } from "../../../../shared/kinds/store/replication/shown.ts";
import type { OperationOutcome, OperationResult } from "../../../../shared/kinds/store/replication/types.ts";
import { sendFailure, sendResult, type Shown } from "./data-answer.ts";
import { type DataRequest, readDataRequest, type RequestDefaults } from "./data-request.ts";
import { type Responder, sendError, type Target } from "../../../worker/http/http.ts";

export interface DataService extends RequestDefaults {
  readonly queue: RequestQueue;
  readonly run: RunOperation;
  /** The value that a client is shown. A custom merge function may take time. */
  readonly show: (result: OperationResult) => Shown | Promise<Shown>;
}

type RunOperation = (
  request: DataRequest,
  reply: (outcome: OperationOutcome, request: RequestId) => void,
) => void;

/** Answers every request below `dataPath`. Throws HttpError when something is wrong with the request. */
export async function handleData(
  service: DataService,
  target: Target,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  runData(service, await readDataRequest(target, request, service), request.socket, response);
}

/** Carries out a request that was found correct, and answers it. It counts as in flight until then. */
export function runData(service: DataService, asked: DataRequest, socket: Socket, response: Responder): void {
  const { value, expected } = asked;
  let bytes = inFlightBytes(value);
  if (expected !== undefined) bytes += 2 * sizeOf(expected);
  try {
    inFlight.open(bytes, value?.length ?? 0);
  } catch (refusal) {
    return sendError(response, refusal);
  }
  const release = inFlight.closed.retain(socket);
  const close = (): void => {
    inFlight.close(bytes);
    release();
    bytes = 0;
  };
  if (!service.queue.isLimited) return runAdmitted(service, asked, response, close);
  admitted(service.queue, socket)
    .then((queuedMs) => runAdmitted(service, queuedMs > 0 ? { ...asked, queuedMs } : asked, response, close))
    .catch((error: unknown) => {
      close();
      sendError(response, error);
    });
}

function runAdmitted(service: DataService, asked: DataRequest, response: Responder, close: () => void): void {
  try {
    service.run(asked, (outcome, id) => {
      const sending = respond(service, asked, response, outcome, id);
      if (sending === undefined) close();
      else void sending.finally(close);
    });
  } catch (error) {
    close();
    throw error;
  }
}

/** Returns a promise while a merge function runs. */
function respond(
  { tokens, show }: DataService,
  asked: DataRequest,
  response: Responder,
  outcome: OperationOutcome,
  id: RequestId,
): Promise<void> | void {
  if (!outcome.ok) return sendFailure(response, asked.key, outcome.error);
  const { result } = outcome;
  const send = (shown: Shown) => sendResult(response, tokens, asked, result, shown, id);
  const shown = result.raft === undefined ? show(result) : { values: valuesShown(result) };
  if (!(shown instanceof Promise)) return send(shown);
  return shown.then(send).catch((error: unknown) => sendError(response, error));
}
