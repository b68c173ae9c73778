/** Says how many of the user's keys the story hides, or else how many requests, and offers a way to them. */
import { followedMax, rankOf, userKeyCount } from "../../shared/pictures/story/followed.ts";
import { drawnKeys, hiddenRequests, isForKeys } from "../../shared/pictures/story/hidden-requests.ts";
import { hasAttempts, latestRequest } from "../../shared/trace/clients/latest-request.ts";
import { plural } from "../base/format.ts";
import { usePointed } from "../base/pointed.ts";
import { labStore } from "../base/store.ts";
import { drawKeys, followAllRequests, useSubject } from "../base/subject.ts";
import { Link } from "../base/ui/event-parts.tsx";
import { useAtCursor, useSteadyModel } from "../base/use-steady-model.ts";
import { useShownStory } from "./story/shown-story.ts";
import styles from "./subject-title.module.css";

const ways = {
  "Show all": () => drawKeys("all"),
  "Follow latest": followAllRequests,
  // Only the finer levels draw all keys of a load at once.
  "Show messages": () => labStore.getState().setDetail("messages"),
};

export function HiddenRequests() {
  const [subject, story] = [useSubject(), useShownStory((shown) => shown.story)];
  const isLesson = usePointed(({ keys }) => keys.length > 0);
  const hidden = useAtCursor(
    ({ eventLog, cursor }) => {
      // The story follows a change of the subject one rendering later.
      if (story === null || story.key !== subject.key) return null;
      const at = cursor ?? eventLog.last;
      const latest = latestRequest(eventLog, eventLog.last, true);
      const keys = drawnKeys(story, subject);
      const own = keys.filter((each) => rankOf(eventLog, each, at) !== -1).length;
      const ownHidden = own === 0 ? 0 : userKeyCount(eventLog, at) - own;
      const isLatest = latest !== undefined && isForKeys(eventLog, latest, keys);
      const mayAdd = ownHidden > 0 && own < followedMax && !isLesson;
      return {
        count: hiddenRequests(eventLog, subject, story, at),
        // A node records each attempt of a retried request.
        noun: hasAttempts(eventLog) ? "other attempt" : "other request",
        isWhole: eventLog.wholeFrom === null && eventLog.holds(cursor ?? Infinity),
        ownHidden,
        isCounted: story.eventClock === "diagram",
        way: mayAdd ? "Show all" : isLatest ? "Show messages" : "Follow latest",
      } as const;
    },
    [useSteadyModel(500), subject, story, isLesson],
  );
  if (hidden === null || hidden.count <= 0) return null;
  const { count, noun, isWhole, ownHidden, isCounted, way } = hidden;
  const requests = `${isWhole ? "" : "At least "}${plural(count, noun)} hidden`;
  const keys = `${plural(ownHidden, "key")} hidden${isCounted ? ", still counted in the diagram clock" : ""}`;
  const text = ownHidden === 0 ? requests : keys;
  // A shortened number would be a wrong one.
  const minWidth = `${text.search(/\d /) + 3}ch`;
  return (
    <span className={styles["hidden"]}>
      <span title={ownHidden === 0 ? requests : `${keys}. ${requests}.`} style={{ minWidth }}>
        {text}
      </span>
      <Link onClick={ways[way]}>{way}</Link>
    </span>
  );
}
