import type { RefObject } from "react";
import { create } from "zustand";
import type { SeenClock, TimelineHandle } from "./types.ts";

/** The window's timeline, for commands outside of it. Null while it is not shown. */
export const shownTimeline: RefObject<TimelineHandle | null> = { current: null };

/** What the finer levels have last counted for the node whose perspective they show. */
export const useSeenClock = create<SeenClock>()(() => ({ hasEvent: true, text: null }));
