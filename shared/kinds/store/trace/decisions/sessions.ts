/** What a causal session requires of a key, and the steps in which a coordinator refuses an older state. */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, fieldOf, isLocal } from "../../../../events/typed.ts";
import type { TimeMs } from "../../../../ids.ts";
import type { Compared, Decision } from "../../../../trace/decisions/decision.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { eventsOfRequest } from "../../../../trace/search/subjects.ts";
import { type Context, merged, partsOf } from "../replicas/contexts.ts";
import { keyWrites, type KeyWrites } from "../replicas/key-writes.ts";
import { inWriterOrder, placesOf, vectorOf, vectorText, versionNumbers } from "./version-numbers.ts";
import { columnOf } from "./version-table.ts";
import { hasOrHave, versionsNamed, versionsSigned } from "./words.ts";

type Grounds = Pick<Decision, "reason" | "compared">;

/** Null where the writes of the key cannot be counted. */
const counted = (writes: KeyWrites, entries: readonly string[], at: TimeMs): Context | null =>
  writes.isCountedAt(at) ? placesOf(writes, new Map(entries.map(partsOf))) : null;

const covers = (has: Context, needs: Context): boolean =>
  needs.entries().every(([writer, place]) => place <= (has.get(writer) ?? 0));

/** "needs {node-1: 2}" for a read, and "has seen {node-1: 2}" for a write. Null unless the session has a version to show. */
export function sessionOfRequest(eventLog: EventLog, request: RecordedEvent): string | null {
  const { sessionContext } = detailOf(request, "request");
  if (sessionContext === undefined || request.key === undefined) return null;
  const writes = keyWrites(eventLog, request.key);
  const seen = counted(writes, sessionContext, request.at);
  return seen && `${request.op === "get" ? "needs" : "has seen"} ${vectorText(writes, seen)}`;
}

/** Whether the vectors that are shown beside these versions add up to this context. */
function isShownBy(writes: KeyWrites, dots: readonly string[], context: Context, at: TimeMs): boolean {
  const all = dots.flatMap((dot) => versionNumbers(writes, dot, at) ?? []);
  const shown = merged(all.map(vectorOf));
  return !writes.needsDotsAt(at) && vectorText(writes, shown) === vectorText(writes, context);
}

function groundsOf(
  writes: KeyWrites,
  needs: Context,
  has: Context,
  dots: readonly string[],
  at: TimeMs,
): Grounds {
  const named = versionsNamed(writes, dots, at);
  const found =
    dots.length === 0
      ? `it has found no version of ${writes.key}`
      : isShownBy(writes, dots, has, at)
        ? `${named} ${hasOrHave(dots)} ${vectorText(writes, has)}`
        : `it has found ${named}, with the context ${vectorText(writes, has)}`;
  const writers = inWriterOrder(writes, [...needs.keys(), ...has.keys()]);
  const cellsOf = (own: Context, isDecisive: (writer: string) => boolean) =>
    writers.map((writer) => ({ text: String(own.get(writer) ?? 0), isDecisive: isDecisive(writer) }));
  const compared: Compared = {
    title: `Writes of ${writes.key}`,
    columns: writers.map(columnOf),
    rows: [
      {
        role: "session needs",
        cells: cellsOf(needs, (writer) => (needs.get(writer) ?? 0) > (has.get(writer) ?? 0)),
      },
      { role: "found", cells: cellsOf(has, () => false) },
    ],
  };
  return { reason: `the session needs ${vectorText(writes, needs)}; ${found}`, compared };
}

/** Why the coordinator has refused its state at this event. Null when it has refused none. */
export function whyStale(eventLog: EventLog, event: RecordedEvent): Grounds | null {
  const [stale, { key, at }] = [fieldOf(event, "stale"), event];
  if (stale === undefined || key === undefined) return null;
  const writes = keyWrites(eventLog, key);
  const [needs, has] = [counted(writes, stale.needs ?? [], at), counted(writes, stale.has ?? [], at)];
  // The past of a version may need a write too.
  if (needs === null || has === null || covers(has, needs))
    return { reason: `the session needs a write of ${key} that it has not found` };
  return groundsOf(writes, needs, has, stale.dots ?? [], at);
}

/** For the successful end of a causal read that had refused an older state. Null for any other. */
export function whyFresh(eventLog: EventLog, reply: RecordedEvent): Grounds | null {
  const { key, request, node, at } = reply;
  if (key === undefined || request === undefined) return null;
  const refusal = eventsOfRequest(eventLog, request).findLast(
    (event) => event.node === node && fieldOf(event, "stale") !== undefined && timeOrder(event, reply) < 0,
  );
  if (refusal === undefined) return null;
  const writes = keyWrites(eventLog, key);
  const { versions = [] } = detailOf(reply, "reply", "FORWARD_REPLY");
  const needs = counted(writes, fieldOf(refusal, "stale")!.needs ?? [], at);
  const has = merged(versions.flatMap((dot) => versionNumbers(writes, dot, at) ?? []).map(vectorOf));
  return needs !== null && covers(has, needs) && !writes.needsDotsAt(at)
    ? groundsOf(writes, needs, has, versions, at)
    : { reason: "the responses now have all writes that the session needs" };
}

/** A refusal that ends the request is a decision about its quorum: see ./quorums.ts. */
export function sessionDecisions(eventLog: EventLog, step: readonly RecordedEvent[]): Decision[] {
  return step.flatMap((event): Decision[] => {
    const grounds = whyStale(eventLog, event);
    if (grounds === null) return [];
    const [writes, { dots = [] }] = [keyWrites(eventLog, event.key!), fieldOf(event, "stale")!];
    const isEnd = isLocal(event, "reply") || event.name === "FORWARD_REPLY";
    if (isEnd && event.op === "get") return [];
    const action = isEnd
      ? `refuses the ${event.op === "delete" ? "delete" : "write"}`
      : dots.length === 0
        ? "waits for a version"
        : `refuses ${versionsNamed(writes, dots, event.at)}, and waits`;
    const signature = JSON.stringify([
      "stale-refused",
      event.node,
      event.op,
      event.key,
      versionsSigned(writes, dots, event.at),
    ]);
    return [
      { kind: "stale-refused", event, action, signature, ...grounds, ...(isEnd && { ends: "request" }) },
    ];
  });
}
