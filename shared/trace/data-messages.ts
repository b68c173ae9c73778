/**
 * Tells messages that carry clients' data from the cluster's internal ones. Gossip connects all nodes within a second.
 * If it counted as a cause, nearly every event would be before or after every other, and a lesson about data would show
 * nothing.
 */
import type { RecordedEvent } from "./event.ts";

/** Messages that belong to no request, but carry data or messages of an application. */
const carriers = new Set([
  "HANDOVER",
  "HINTS",
  "REPAIR",
  "REPAIRED",
  "CATCH_UP",
  "TELL",
  "BROADCAST",
  "ORDER",
]);

/** Ids of the messages of other programs begin with this. All of them count as data. */
export const importedMessage = "imported:";

/** Takes the receive event of a message. */
export const carriesData = ({ op, name, message }: RecordedEvent): boolean =>
  op === "internal"
    ? carriers.has(name) || message?.startsWith(importedMessage) === true
    : op !== "membership";
