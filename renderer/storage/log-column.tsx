import type { ComponentProps } from "react";
import type { RecordView } from "../../shared/contract/storage.ts";
import { ellipsise } from "../../shared/text/abbreviate.ts";
import { plural } from "../base/format.ts";
import { showEvent } from "../base/show-event.ts";
import { labStore } from "../base/store.ts";
import { eventOfRecord } from "../base/stored-writes.ts";
import { showToast } from "../base/toasts.ts";
import { Link } from "../base/ui/event-parts.tsx";
import { Problem } from "../base/ui/form.tsx";
import { Toggle } from "../base/ui/toggle.tsx";
import { placeOfKind } from "./describe.ts";
import styles from "./log.module.css";
import { PageButtons } from "./page-buttons.tsx";
import { RecordList } from "./record-list.tsx";
import { type KeyRecords, useOnlyKey } from "./use-key-records.ts";

/** Where the page has no event of its step, the timeline shows its moment. */
function showInTimeline(node: string, record: RecordView): void {
  const { eventLog, enlarge, setCursor } = labStore.getState();
  const event = eventOfRecord(eventLog, node, record);
  if (event === undefined && record.at < eventLog.first) {
    showToast({ level: "info", text: `Record ${record.position} was written before this session began.` });
    return;
  }
  enlarge(null);
  if (event === undefined) setCursor(record.at);
  else void showEvent(event.id);
}

function KeyCount({ records, count, error, showOlder }: KeyRecords) {
  if (count === null) return error === null && <span>Reading the log…</span>;
  return (
    <span>
      {records.length < count && `newest ${records.length} of `}
      {plural(count, "record")} {showOlder !== null && <Link onClick={showOlder}>Show older</Link>}
    </span>
  );
}

/** The records under their heading, and the ways on from the chosen one. */
export function LogColumn({
  onFields,
  ...list
}: ComponentProps<typeof RecordList> & { readonly onFields: () => void }) {
  const { view, records, followed } = list;
  const { chosen, absence, shown, ofKey } = records;
  return (
    <section className={styles["log"]} aria-label="Records of the log">
      <div className={styles["head"]}>
        <h3>Its log, in {placeOfKind(view.kinds.log)}</h3>
        {followed.row !== null && (
          <Toggle
            label={`Only key ${ellipsise(followed.row.key, 24)}`}
            checked={ofKey !== null}
            onChange={(isOn) => useOnlyKey.setState({ isOn })}
          />
        )}
        {ofKey === null ? <PageButtons view={view} records={records} /> : <KeyCount {...ofKey} />}
        <span className={styles["quiet"]}>node's clock: own entry</span>
      </div>
      <Problem className={styles["problem"]} text={ofKey?.error ?? shown.error} />
      <RecordList {...list} />
      <div className={styles["links"]}>
        <output>
          {absence ??
            (chosen === null ? "Choose a record to see the data after it." : "↑ and ↓ replay the log.")}
        </output>
        {chosen !== null && chosen.at > 0 && (
          <Link onClick={() => showInTimeline(view.node, chosen)}>
            Show record {chosen.position} in the timeline
          </Link>
        )}
        {chosen !== null && <Link onClick={onFields}>Its fields and checksum</Link>}
      </div>
    </section>
  );
}
