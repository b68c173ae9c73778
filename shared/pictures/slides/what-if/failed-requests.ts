/**
 * Failed requests: those that find their node down. No node records them, and the simulator has them only among its
 * calls. A what-if adds the event that the lab records for a real cluster, so that its diagram can show them.
 */
import { withoutAbsent } from "../../../fields.ts";
import type { CallRecord, RunRecord } from "../../../scenario/run.types.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { isRequest } from "../../../trace/requests.ts";
import { detailOf } from "../../../trace/typed.ts";
import { requestLabel } from "../../story/labels.ts";

/** Two reads or writes at one node show the pattern. The second stands for all later ones. */
const alikeMax = 2;

export const isFailedRequest = ({ name }: RecordedEvent): boolean => name === "request-failed";
export const isFilling = ({ call }: CallRecord): boolean => call.client.startsWith("fill-");
export const isNamedClient = (client: string): boolean => /^([A-Z]|client \d)/.test(client);

/** A read or a write, or else an action such as "propose" or "broadcast". */
function errandOf({
  call: { request },
}: CallRecord): Partial<Record<"op" | "key" | "value" | "action", string | undefined>> {
  if (request.kind === "data") return { op: request.op, key: request.key, value: request.value };
  if (request.kind === "act") return { action: request.act.kind === "broadcast" ? "broadcast" : undefined };
  return request.kind === "call" && "action" in request.request
    ? { action: String(request.request["action"]) }
    : {};
}

const verbOf = (record: CallRecord): string | undefined => errandOf(record).op ?? errandOf(record).action;

const findsNodeDown = ({ answer }: CallRecord): boolean =>
  answer?.ok === false && answer.code === "unreachable" && answer.definite;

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
    .filter((record) => verbOf(record) !== undefined)
    .filter(({ returnedAt }) => span!.from + returnedAt! >= first.at);
  const alike = Map.groupBy(failed, (record) => `${record.call.node} ${verbOf(record)}`);
  return [...alike.values()]
    .flatMap((records) =>
      records
        .slice(0, alikeMax)
        .map((record, index) => ({ record, count: index === alikeMax - 1 ? records.length - index : 1 })),
    )
    .map(({ record, count }): RecordedEvent => {
      const { node, client } = record.call;
      const at = span!.from + record.returnedAt!;
      const before = Math.max(first.id, events.findLast((event) => event.at < at)!.id);
      return {
        ...events.findLast((event) => event.node === labLane && event.id <= before)!,
        id: before + (failed.indexOf(record) + 1) / (failed.length + 1),
        at,
        name: "request-failed",
        detail: withoutAbsent({
          node,
          client,
          ...errandOf(record),
          call: record.call.id,
          count,
          error: "unreachable",
        }),
      };
    });
}

/** "client 2's read fails", "write v1 fails", or "“propose” fails". */
export function failureLabel(event: RecordedEvent): string {
  const count = Number(event.detail!["count"]);
  if (count > 1) return `${count} more fail`;
  const action = event.detail!["action"];
  if (typeof action === "string") return `“${action}” fails`;
  const client = event.detail!["client"] as string;
  const op = detailOf(event, "request-failed").op as RecordedEvent["op"];
  const words = requestLabel({ ...event, op }, false);
  return `${isNamedClient(client) ? `${client}'s ${words.split(" ")[0]}` : words} fails`;
}
