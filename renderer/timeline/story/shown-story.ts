/** The story that the timeline shows, for the parts of the window that speak of it. */
import { create } from "zustand";
import type { TimeMs } from "../../../shared/ids.ts";
import type { Story } from "../../../shared/pictures/story/types.ts";

interface ShownStory {
  /** Null at the finer levels of detail. */
  readonly story: Story | null;
  /** What the story follows and what it leaves out, in a few words. */
  readonly about: string;
  /** The time that is in sight. */
  readonly span: { readonly from: TimeMs; readonly to: TimeMs } | null;
  /** Whether two selected marks are drawn with their light cones. One always is. */
  readonly hasCones: boolean;
}

export const noStory: ShownStory = { story: null, about: "", span: null, hasCones: false };

export const useShownStory = create<ShownStory>()(() => noStory);
