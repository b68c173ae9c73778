/** The messages that a step sent, as a part of the inspector. */
import type { RecordedEvent } from "../../shared/events/event.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { messageText } from "../../shared/trace/words/words.ts";
import { selectEvent } from "../base/store.ts";
import { Fact, Link, Section } from "../base/ui/event-parts.tsx";
import styles from "../base/ui/inspector.module.css";

const rowsMax = 40;

/** Each leads to its arrival or its loss. */
export function Sent({
  eventLog,
  sends,
  wordsOf = messageText,
}: {
  readonly eventLog: EventLog;
  readonly sends: readonly RecordedEvent[];
  readonly wordsOf?: typeof messageText;
}) {
  if (sends.length === 0) return null;
  return (
    <Section title="Sent">
      <dl className={styles["fields"]}>
        {sends.slice(0, rowsMax).map((send) => {
          const end = eventLog.receives(send.message!)[0] ?? eventLog.lost(send.message!);
          const words = wordsOf(send, 120);
          return (
            <Fact key={send.id} name={`to ${send.peer ?? "a node"}`}>
              {end === undefined ? words : <Link onClick={() => selectEvent(end.id)}>{words}</Link>}
              {end?.type !== "receive" && (
                <span className={styles["absent"]}> {end ? "lost" : "not arrived"}</span>
              )}
            </Fact>
          );
        })}
      </dl>
    </Section>
  );
}
