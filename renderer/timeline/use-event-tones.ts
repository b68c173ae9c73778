/** The followed keys with the colours and bands of their values, for the finer levels. They are taken from the story. */
import { useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import { styleOf } from "../../shared/kinds/stories.ts";
import { type EventTones, eventTonesIn } from "../../shared/pictures/story/event-tones.ts";
import { withFollowed } from "../../shared/pictures/story/followed.ts";
import { eventsOfKey, holdingsOf } from "../../shared/trace/search/subjects.ts";
import { labStore, selectedEvent, useLab } from "../base/store.ts";
import { followedKeysOf, useSubject } from "../base/subject.ts";
import { useSteadyModel } from "../base/use-steady-model.ts";
import { useLeftStoryOfSession } from "./shown.ts";
import { untilOf } from "./story/use-story.ts";

/** Above this, the canvas needs the page's time, and the story is built less often. */
const busyEventsPerSecond = 500;

export function useEventTones(): EventTones | null {
  const subject = useSubject();
  const { key, isStrong } = subject;
  const [eventLog, until] = [useLab((state) => state.eventLog), useLab(untilOf)];
  const left = useLeftStoryOfSession();
  const around = useLab((state) => selectedEvent(state)?.at ?? left?.around ?? null);
  const choice = useLab(useShallow((state) => [state.keyChoice, state.subject, state.anchor]));
  const model = useSteadyModel(
    useLab(({ rates }) => rates.eventsPerSecond > busyEventsPerSecond) ? 2_000 : 250,
  );
  const { followed, signature } = useMemo(() => {
    const keys = followedKeysOf(labStore.getState(), subject, eventLog, until);
    const counts = keys.map((each) => eventsOfKey(eventLog, each.key).length);
    // A crash or a restart changes the bands without an event of a key.
    const changes = [eventLog.lab.length, holdingsOf(eventLog).length];
    return { followed: keys, signature: JSON.stringify([keys, counts, changes]) };
    // oxlint-disable-next-line react/exhaustive-deps
  }, [eventLog, key, isStrong, until, choice, model]);
  return useMemo(() => {
    if (key === null || eventsOfKey(eventLog, key).length === 0 || !styleOf(eventLog).followsKeys)
      return null;
    return eventTonesIn(eventLog, withFollowed({ keys: [key], isStrong, until, around }, followed));
    // oxlint-disable-next-line react/exhaustive-deps
  }, [eventLog, key, isStrong, until, around, signature]);
}
