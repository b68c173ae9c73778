/** The ledger of the key-value services: each call of a node, in the order in which its service took them. */
import { nameOf } from "../../../checks/edn.ts";
import { canonical, isMap, type Value } from "../../../checks/value.ts";
import { asNodeId } from "../../../ids.ts";
import { oncePer } from "../../../memoise.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { Evidence, Traced } from "../../../explain/anomalies/evidence.ts";
import { listIn } from "../../../explain/anomalies/words.ts";
import { lowerBound } from "../../../trace/event-log.ts";
import { atomsOf } from "../trace/atoms.ts";
import { bodyOf } from "./bodies.ts";

export interface ServiceCall {
  readonly node: string;
  readonly service: string;
  readonly type: "read" | "write" | "cas";
  readonly key: string;
  /** The node's message, and the service's. */
  readonly request: RecordedEvent;
  readonly answer: RecordedEvent;
  /** Whether it has stored a value. */
  readonly isChange: boolean;
  /** The last change of the key before this call, and the first after it. */
  readonly previous: ServiceCall | null;
  next: ServiceCall | null;
}

const types = { READ: "read", WRITE: "write", CAS: "cas" } as const;

function keyOf(request: RecordedEvent): string | null {
  const body = bodyOf(request);
  return body === null ? (atomsOf(request).get("key")?.[0] ?? null) : nameOf(body["key"] ?? null);
}

function callsTo({ eventLog }: Evidence, service: string): ServiceCall[] {
  const lane = eventLog.lane(asNodeId(service));
  const changes = new Map<string, ServiceCall>();
  return lane.flatMap((arrival, index) => {
    const answer = lane[index + 1];
    const isAnswered = arrival.type === "receive" && answer?.type === "send" && answer.peer === arrival.peer;
    const request =
      isAnswered && Object.hasOwn(types, arrival.name) ? eventLog.send(arrival.message!) : undefined;
    const key = request === undefined ? null : keyOf(request);
    if (key === null) return [];
    const type = types[arrival.name as keyof typeof types];
    const isChange = type !== "read" && answer!.name !== "ERROR";
    const previous = changes.get(key) ?? null;
    const call = {
      node: request!.node,
      service,
      type,
      key,
      request: request!,
      answer: answer!,
      isChange,
      previous,
      next: null,
    };
    if (isChange) changes.set(key, call);
    if (isChange && previous !== null) previous.next = call;
    return [call];
  });
}

/** The calls of each node, in the order in which it sent them. */
const ledgerOf = oncePer((evidence: Evidence): ReadonlyMap<string, readonly ServiceCall[]> => {
  const calls = ["lin-kv", "seq-kv", "lww-kv"].flatMap((service) => callsTo(evidence, service));
  return Map.groupBy(
    calls.sort((a, b) => a.request.at - b.request.at),
    ({ node }) => node,
  );
});

/** The calls that a node sent between two times. */
export function callsBetween(
  evidence: Evidence,
  node: string,
  from: number,
  to: number,
): readonly ServiceCall[] {
  const calls = ledgerOf(evidence).get(node) ?? [];
  return calls.slice(
    lowerBound(calls, ({ request }) => request.at < from),
    lowerBound(calls, ({ request }) => request.at <= to),
  );
}

/** The calls of a node while it worked on an operation. Some may belong to other operations of the same time. */
export const callsDuring = (evidence: Evidence, { request, reply }: Traced): readonly ServiceCall[] =>
  callsBetween(evidence, reply.node, request.at, reply.at);

/** The value that a call has written or read. Null when the key did not exist; undefined when the body was cut. */
export function valueOf({ type, request, answer }: ServiceCall): Value | undefined {
  if (type === "read" && answer.name === "ERROR") return null;
  return bodyOf(type === "read" ? answer : request)?.[type === "cas" ? "to" : "value"];
}

export const haveSameKey = (a: ServiceCall, b: ServiceCall): boolean =>
  a.key === b.key && a.service === b.service;

/** Whether the service answered a read with another value than the newest. */
export function isStale(evidence: Evidence, read: ServiceCall): boolean {
  const { type, service, previous, answer } = read;
  if (type !== "read" || service === "lin-kv" || previous === null) return false;
  const [seen, newest] = [valueOf(read), valueOf(previous)];
  if (seen === undefined || newest === undefined || canonical(seen) === canonical(newest)) return false;
  return evidence.isWhole(previous.answer.at, answer.at);
}

/** A node has read a key and then written it, and did not see the change in between. */
export interface Overwrite {
  readonly read: ServiceCall;
  readonly lost: ServiceCall;
  readonly write: ServiceCall;
}

/** How long before a write its read is searched for. */
const readMs = 5_000;

const field = (value: Value, name: string) => (isMap(value) ? (value[name] ?? null) : null);

/** Whether a list has grown from the first value to the second, and the third lacks its new item. */
function dropsItem(read: Value, lost: Value, written: Value): boolean {
  if (isMap(lost))
    return Object.entries(lost).some(([name, part]) =>
      dropsItem(field(read, name), part, field(written, name)),
    );
  const added = listIn(lost).slice(listIn(read).length).at(-1);
  return added !== undefined && !listIn(written).map(canonical).includes(canonical(added));
}

function losesItem({ read, lost, write }: Overwrite): boolean {
  const [first, second, third] = [read, lost, write].map(valueOf);
  return (
    first !== undefined && second !== undefined && third !== undefined && dropsItem(first, second, third)
  );
}

/**
 * Null unless `write` is a plain write whose node had last read the key without seeing `lost`. A node knows its own
 * answered write without a read, so then `isLoss` must find in the values that the change is gone.
 */
export function overwriteOf(
  evidence: Evidence,
  lost: ServiceCall,
  write: ServiceCall,
  isLoss = losesItem,
): Overwrite | null {
  const { node, type, request } = write;
  if (type !== "write") return null;
  const read = callsBetween(evidence, node, request.at - readMs, request.at).findLast(
    (call) =>
      call.type === "read" &&
      haveSameKey(call, write) &&
      (evidence.arrivalOf(call.answer)?.at ?? Infinity) <= request.at,
  );
  if (read === undefined || !evidence.isWhole(read.request.at, write.answer.at)) return null;
  const hasMissed = read.answer.seq < lost.answer.seq || (read.previous === lost && isStale(evidence, read));
  const isKnown = lost.node === node && (evidence.arrivalOf(lost.answer)?.seq ?? Infinity) < request.seq;
  const overwrite = { read, lost, write };
  return hasMissed && (!isKnown || isLoss(overwrite)) ? overwrite : null;
}
