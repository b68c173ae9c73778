/** What an import has guessed or changed at an event, in plain words. */
import { useMemo } from "react";
import { guessedInCone } from "../../shared/explain/causes/guesses.ts";
import type { RecordedEvent } from "../../shared/trace/event.ts";
import { guessedMessage, guessesOf, writtenAt } from "../../shared/trace/imported.ts";
import { useLab } from "../base/store.ts";
import styles from "../base/ui/inspector.module.css";
import { duration, plural, timeOfDay } from "../base/format.ts";

export function ImportNotes({ event }: { readonly event: RecordedEvent }) {
  const eventLog = useLab((state) => state.eventLog);
  const causality = useLab((state) => state.causality);
  const { past, future } = useMemo(
    () => guessedInCone(eventLog, causality, event),
    [eventLog, causality, event],
  );
  const ofSent =
    event.type === "send"
      ? eventLog.receives(event.message!).flatMap((end) => guessedMessage(end) ?? [])
      : [];
  const written = writtenAt(event);
  const sides = [
    ...(past ? [`${plural(past, "event")} in its past`] : []),
    ...(future ? [`${plural(future, "event")} in its future`] : []),
  ];
  return (
    <>
      {[...new Set([...guessesOf(event), ...ofSent])].map((guess) => (
        <p key={guess} className={styles["warning"]}>
          <b>A guess of the import.</b> {guess}
        </p>
      ))}
      {written !== null && (
        <p className={styles["warning"]}>
          <b>Its time was corrected.</b> The file says {timeOfDay(written)}. It is shown{" "}
          {duration(Math.abs(event.at - written))} {event.at < written ? "earlier" : "later"}, so that no
          effect comes before its cause.
        </p>
      )}
      {sides.length > 0 && (
        <p className={styles["quiet"]}>Only guesses of the import put {sides.join(" and ")}.</p>
      )}
      {(past === null || future === null) && (
        <p className={styles["quiet"]}>
          Its light cones may rest on guesses of the import. Shift+click another event to see whether their
          order is proven.
        </p>
      )}
    </>
  );
}
