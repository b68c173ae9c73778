import type { RefObject } from "react";
import { create } from "zustand";
import type { TimeMs } from "../../shared/ids.ts";
import type { Story } from "../../shared/pictures/story/types.ts";
import { useLab } from "../base/store.ts";
import type { StoryOrder } from "./lanes/lane-order.ts";
import type { SeenClock, TimelineHandle } from "./types.ts";

/** The window's timeline, for commands outside of it. Null while it is not shown. */
export const shownTimeline: RefObject<TimelineHandle | null> = { current: null };

/** What the finer levels have last counted for the node whose perspective they show. */
export const useSeenClock = create<SeenClock>()(() => ({ hasEvent: true, text: null }));

interface LeftStory extends StoryOrder {
  readonly session: string | null;
  /** The moment around which it was built; null for the end of the session. */
  readonly around: TimeMs | null;
}

/** The story as it was when somebody last changed to a finer level. */
export const useLeftStory = create<LeftStory | null>()(() => null);

export function useLeftStoryOfSession(): LeftStory | null {
  const session = useLab((state) => state.session);
  return useLeftStory((left) => (left?.session === session ? left : null));
}

/** The keys whose values a finer level shows, if there are several. */
export const useFinerKeys = create<{ readonly keys: Story["keys"] }>()(() => ({ keys: undefined }));
