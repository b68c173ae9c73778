import { useEffect, useState } from "react";
import { planTidying } from "../../shared/contract/tidy.ts";
import { closeOverlay } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Dialog } from "../base/ui/dialog.tsx";
import { SelectField } from "../base/ui/field.tsx";
import { Toggle } from "../base/ui/toggle.tsx";
import { tidyUp } from "../session/clusters.ts";
import styles from "../base/ui/dialog-form.module.css";
import { useSessions, watchSessions } from "../session/sessions.ts";
import { bytesText, dateText, plural } from "../base/format.ts";

const dayMs = 86_400_000;
const ages = {
  any: { label: "Any age", ms: 0 },
  day: { label: "Older than a day", ms: dayMs },
  week: { label: "Older than a week", ms: 7 * dayMs },
  month: { label: "Older than a month", ms: 30 * dayMs },
} as const;
type Age = keyof typeof ages;

/** Deletes the data of earlier clusters, and their recordings if wanted. */
export function Tidy() {
  const { sessions, clusters } = useSessions();
  const [age, setAge] = useState<Age>("any");
  const [recordings, setRecordings] = useState(false);
  const [busy, setBusy] = useState(false);
  const [now] = useState(Date.now);
  useEffect(watchSessions, []);
  const rule = { olderThanMs: ages[age].ms, bytesMax: null, recordings };
  const plan = planTidying(clusters, sessions ?? [], rule, now);
  const isEmpty = plan.clusters.length + plan.sessions.length === 0;
  const submit = async () => {
    setBusy(true);
    await tidyUp(plan);
    closeOverlay();
  };
  return (
    <Dialog
      title="Tidy up"
      onClose={closeOverlay}
      actions={
        <>
          <Button onClick={closeOverlay}>Cancel</Button>
          <Button variant="danger" disabled={busy || isEmpty} onClick={() => void submit()}>
            {busy ? "Deleting…" : isEmpty ? "Delete" : `Delete ${bytesText(plan.bytes)}`}
          </Button>
        </>
      }
    >
      <div className={styles["form"]}>
        <p>
          The data of an earlier cluster is needed only to resume that cluster. Its recording can be opened
          without the data.
        </p>
        <SelectField
          label="Earlier clusters"
          data-focus
          value={age}
          onValue={setAge}
          options={(Object.keys(ages) as Age[]).map((name) => [name, ages[name].label])}
        />
        <Toggle label="Delete recordings of that age too" checked={recordings} onChange={setRecordings} />
        {isEmpty ? (
          <p className={styles["hint"]}>
            There is nothing of that age to delete. The running cluster is never deleted.
          </p>
        ) : (
          <ul className={styles["things"]} aria-label="To be deleted">
            {plan.clusters.map(({ name, startedAt, nodes, bytes }) => (
              <li key={name}>
                <span>
                  Data of {plural(nodes.length, "node")}, {dateText(startedAt)}
                </span>
                <span>{bytesText(bytes)}</span>
              </li>
            ))}
            {plan.sessions.map(({ id, name, bytes }) => (
              <li key={id}>
                <span>Recording “{name}”</span>
                <span>{bytesText(bytes)}</span>
              </li>
            ))}
          </ul>
        )}
      </div>
    </Dialog>
  );
}
