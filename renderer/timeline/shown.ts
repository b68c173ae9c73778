import type { RefObject } from "react";
import type { TimelineHandle } from "./types.ts";

/** The window's timeline, for commands outside of it. Null while it is not shown. */
export const shownTimeline: RefObject<TimelineHandle | null> = { current: null };
