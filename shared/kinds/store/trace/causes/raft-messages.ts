/** Tells which messages belong to Raft, and which respond to which. */
import type { RecordedEvent } from "../../../../events/event.ts";

export const raftResponsesTo = ({ name }: RecordedEvent): string[] =>
  ["ACK", "REJECT", "REPLY"].map((end) => `${name}_${end}`);

/** Heartbeats and votes name no request, so any message of Raft may be on the path of a strong one. */
export const isOfRaft = ({ op, name }: RecordedEvent): boolean => op !== "membership" || name === "HEARTBEAT";
