/**
 * Finds the messages that a level arrow would tell wrongly. Such an arrow stands where its message ends, and also says
 * that the message left there. That is wrong when the sender or the lab has done something in between.
 */
import type { NodeId } from "../../../ids.ts";
import { isOfLab, type Message, type Row } from "./types.ts";

/** The messages whose sends need a note in their own place, each with the number that ties the note to its arrows. */
export function numberedSends(rows: readonly Row[]): ReadonlyMap<Message, number> {
  /** The messages of each node's latest step, since the lab's latest act. */
  const fresh = new Map<NodeId, Set<Message>>();
  const late = new Set<Message>();
  for (const row of rows) {
    if (isOfLab(row)) {
      fresh.clear();
      continue;
    }
    const ended = row.kind === "step" ? row.received : row.message;
    // The second arrival of a duplicated message is late too: two plain arrows would be two sends.
    if (ended !== null && fresh.get(ended.from)?.delete(ended) !== true) late.add(ended);
    if (row.kind === "step") fresh.set(row.node, new Set(row.sent));
  }
  const inOrder = rows.flatMap((row) => (row.kind === "step" ? row.sent : []));
  return new Map(
    inOrder.filter((message) => late.has(message)).map((message, index) => [message, index + 1]),
  );
}
