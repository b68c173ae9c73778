/** The outcomes that were seen in a session, as expectations. */
import type { NodeId } from "../../ids.ts";
import type { Expectation } from "../../scenario/schema.ts";
import { type DetailOf, detailOf } from "../../events/typed.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { type Requests, valueOf } from "./requests.ts";

/** Which of these errors a client gets depends on whether its node has noticed the fault yet. */
const ofTiming: ReadonlySet<string> = new Set([
  "quorum_not_met",
  "timed_out",
  "unavailable",
  "leaving",
  "not_leader",
  "not_yet",
]);
/** The end is described for this many keys, so that the file stays readable. */
const keysMax = 5;

/** `reply`: the detail of the answer to the request named `as`, or null when none came. */
export function answerSeen(as: string, reply: DetailOf<"reply"> | null): Expectation[] {
  if (reply === null) return [];
  if (reply.ok !== true) {
    const error = reply.error;
    const isTiming = error === undefined || ofTiming.has(error);
    return [{ operations: isTiming ? { as, outcome: "ok", count: 0 } : { as, error, count: 1 } }];
  }
  const read = reply.values ?? reply.digests;
  return [
    { operations: { as, ...(read === undefined ? { outcome: "ok" } : { values: [...read] }), count: 1 } },
  ];
}

/**
 * What the running nodes held at the end, for the keys that were written last. `isPlain`: the key keeps siblings. After
 * faults, it is an outcome too that an owner has nothing.
 */
export function statesSeen(
  { all, held, hasMoved }: Requests,
  running: readonly NodeId[],
  isPlain: (key: string) => boolean,
  hadFaults: boolean,
): Expectation[] {
  const writes = all.filter(({ op, copies }) => op !== "get" && copies.length > 0);
  const values = new Map(
    writes.map((write) => [
      detailOf(write.copies[0], "stored").dot,
      write.op === "put" ? [valueOf(write)] : [],
    ]),
  );
  const keys = [...new Set(writes.map(({ key }) => key).toReversed())].filter(isPlain).slice(0, keysMax);
  return keys.toReversed().flatMap((key) =>
    running.flatMap((node) => {
      const isOwner = writes.some((write) => write.key === key && write.detail.replicas?.includes(node));
      const dots = held.get(key)?.get(node) ?? (isOwner && hadFaults && !hasMoved ? [] : undefined);
      if (dots?.every((dot) => values.has(dot)) !== true) return [];
      return { state: { node, key, values: dots.flatMap((dot) => values.get(dot)!) } };
    }),
  );
}

/** One expectation for each node that another one took for dead, among those for which `isWanted` is true. */
export function deathsSeen(
  events: readonly RecordedEvent[],
  isWanted: (node: NodeId) => boolean,
): Expectation[] {
  const dead = events.map((event) => detailOf(event, "member")).filter(({ status }) => status === "dead");
  const nodes = new Set(dead.flatMap(({ about }) => (about as NodeId | undefined) ?? []));
  return [...nodes]
    .filter(isWanted)
    .toSorted()
    .map((about) => ({ event: { name: "member", about, status: "dead" } }));
}
