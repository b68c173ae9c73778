/** The request that the views follow while nobody has chosen a subject, and the subject that an event belongs to. */
import type { Key, TimeMs } from "../../ids.ts";
import { readerOf } from "../../kinds/readers.ts";
import { memoise } from "../../memoise.ts";
import { listOf } from "../event-list.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { type EventLog, lowerBound } from "../event-log.ts";
import { kindOfKey } from "../keys/kind.ts";
import { modelAt } from "../state/model.ts";
import { beginsStrong, isRequest, requestOf } from "./requests.ts";
import { noSubject, type Subject } from "../search/subject.ts";
import { eventsOfRequest } from "../search/subjects.ts";
import { detailOf } from "../../events/typed.ts";

/** Whether a request for a key arrives at its first node. */
export const arrives = ({ name, type, key }: RecordedEvent): boolean =>
  name === "request" && type === "local" && key !== undefined;

export const allRequests = memoise((eventLog: EventLog) => listOf(eventLog, arrives));
const attempts = memoise((eventLog: EventLog) =>
  listOf(eventLog, (event) => arrives(event) && detailOf(event, "request").attempt !== undefined),
);
export const hasAttempts = (eventLog: EventLog): boolean => attempts(eventLog)().length > 0;
export const ownRequests = memoise((eventLog: EventLog) =>
  listOf(eventLog, (event) => arrives(event) && detailOf(event, "request").load !== true),
);

/** Nobody can follow this many requests within `holdMs`. */
const busyCount = 12;
/** While the cluster is busy, the followed request stays for this long. */
const holdMs = 8_000;

export const countUntil = (requests: readonly RecordedEvent[], at: TimeMs): number =>
  lowerBound(requests, (event) => event.at <= at);

function isBusy(requests: readonly RecordedEvent[], at: TimeMs): boolean {
  const end = countUntil(requests, at);
  const [earlier, latest] = [requests[end - busyCount], requests[end - 1]!];
  return earlier !== undefined && latest.at - earlier.at < holdMs && at - latest.at <= holdMs / 4;
}

/** True while clients other than the load send more requests than anybody can follow. */
export const hasBusyClients = (eventLog: EventLog): boolean => isBusy(ownRequests(eventLog)(), eventLog.last);

/** The load counts only until somebody else has sent a request, unless `withLoad` is set. */
export function latestRequest(eventLog: EventLog, at: TimeMs, withLoad = false): RecordedEvent | undefined {
  const own = ownRequests(eventLog)();
  const requests = !withLoad && countUntil(own, at) > 0 ? own : allRequests(eventLog)();
  const latest = requests[countUntil(requests, at) - 1];
  if (latest === undefined || !isBusy(requests, at)) return latest;
  return requests[countUntil(requests, latest.at - (latest.at % holdMs)) - 1] ?? requests[0];
}

/** The keys of all requests, the latest first. Those that only the load has used come last. */
export function usedKeys(eventLog: EventLog): Subject[] {
  const requests = [...allRequests(eventLog)(), ...ownRequests(eventLog)()].toReversed();
  const byKey = Map.groupBy(requests, (event) => `${beginsStrong(event)} ${event.key}`);
  return [...byKey.values()].map(([latest]) => ({ ...subjectOfEvent(eventLog, latest!), request: null }));
}

/** The key and the request of an event, as far as it has them. */
export function subjectOfEvent(eventLog: EventLog, event: RecordedEvent): Subject {
  const request = requestOf(event) ?? null;
  const arrival = request === null ? undefined : eventsOfRequest(eventLog, request).find(isRequest);
  const isStrong = event.op === "consensus" || beginsStrong(arrival ?? event);
  return { key: event.key ?? arrival?.key ?? null, isStrong, request, span: null };
}

/** The settings decide the kind of a key that is not known yet. */
export function subjectOfKey(eventLog: EventLog, key: Key): Subject {
  const kind = kindOfKey(eventLog, key);
  const isStrong =
    kind === null ? readerOf(eventLog).isStrong(modelAt(eventLog, null), key, "") : kind === "strong";
  return { ...noSubject, key, isStrong };
}
