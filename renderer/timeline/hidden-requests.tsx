/** Says how many requests the story of one key hides, and offers a way to them. */
import { hiddenRequests, isForSubject } from "../../shared/pictures/story/hidden-requests.ts";
import { hasAttempts, latestRequest } from "../../shared/trace/clients/latest-request.ts";
import { plural } from "../base/format.ts";
import { labStore } from "../base/store.ts";
import { followAllRequests, useSubject } from "../base/subject.ts";
import { Link } from "../base/ui/event-parts.tsx";
import { useAtCursor, useSteadyModel } from "../base/use-steady-model.ts";
import { useShownStory } from "./story/shown-story.ts";
import styles from "./subject-title.module.css";

/** Only the finer levels draw all keys at once. */
const showAll = (): void => labStore.getState().setDetail("messages");

export function HiddenRequests() {
  const [subject, story] = [useSubject(), useShownStory((shown) => shown.story)];
  const hidden = useAtCursor(
    ({ eventLog, cursor }) => {
      // The story follows a change of the subject one rendering later.
      if (story === null || story.key !== subject.key) return null;
      const at = cursor ?? eventLog.last;
      const latest = latestRequest(eventLog, eventLog.last, true);
      return {
        count: hiddenRequests(eventLog, subject, story, at),
        // A node records each attempt of a retried request.
        noun: hasAttempts(eventLog) ? "other attempt" : "other request",
        isWhole: eventLog.wholeFrom === null && eventLog.holds(cursor ?? Infinity),
        isLatest: latest !== undefined && isForSubject(eventLog, latest, subject),
      };
    },
    [useSteadyModel(500), subject, story],
  );
  if (hidden === null || hidden.count <= 0) return null;
  const { count, noun, isWhole, isLatest } = hidden;
  const text = `${isWhole ? "" : "At least "}${plural(count, noun)} hidden`;
  return (
    <span className={styles["hidden"]}>
      <span title={text}>{text}</span>
      <Link onClick={isLatest ? showAll : followAllRequests}>{isLatest ? "Show all" : "Follow latest"}</Link>
    </span>
  );
}
