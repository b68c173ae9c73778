/** The button that checks the session, the progress of a check, and its result. */
import { Check, CircleHelp, Dot, type LucideIcon, TriangleAlert, X } from "lucide-react";
import type { CheckProgress } from "../../shared/contract/check.ts";
import type { CheckResult } from "../../shared/events/checked.ts";
import { asKey } from "../../shared/ids.ts";
import { subjectOfEvent } from "../../shared/trace/clients/latest-request.ts";
import type { OutlineRow } from "../../shared/trace/outline/types.ts";
import { type CheckLine, describeCheck } from "../../shared/trace/words/check.ts";
import { runCommand } from "../base/commands.ts";
import { groupedCount } from "../base/format.ts";
import { openTransferDialog } from "../base/host/transfer-dialog.ts";
import { labStore, useLab } from "../base/store.ts";
import { chooseSubject } from "../base/subject.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { Button } from "../base/ui/button.tsx";
import { Tooltip } from "../base/ui/tooltip.tsx";
import { WholeNames } from "../base/ui/whole-names.tsx";
import styles from "./check.module.css";

const steps: Record<CheckProgress["step"], string> = {
  "ending faults": "Ending all faults",
  settling: "Waiting for the cluster to settle",
  reading: "Reading every key",
  comparing: "Comparing the replicas",
  judging: "Judging the requests",
};

/** `isQuiet`: it appears only while a check runs, because the list needs the room. */
export function CheckControl({ isQuiet }: { readonly isQuiet: boolean }) {
  const isLive = useLab(({ mode, lab }) => mode.kind === "live" && lab !== null);
  const progress = useLab(({ lab }) => lab?.checking);
  if (!isLive || (isQuiet && progress === undefined)) return null;
  const { step, done = 0, total = 0 } = progress ?? {};
  return (
    <div className={styles["control"]}>
      {step !== undefined && (
        <div className={styles["progress"]}>
          <span>
            <span aria-live="polite">{steps[step]}</span>
            {total > 0 ? `: ${groupedCount(done)} of ${groupedCount(total)}` : "…"}
          </span>
          <progress aria-label="Checking the session" value={total > 0 ? done / total : undefined} />
        </div>
      )}
      {/* One button, so that the keyboard keeps its place. */}
      <Tooltip
        text={
          step === undefined
            ? "Stops the load, ends all faults, removes the capacity limit, reads every key, and judges the requests."
            : "Cancel the check"
        }
      >
        <Button onClick={() => runCommand(step === undefined ? "check.run" : "check.cancel")}>
          {step === undefined ? "Check this session" : "Cancel"}
        </Button>
      </Tooltip>
    </div>
  );
}

const marks: Record<CheckLine["verdict"], readonly [LucideIcon, string]> = {
  holds: [Check, "Passed"],
  allowed: [TriangleAlert, "Allowed"],
  violated: [X, "Violated"],
  unknown: [CircleHelp, "Unknown"],
  note: [Dot, "Note"],
};

/** The row stays chosen, so that the next line is one click away. */
function showEvidence(row: OutlineRow, { events, place }: CheckLine): void {
  const { eventLog } = labStore.getState();
  const first = eventLog.event(events[0]!);
  const request = first === undefined ? null : subjectOfEvent(eventLog, first).request;
  const { key, isStrong = false, from, to } = place!;
  chooseSubject(
    { key: key === undefined ? null : asKey(key), isStrong, request, span: { from, to }, row: row.id },
    events,
  );
}

function Line({ row, line }: { readonly row: OutlineRow; readonly line: CheckLine }) {
  const [Icon, label] = marks[line.verdict];
  const text = <WholeNames text={line.text} />;
  return (
    <li data-verdict={line.verdict}>
      <Icon aria-hidden />
      <Aloud>{label}: </Aloud>
      {line.place === undefined ? (
        <span>{text}</span>
      ) : (
        <button
          type="button"
          title="Show the evidence on the timeline"
          onClick={() => showEvidence(row, line)}
        >
          {text}
        </button>
      )}
    </li>
  );
}

export function CheckDetails({ row, result }: { readonly row: OutlineRow; readonly result: CheckResult }) {
  const { headline, requests, lines, notes } = describeCheck(result);
  const canExport = useLab(({ isPage }) => !isPage);
  return (
    <div className={styles["result"]} data-details>
      <h3>{headline}</h3>
      <p>{requests}</p>
      <ul aria-label="Findings">
        {lines.map((line) => (
          <Line key={line.text} {...{ row, line }} />
        ))}
      </ul>
      {notes.map((note) => (
        <p key={note} className={styles["note"]}>
          {note}
        </p>
      ))}
      {canExport && (
        <Button onClick={() => openTransferDialog({ kind: "export", format: "pdf", episodes: "pages" })}>
          Export the report
        </Button>
      )}
    </div>
  );
}
