/** The names of what the window can show. shell/views.ts declares each view. */

/** Each place has the whole window. */
export const places = ["lab", "lessons", "recordings", "hunts"] as const;
export type Place = (typeof places)[number];

/** A view with a title row of its own, below the timeline. */
export type ViewName = "cluster" | "ring" | "merkle" | "raft" | "keys" | "storage" | "events";

/** A part of a view. The view shows one of its parts at a time. */
export type PartName = "links" | "members" | "statistics" | "log" | "sql";

export type ViewId = ViewName | PartName;
