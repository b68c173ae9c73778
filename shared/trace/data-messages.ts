/**
 * Tells messages that carry clients' data from the cluster's internal ones. Gossip connects all nodes within a second.
 * If it counted as a cause, nearly every event would be before or after every other, and a lesson about data would show
 * nothing.
 */
import { clusterIn, isStore } from "./cluster.ts";
import type { RecordedEvent } from "./event.ts";
import type { History } from "./history.ts";
import { runsSystem } from "../kinds/system/trace/session.ts";
import { importedMessage } from "./imported.ts";

/** The store's messages that belong to no request, but carry data or messages of an application. */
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

/**
 * Takes an end of a message. Those of another kind of node are all data, unless it calls them membership. The lab
 * cannot tell what the heartbeats of a real server carry, so they count too.
 */
export const carriesDataIn =
  (history: History) =>
  ({ op, name, message }: RecordedEvent): boolean =>
    op === "internal" && isStore(clusterIn(history))
      ? carriers.has(name) || message?.startsWith(importedMessage) === true
      : op !== "membership" || runsSystem(history);
