/**
 * The requests whose clients got no answer, as the lab has recorded them. A paused node takes a request late or never,
 * and a node may die between deciding on its answer and sending it. So the node's own events cannot tell.
 */
import type { NodeId, RequestId } from "../../ids.ts";
import { bands } from "../../trace/faults/bands.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { togetherMs } from "../../trace/faults/network.ts";
import { isReply, isRequest } from "../../trace/clients/requests.ts";
import { eventsOfRequest } from "../../trace/search/subjects.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";
import { type Chosen, scopesByKey } from "./chosen.ts";
import { requestLabel, shortenerOf } from "./labels.ts";
import { actsDuring, type TimedFault } from "./timed.ts";

interface Unanswered {
  /** A sign for each client that gave up, unless the end of its node's process already ends its bar. */
  readonly signs: readonly TimedFault[];
  /** For each of these requests that a node has recorded, the lab's event. */
  readonly byRequest: ReadonlyMap<RequestId, RecordedEvent>;
}

/** The lab records a failure a moment after it, and its clock may differ from that of a node. */
const skewMs = 20;

export function unansweredOf(eventLog: EventLog, chosen: Chosen): Unanswered {
  const { keys, events, from, to } = chosen;
  const scopes = scopesByKey(chosen);
  const [signs, byRequest] = [[] as TimedFault[], new Map<RequestId, RecordedEvent>()];
  for (const act of actsDuring(eventLog, from, to)) {
    const { node, op, key: name, value, consistency, error, ms } = detailOf(act, "request-failed");
    const key = keys.find((each) => each === name);
    if (key === undefined) continue;
    if (!scopes.some((each) => each.keys.includes(key) && each.isStrong !== (consistency !== "strong")))
      continue;
    const pause = bands(eventLog).findLast(
      (band) => band.kind === "paused" && band.node === node && band.from <= act.at,
    );
    const latest = Math.max(
      act.at,
      error === "timed_out" ? (pause?.to ?? -Infinity) + togetherMs : -Infinity,
    );
    const alike = events
      .filter((event) => isRequest(event) && event.at >= act.at - (ms ?? 0) - skewMs && event.at <= latest)
      .filter((event) => event.node === node && event.key === key && event.op === op)
      .filter((event) => fieldOf(event, "value") === value && !byRequest.has(event.request!));
    // A client that has not waited cannot have lost an answer that the node has recorded.
    const asked =
      alike.find(
        ({ request }) =>
          !eventsOfRequest(eventLog, request!).some((event) => isReply(event) && event.at < act.at),
      ) ?? (ms === undefined ? undefined : alike[0]);
    if (asked !== undefined) byRequest.set(asked.request!, act);
    if (asked !== undefined && error !== "timed_out") continue;
    const words = requestLabel(
      { ...act, key, op: op as RecordedEvent["op"] },
      keys.length > 1,
      shortenerOf(eventLog),
    );
    const text = asked !== undefined && asked.at < act.at ? "client gives up" : `${words}: no response`;
    signs.push({ fault: { kind: "act", event: act.id, node: node as NodeId, text }, begin: act, end: act });
  }
  return { signs, byRequest };
}
