/**
 * Says what becomes of the versions of two writes. Events are concurrent when no messages lead from one to the other, and
 * versions when neither context has the other. Where the two differ, or have different causes, the words say so.
 */
import { isSeen, parseDot } from "../../clock/dotted.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf } from "../../events/typed.ts";
import type { TimeMs } from "../../ids.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { copiesAt } from "../../trace/keys/copies.ts";
import { describeVersion } from "../../trace/keys/describe-version.ts";
import type { Write } from "../../trace/keys/versions.ts";
import { modelAt } from "../../trace/state/model.ts";
import { contextSourceOf } from "./contexts.ts";

/** Sentences that each begin with a space, or "". `areOrdered`: messages lead from one request to the other. */
export function describeVersions(
  eventLog: EventLog,
  [a, b]: readonly [RecordedEvent, RecordedEvent],
  areOrdered: boolean,
  at: TimeMs | null,
): string {
  const { key } = a;
  if (key === undefined || key !== b.key) return "";
  const { writes, newest, copies, losses } = copiesAt(eventLog, key, at);
  const [first, second] = [...writes.values()].filter(({ request }) => request === a.id || request === b.id);
  if (first === undefined || second === undefined) return "";
  const dots = [first.dot, second.dot];
  if (losses.some(({ dot, by }) => dots.includes(dot) && dots.includes(by)))
    return " Last write wins kept only one of them.";
  const { replication, partition } = modelAt(eventLog, at);
  // Other strategies choose one of the versions, or merge them.
  if (Object.keys(replication?.conflicts ?? {}).some((prefix) => key.startsWith(prefix))) return "";
  const cause = describeContext(eventLog, first, second, areOrdered);
  if (copies.some(({ versions }) => dots.every((dot) => versions.some((version) => version.dot === dot))))
    return `${cause} Now ${key} holds both values.`;
  if (!dots.every((dot) => newest.includes(dot))) return cause;
  return `${cause} ${partition === null ? "When the replicas synchronise" : "After healing"}, ${key} will hold both values.`;
}

/** Empty where the order of the events explains the versions too, or the client sent no context. */
function describeContext(eventLog: EventLog, first: Write, second: Write, areOrdered: boolean): string {
  const { context } = detailOf(eventLog.event(second.request!), "request");
  if (context === undefined) return "";
  const counters = Object.fromEntries(context.map(parseDot).map(({ node, counter }) => [node, counter]));
  const subject = `the context of ${describeVersion(second)}`;
  if (isSeen(parseDot(first.dot), counters))
    return areOrdered
      ? ""
      : ` But their versions are not concurrent: ${subject} included ${describeVersion(first)}.`;
  const lack = `${subject} did not include ${describeVersion(first)}.`;
  if (areOrdered) return ` But their versions are concurrent: ${lack}`;
  const isOlder = contextSourceOf(eventLog, second, first).kind === "older";
  return isOlder
    ? ` Even if ${describeVersion(first)} had arrived in time, the versions would be concurrent: ${lack}`
    : "";
}
