/** What a write replaces and what it has not seen, or its stamp where the last write wins. */
import { useMemo } from "react";
import { basisOf, type WriteBasis } from "../../../../shared/kinds/store/trace/replicas/write-basis.ts";
import { ellipsise } from "../../../../shared/text/abbreviate.ts";
import { listed } from "../../../../shared/text/listed.ts";
import { operationOf } from "../../../../shared/trace/clients/clients.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";
import { contentText } from "../../../../shared/trace/keys/versions.ts";
import { firstStored, stampStored } from "../../../../shared/trace/keys/write-stamps.ts";
import { Fact } from "../../../base/ui/event-parts.tsx";
import styles from "../../../base/ui/inspector.module.css";

const valuesOf = (contents: WriteBasis["replaced"]) => (
  <b>
    {listed(
      contents.map((content) =>
        content?.op === "delete" ? "a delete" : ellipsise(contentText(content), 40),
      ),
    )}
  </b>
);

export function WriteFacts({
  eventLog,
  event,
}: {
  readonly eventLog: EventLog;
  readonly event: RecordedEvent;
}) {
  const { asked, reply } = operationOf(eventLog, event);
  const stored = asked && (event === asked || event === reply) ? firstStored(eventLog, asked) : undefined;
  const basis = useMemo(() => asked && stored && basisOf(eventLog, asked), [eventLog, asked, stored]);
  const stamp = stampStored(stored ?? event);
  const { coordinator = null, replaced = [], unseen = [] } = basis ?? {};
  if (stamp === null && replaced.length + unseen.length === 0) return null;
  return (
    <dl className={styles["fields"]}>
      {stamp !== null && <Fact name="timestamp">{stamp} UTC</Fact>}
      {replaced.length > 0 && (
        <Fact name={coordinator === null ? "had seen, and replaces" : `replaces on ${coordinator}`}>
          {valuesOf(replaced)}
        </Fact>
      )}
      {unseen.length > 0 && <Fact name="has not seen">{valuesOf(unseen)}</Fact>}
    </dl>
  );
}
