/** Tells of the usual mistakes with a key-value service: a stale read, a write after a read, a refused cas, a cache. */
import { inShort } from "../../../checks/value.ts";
import type { Claim } from "../../../explain/claims/claim.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { Entry } from "../../../explain/anomalies/anomalies.ts";
import { jsonOf } from "../../../explain/anomalies/clauses.ts";
import type { Evidence, Traced } from "../../../explain/anomalies/evidence.ts";
import {
  better,
  inOrder,
  is,
  type Mark,
  none,
  note,
  type Passage,
  show,
  type Told,
  told,
} from "../../../explain/anomalies/told.ts";
import { barOf, requestOf } from "../../../explain/anomalies/words.ts";
import { bodyOf, mentions } from "./bodies.ts";
import {
  callsBetween,
  callsDuring,
  haveSameKey,
  isStale,
  type Overwrite,
  type ServiceCall,
  valueOf,
} from "./ledger.ts";

const valueLengthMax = 24;

/** The value of a call, if it is short enough for a sentence. */
function shortValue(call: ServiceCall): string | null {
  const value = valueOf(call);
  const text = value === undefined ? null : value === null ? "nothing" : inShort(value, valueLengthMax);
  return text?.endsWith("…") ? null : text;
}

/** The key as a field of the request, unless its body was cut. */
function keyIn({ request }: ServiceCall) {
  const key = bodyOf(request)?.["key"];
  return key === undefined ? {} : { key: jsonOf(key) };
}

/** That the service has answered this request of the node, with this value and outcome. */
function claimsOf(call: ServiceCall): Claim[] {
  const { node, service, type, request, answer, isChange } = call;
  const [value, id, name] = [valueOf(call) ?? null, bodyOf(request)?.["msg_id"], type.toUpperCase()];
  const field = value === null ? {} : { [type === "cas" ? "to" : "value"]: jsonOf(value) };
  return [
    is(request, { node, peer: service, name, has: { ...keyIn(call), ...(type !== "read" && field) } }),
    is(answer, {
      node: service,
      peer: node,
      name: type === "read" ? undefined : isChange ? `${name}_OK` : "ERROR",
      has: {
        ...(type === "read" && field),
        ...(id !== undefined && bodyOf(answer) && { in_reply_to: jsonOf(id) }),
      },
    }),
  ];
}

/** `key "sum" of seq-kv`. A sentence that names the place of a call claims that call. */
export const placeOf = (call: ServiceCall): Told =>
  told`key ${/^-?\d+$/.test(call.key) ? call.key : inShort(call.key, 40)} of ${call.service}`.with(
    ...claimsOf(call),
  );

/** Shows a read by its answer, and a change by its request. */
export function showCall(call: ServiceCall, remark = ""): Mark {
  const value = shortValue(call);
  const label = `${call.type}${value === null ? "" : ` ${value}`}${remark}`;
  if (call.type === "read") return show(call.answer, "hop", label);
  return show(call.request, "hop", label, call.isChange ? (value ?? undefined) : undefined);
}

/** "changed it to 7 at 4.213 s". */
export function changed(evidence: Evidence, change: ServiceCall, what: Told | string): Told {
  const value = shortValue(change);
  return told`changed ${what}${value === null ? "" : ` to ${value}`} at ${evidence.time(change.answer)}`.with(
    ...claimsOf(change),
    showCall(change),
  );
}

export function readOf(evidence: Evidence, read: ServiceCall): Told {
  const value = shortValue(read);
  return told`${read.node} read ${value === null ? "" : `${value} from `}${placeOf(read)} at ${evidence.time(read.answer)}`;
}

export function tellStale(evidence: Evidence, read: ServiceCall): Passage {
  const change = read.previous!;
  return [
    told`${readOf(evidence, read)}, although ${change.node} had ${changed(evidence, change, "it")}.`.with(
      inOrder(change.answer, read.answer),
      showCall(read),
      note(read.answer, `${read.service} gave an old value`),
    ),
    read.service === "seq-kv"
      ? "seq-kv may answer a node with an old state until that node changes something there, and a cas to the same value changes nothing. Maelstrom's seq-kv does the same, so some runs pass by luck. Write a new value to any key before the read."
      : "lww-kv may answer from a replica that lacks a write: read again later, or use lin-kv.",
  ];
}

/** `entry`: what a client had written. It names the lost change when the stored value is too long for a sentence. */
export function tellOverwrite(
  evidence: Evidence,
  { read, lost, write }: Overwrite,
  entry?: Entry | null,
): Passage {
  const own =
    entry && shortValue(lost) === null && mentions(lost.request, entry) ? inShort(entry.value) : null;
  const wasStale = read.previous === lost && isStale(evidence, read);
  const value = shortValue(write);
  const without = (call: ServiceCall) =>
    own !== null &&
    shortValue(call) === null &&
    valueOf(call) !== undefined &&
    !mentions(call.type === "read" ? call.answer : call.request, entry!)
      ? ` without ${own}`
      : "";
  const change =
    own === null
      ? changed(evidence, lost, "it")
      : told`${changed(evidence, lost, "it")}, to store ${own}`.with(
          better(show(lost.request, "hop", `${lost.type} with ${own}`, own)),
          is(lost.request, { mentions: [jsonOf(entry!.value)] }),
        );
  const label = `write${value === null ? without(write) : ` ${value}`}`;
  return [
    told`${readOf(evidence, read)}.`.with(showCall(read, `${without(read)}${wasStale ? ", stale" : ""}`)),
    wasStale
      ? told`That was stale: ${lost.node} had ${change}.`.with(inOrder(lost.answer, read.answer))
      : told`Then ${lost.node} ${change}${lost.node === read.node ? ", for another request" : ""}.`.with(
          inOrder(read.answer, lost.answer),
        ),
    told`${write.node} did not see that, and wrote ${value === null ? "" : `${value} `}over it at ${evidence.time(write.answer)}.`.with(
      ...claimsOf(write),
      inOrder(lost.answer, write.answer),
      show(write.request, "wrong", label, value ?? (own === null ? undefined : `no ${own}`)),
      note(write.request, `overwrites ${own ?? shortValue(lost) ?? "a change"} unseen`),
    ),
    "Use cas instead of write, and read again when it fails.",
  ];
}

/** The refusals of a cas that a node got while it worked on an operation that it then acknowledged. */
export const refusalsIn = (evidence: Evidence, traced: Traced): ServiceCall[] =>
  traced.operation.outcome === "ok" && evidence.isWhole(traced.request.at, traced.reply.at)
    ? callsDuring(evidence, traced).filter(
        ({ type, isChange, answer }) =>
          type === "cas" && !isChange && (evidence.arrivalOf(answer)?.at ?? Infinity) <= traced.reply.at,
      )
    : [];

export function tellRefused(evidence: Evidence, { operation, reply }: Traced, cas: ServiceCall): Passage {
  const { node, answer, previous } = cas;
  const [from, to] = [bodyOf(cas.request)?.["from"], shortValue(cas)];
  const step = to === null || from === undefined ? "" : ` from ${inShort(from, valueLengthMax)} to ${to}`;
  const reason =
    previous === null
      ? ""
      : told`, after ${previous.node} had ${changed(evidence, previous, "it")}`.with(
          inOrder(previous.answer, answer),
        );
  return [
    told`${node}'s cas on ${placeOf(cas)}${step} was refused at ${evidence.time(answer)}${reason}.`.with(
      showCall(cas),
      show(answer, "hop", "refused"),
    ),
    told`Yet ${node} acknowledged ${requestOf(operation)} at ${evidence.time(reply)}.`.with(
      { kind: "arrived", send: answer.id, before: reply.id },
      is(reply, { node, has: { ok: true } }),
      show(reply, "wrong", barOf(operation)),
      note(reply, "says ok, although its cas was refused"),
    ),
    "When a cas fails, read again and repeat it.",
  ];
}

/** The node has answered without a call for the key. `isOutdated`: it had not used the key since before the change. */
export function tellUnasked(evidence: Evidence, change: ServiceCall, { node, reply, request }: Traced) {
  const last = callsBetween(evidence, node, -Infinity, reply.at).findLast((call) =>
    haveSameKey(call, change),
  );
  if (last && isStale(evidence, last)) return { passage: tellStale(evidence, last), isOutdated: true };
  const passage = [told`${change.node} ${changed(evidence, change, placeOf(change))}.`];
  if ((last && last.request.at >= request.at) || !evidence.isWhole(last?.request.at ?? request.at, reply.at))
    return { passage, isOutdated: false };
  const unused = (since: RecordedEvent) =>
    none({ type: "send", node, peer: change.service, has: keyIn(change) }, since, reply);
  passage.push(
    told`${node} answered without reading that key.`.with(
      unused(request),
      note(reply, `answers without asking ${change.service}`),
    ),
  );
  const isOlder = last !== undefined && last.answer.at < change.answer.at;
  if (isOlder)
    passage.push(
      told`It had last used it at ${evidence.time(last.answer)}, before the change.`.with(
        ...claimsOf(last),
        unused(last.request),
        inOrder(last.answer, change.answer),
        (last.isChange || last.type === "read") && showCall(last),
      ),
    );
  return { passage, isOutdated: isOlder };
}
