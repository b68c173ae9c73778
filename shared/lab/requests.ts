/**
 * Sends a put, get or delete, and records what the node's own events may not tell: that the request waits for a paused
 * node, how long its client waited, or that it got no answer. A request that goes the usual way needs no event of its own.
 */
import type { DataAnswer } from "../contract/contract.ts";
import { LabError } from "../contract/errors.ts";
import { withoutAbsent } from "../fields.ts";
import { isAble } from "../node/features.ts";
import type { LabEventDetails } from "../events/names.ts";
import { tracedValue } from "../events/traced-value.ts";
import { busyError } from "../node/request-queue.ts";
import { NoAnswer, NodeRefusal } from "./answers.ts";
import type { DataRequest, LabBackend, LabRecorder, LabSupervisor } from "./types.ts";

export interface Sender {
  readonly backend: LabBackend;
  readonly recorder: LabRecorder;
  readonly supervisor: Pick<LabSupervisor, "all">;
}

function detailOf(node: string, request: DataRequest): LabEventDetails["request-sent"] {
  const { op, key, value, consistency, n, r, w, isLoad, client } = request;
  const options = (n ?? r ?? w) === undefined ? undefined : withoutAbsent({ n, r, w });
  const load = isLoad === true ? isLoad : undefined;
  return {
    node,
    op,
    key,
    ...withoutAbsent({ value: value && tracedValue(value), consistency, options, load, client }),
  };
}

/** The lab knows no process of a node that it has joined. Real servers have clients that record each request. */
function isAnnounced({ backend, supervisor }: Sender, node: string): boolean {
  const { status, pid } = supervisor.all().find(({ id }) => id === node) ?? {};
  return (status === "paused" || pid === null) && isAble(backend.kind.state.features, "host");
}

/** Whether the node's events may show less time than its clients wait: it is paused, or its replies wait for a slow disk. */
function isStalled({ backend, supervisor }: Sender, node: string): boolean {
  const { status, diskFaults = [] } = supervisor.all().find(({ id }) => id === node) ?? {};
  const isSlow = diskFaults.some((fault) => fault.kind === "slow");
  return (status === "paused" || isSlow) && isAble(backend.kind.state.features, "host");
}

/** Rejects with LabError. */
export async function sendRequest(sender: Sender, node: string, request: DataRequest): Promise<DataAnswer> {
  const { backend, recorder } = sender;
  const isSent = request.isLoad !== true && isAnnounced(sender, node);
  if (isSent) recorder.lab("request-sent", detailOf(node, request));
  const [sentAt, wasStalled] = [backend.now?.(), isStalled(sender, node)];
  const recordEnd = (failure?: { error: string; definite: boolean }) => {
    // A real node may refuse a request without an event, for example while it starts.
    const isNews = backend.clientTimes
      ? failure !== undefined
      : wasStalled || isStalled(sender, node) || failure?.error === busyError.code;
    if (isNews && sentAt !== undefined)
      recorder.lab("request-ended", { ...detailOf(node, request), ms: backend.now!() - sentAt, ...failure });
  };
  try {
    const answer = await backend.data(node, request);
    recordEnd();
    return answer;
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    const isBusy = error instanceof NodeRefusal && error.nodeCode === busyError.code;
    const failure = { error: isBusy ? busyError.code : error.code, definite: error.definite };
    if (error instanceof NoAnswer || isSent) {
      const waited = error instanceof NoAnswer && { ms: error.waitedMs };
      recorder.lab("request-failed", { ...detailOf(node, request), ...failure, ...waited });
    } else if (error.code !== "bad_input") recordEnd(failure);
    throw error;
  }
}
