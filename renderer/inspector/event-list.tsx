/** Recorded events as a folded list. Each one opens at the level "messages". */
import type { RecordedEvent } from "../../shared/events/event.ts";
import { sentenceOf } from "../../shared/trace/words/sentences.ts";
import { labStore, useLab } from "../base/store.ts";
import { Link } from "../base/ui/event-parts.tsx";
import { Fold } from "../base/ui/fold.tsx";
import styles from "../base/ui/inspector.module.css";

const listedMax = 40;

function open({ id, op }: RecordedEvent): void {
  labStore.setState({
    anchor: null,
    selection: { kind: "event", id },
    detail: op === "membership" ? "everything" : "messages",
  });
}

export function EventList({
  title,
  events,
}: {
  readonly title: string;
  readonly events: readonly RecordedEvent[];
}) {
  const eventLog = useLab((state) => state.eventLog);
  return (
    <Fold title={`${title} (${events.length})`}>
      <ul className={styles["links"]}>
        {events.slice(0, listedMax).map((event) => (
          <li key={event.id}>
            <Link onClick={() => open(event)}>{sentenceOf(event, eventLog)}</Link>
          </li>
        ))}
      </ul>
      {events.length > listedMax && <p className={styles["quiet"]}>And {events.length - listedMax} more.</p>}
    </Fold>
  );
}
