/** Expectations about the requests of clients and their answers. */
import { finalClientAt, retryClientAt } from "../../checks/evidence/final-reads.ts";
import { isRecord } from "../../events/detail.ts";
import type { Json } from "../../events/event.ts";
import { timeOrder } from "../../trace/event-log.ts";
import { isSameJson } from "../../text/canonical.ts";
import { formatDuration } from "../../text/settings/phrases.ts";
import type { CallRecord, ClientCall, ExpectationResult } from "../run.types.ts";
import { requestsIn } from "../workload/requests.ts";
import { operationsFound, describeOperations } from "./describe-operations.ts";
import { rangeOf, rangeOfShare, verdictOn } from "./ranges.ts";
import { isFailedByStandstill, standstillsDuring } from "./standstills.ts";
import { result, type Judge, type Judging, type Subject } from "./subject.ts";

const keyOf = ({ call: { request } }: CallRecord) => (request.kind === "data" ? request.key : undefined);

/** What a put wrote, or the values a get was answered with; null when the answer never came. */
function valuesOf({ call: { request }, answer }: CallRecord): readonly string[] | null {
  if (request.kind === "data" && request.op === "put") return [request.value ?? ""];
  return answer === null ? null : answer.ok ? answer.values : [];
}

const areSame = (some: readonly string[], others: readonly string[]) =>
  JSON.stringify(some.toSorted()) === JSON.stringify(others.toSorted());

function hasFields({ answer }: CallRecord, wanted: Json | undefined): boolean {
  if (wanted === undefined) return true;
  const found = answer?.ok === true ? answer.result : undefined;
  if (!isRecord(wanted)) return found !== undefined && isSameJson(found, wanted);
  return isRecord(found) && Object.entries(wanted).every(([name, field]) => isSameJson(found[name], field));
}

function nameOfRequest({ request }: ClientCall, dialect: Judging): string {
  if (request.kind === "data") return request.op;
  return request.kind === "call" ? request.kind : (dialect.nameOf?.(request) ?? request.kind);
}

/** "put", "mint", or the name of a driver's operation. */
export const nameOfCall = (call: ClientCall, dialect: Judging): string =>
  dialect.operationOf?.(call).f ?? nameOfRequest(call, dialect);

const isOfEnding = ({ client, node }: ClientCall): boolean =>
  client === finalClientAt(node) || client === retryClientAt(node);

type Wanted = Parameters<Judge<"operations">>[0];

const functionOf = ({ call }: CallRecord, { f }: Wanted, dialect: Judging): string =>
  f === "call" ? nameOfRequest(call, dialect) : nameOfCall(call, dialect);

/** The calls that the expectation is about, whatever their answers. A request with retries counts as its last attempt. */
function askedBy(value: Wanted, { record, dialect }: Subject): CallRecord[] {
  const { f, key, node, client, as, share } = value;
  const requests = requestsIn(record.calls).map(({ last }) => last);
  return requests.filter(
    (call) =>
      (f === undefined || functionOf(call, value, dialect) === f) &&
      (key === undefined || (dialect.operationOf?.(call.call).key ?? keyOf(call)) === key) &&
      (node === undefined || call.call.node === node) &&
      (client === undefined || call.call.client === client) &&
      (as === undefined || call.as === as) &&
      (share === undefined || !isOfEnding(call.call)),
  );
}

export const judgeOperations: Judge<"operations"> = (value, subject) =>
  judgeAsked(value, askedBy(value, subject), subject.dialect);

/** A share is judged again without the failures of a standstill. Any other answer may follow from an earlier time-out. */
export function operationsRestOnTime(value: Wanted, subject: Subject): boolean {
  const asked = askedBy(value, subject);
  if (value.share !== undefined) {
    const undisturbed = asked.filter((call) => !isFailedByStandstill(call, subject));
    return judgeAsked(value, undisturbed, subject.dialect).verdict !== "violated";
  }
  const [first] = standstillsDuring(subject);
  return asked.some(({ returnedAt }) => (returnedAt ?? Infinity) >= first!.from);
}

function judgeAsked(value: Wanted, asked: readonly CallRecord[], dialect: Judging): ExpectationResult {
  const { f, outcome, error, value: wanted, values: exactly, share } = value;
  const range = share === undefined ? rangeOf(value) : rangeOfShare(share, asked.length);
  let [sure, open] = [0, 0];
  for (const call of asked) {
    const isUnderWay = call.returnedAt === null;
    const isError = error === undefined || (call.answer?.ok === false && call.answer.code === error);
    const isOutcome = isError && (outcome === undefined || call.outcome === outcome);
    const values = valuesOf(call);
    const isExact = exactly === undefined || (call.outcome === "ok" && areSame(values ?? [], exactly));
    const isValue =
      isExact && hasFields(call, value.result) && (wanted === undefined || values?.includes(wanted) === true);
    if (isOutcome && isValue) sure += 1;
    else if (isUnderWay && (isValue || values === null)) open += 1;
  }
  const kinds = new Set(asked.map((call) => functionOf(call, value, dialect)));
  const kind = f ?? (kinds.size === 1 ? [...kinds][0]! : "operation");
  const found = operationsFound(value, asked, sure, open, kind);
  const verdict = share !== undefined && asked.length === 0 ? "unknown" : verdictOn(range, sure, open);
  return result(describeOperations(value, range, kind), verdict, found);
}

export const isWrite = ({ call: { request } }: CallRecord): boolean =>
  request.kind === "data" && request.op !== "get";

export const judgeNextWrite: Judge<"next-write"> = ({ after, within }, subject) => {
  const text = `a new write is acknowledged within ${formatDuration(within)} after "${after}"`;
  const since = subject.labelled(after);
  if ("found" in since) return result(text, since.verdict, since.found);
  const writes = subject.record.calls.filter(isWrite);
  const askedAt = new Map(
    writes.flatMap(({ call, answer }) => (answer?.ok ? [[answer.request, call.node] as const] : [])),
  );
  const later = subject.inTime.filter(
    (event) => askedAt.get(event.request) === event.node && timeOrder(event, since) > 0,
  );
  const begun = new Set(later.filter(({ name }) => name === "request").map(({ request }) => request));
  const reply = later.find(({ name, request }) => name === "reply" && begun.has(request));
  if (reply === undefined) return result(text, "violated", "No later write was acknowledged.", [since]);
  const took = reply.at - since.at;
  const found = `${reply.node} acknowledged one after ${formatDuration(Math.round(took))}.`;
  return result(text, took <= within ? "holds" : "violated", found, [since, reply]);
};
