/** The newest events of a node or a key before the cursor. */
import type { RecordedEvent } from "../../shared/events/event.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { sentenceOf } from "../../shared/trace/words/sentences.ts";
import { describeTime } from "../../shared/trace/imported/times.ts";
import { labStore } from "../base/store.ts";
import { Link } from "../base/ui/event-parts.tsx";
import styles from "../base/ui/inspector.module.css";
import { Sign } from "../base/ui/sign.tsx";

const shownMax = 30;

/** It is drawn with its inspector, which follows the history and the cursor. */
export function LatestEvents(props: {
  readonly eventsOf: (eventLog: EventLog) => readonly RecordedEvent[];
  readonly isWanted: (event: RecordedEvent) => boolean;
}) {
  const { eventLog, cursor, select } = labStore.getState();
  const events = props.eventsOf(eventLog);
  const shown: RecordedEvent[] = [];
  for (let index = events.length - 1; index >= 0 && shown.length < shownMax; index--) {
    const event = events[index]!;
    if ((cursor === null || event.at <= cursor) && props.isWanted(event)) shown.push(event);
  }
  if (shown.length === 0) return <p className={styles["quiet"]}>None yet.</p>;
  return (
    <ul className={styles["links"]}>
      {shown.map((event) => (
        <li key={event.id}>
          <Link onClick={() => select({ kind: "event", id: event.id })}>
            <Sign op={event.op} /> {describeTime(eventLog, event) || `event ${event.id}`}
          </Link>{" "}
          <span className={styles["quiet"]}>{sentenceOf(event, eventLog)}</span>
        </li>
      ))}
    </ul>
  );
}
