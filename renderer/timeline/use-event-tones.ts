/** The followed key and the colours of its values, for the finer levels. They are taken from its story. */
import { useMemo } from "react";
import { styleOf } from "../../shared/kinds/stories.ts";
import { choose } from "../../shared/pictures/story/choose.ts";
import { type EventTones, eventTonesOf } from "../../shared/pictures/story/event-tones.ts";
import { followedKeys } from "../../shared/pictures/story/followed.ts";
import { storyOf } from "../../shared/pictures/story/story.ts";
import { eventsOfKey } from "../../shared/trace/search/subjects.ts";
import { selectedEvent, useLab } from "../base/store.ts";
import { useSubject } from "../base/subject.ts";
import { useSteadyModel } from "../base/use-steady-model.ts";

/** Above this, the canvas needs the page's time, and the story is built less often. */
const busyEventsPerSecond = 500;

export function useEventTones(): EventTones | null {
  const { key, isStrong } = useSubject();
  const [eventLog, until] = [useLab((state) => state.eventLog), useLab((state) => state.cursor)];
  const around = useLab((state) => selectedEvent(state)?.at ?? null);
  const model = useSteadyModel(
    useLab(({ rates }) => rates.eventsPerSecond > busyEventsPerSecond) ? 2_000 : 250,
  );
  // oxlint-disable-next-line react/exhaustive-deps
  const count = useMemo(() => (key === null ? 0 : eventsOfKey(eventLog, key).length), [eventLog, key, model]);
  return useMemo(() => {
    if (key === null || count === 0 || !styleOf(eventLog).followsKeys) return null;
    const followed = followedKeys(eventLog, { choice: [], pinned: [{ key, isStrong }], until });
    const chosen = choose(eventLog, { keys: [key], isStrong, followed, until, around });
    return eventTonesOf(key, storyOf(eventLog, chosen));
  }, [eventLog, key, isStrong, until, around, count]);
}
