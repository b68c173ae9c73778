/**
 * Failed requests: those that find their node down. No node records them, and the simulator has them only among its
 * calls. A what-if adds the event that the lab records for a real cluster, so that its diagram can show them.
 */
import { withoutAbsent } from "../../../fields.ts";
import type { CallRecord, DataRequest, RunRecord } from "../../../scenario/run.types.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { isRequest } from "../../../trace/requests.ts";
import { detailOf } from "../../../trace/typed.ts";
import { requestLabel } from "../../story/labels.ts";

/** Two reads or writes at one node show the pattern. */
const alikeMax = 2;

export const isFailedRequest = ({ name }: RecordedEvent): boolean => name === "request-failed";
export const isFilling = ({ call }: CallRecord): boolean => call.client.startsWith("fill-");
export const isNamedClient = (client: string): boolean => /^([A-Z]|client \d)/.test(client);

const findsNodeDown = ({ call, answer }: CallRecord): boolean =>
  call.request.kind === "data" && answer?.ok === false && answer.code === "unreachable" && answer.definite;

/** Those from the time of the event `first` on. Their ids lie between those of the run, which stay as they are. */
export function failedRequestsIn({ calls, events, span }: RunRecord, first: RecordedEvent): RecordedEvent[] {
  // A request that a crash cuts short has its mark already.
  const isTaken = ({ call, invokedAt, returnedAt }: CallRecord) =>
    events.some(
      (event) =>
        isRequest(event) &&
        event.node === call.node &&
        event.at >= span!.from + invokedAt &&
        event.at <= span!.from + returnedAt!,
    );
  const failed = calls
    .filter((record) => findsNodeDown(record) && !isFilling(record) && !isTaken(record))
    .filter(({ returnedAt }) => span!.from + returnedAt! >= first.at);
  const alike = Map.groupBy(failed, ({ call }) => `${call.node} ${(call.request as DataRequest).op}`);
  return [...alike.values()]
    .flatMap((records) => records.slice(0, alikeMax))
    .map((record): RecordedEvent => {
      const { node, client, request } = record.call;
      const { op, key, value } = request as DataRequest;
      const at = span!.from + record.returnedAt!;
      const before = Math.max(first.id, events.findLast((event) => event.at < at)!.id);
      return {
        ...events.findLast((event) => event.node === labLane && event.id <= before)!,
        id: before + (failed.indexOf(record) + 1) / (failed.length + 1),
        at,
        name: "request-failed",
        detail: withoutAbsent({ node, client, op, key, value, call: record.call.id, error: "unreachable" }),
      };
    });
}

/** "client 2's read fails", or "write v1 fails". */
export function failureLabel(event: RecordedEvent): string {
  const client = event.detail!["client"] as string;
  const op = detailOf(event, "request-failed").op as RecordedEvent["op"];
  const words = requestLabel({ ...event, op }, false);
  return `${isNamedClient(client) ? `${client}'s ${words.split(" ")[0]}` : words} fails`;
}
