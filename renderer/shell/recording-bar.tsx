/** Stands in the place of the lab's controls while a recording is shown, and leads back to them. */
import { History } from "lucide-react";
import type { SessionInfo } from "../../shared/contract/state.ts";
import { useLateNotes } from "../base/session/late-check.ts";
import { runCommand } from "../base/commands.ts";
import { isSimulated, lacksCluster, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Tooltip } from "../base/ui/tooltip.tsx";
import { dateText, plural } from "../base/format.ts";
import { openComparison, useComparing } from "../compare/comparing.ts";
import { LabBar } from "../controls/lab-bar.tsx";
import { backToSlides } from "../slides/moves.ts";
import { isExplorable, useSlides } from "../slides/store.ts";
import { backTitle } from "../session/session-commands.ts";
import styles from "./recording-bar.module.css";
import { SessionNote } from "./session-note.tsx";

/** The lab names its recordings by their date, and people often do. */
const hasDate = ({ name, createdAt }: SessionInfo) =>
  name.includes(String(new Date(createdAt).getFullYear()));

export function RecordingBar() {
  const session = useLab(({ mode }) => (mode.kind === "recorded" ? mode.session : null));
  const isPage = useLab((state) => state.isPage);
  const isSite = useLab((state) => state.isSite);
  const recorded = useLab(isSimulated) ? "Recorded simulation" : "Recorded session";
  const backToLive = useLab((state) => state.backToLive);
  const isWithoutCluster = useLab(lacksCluster);
  const isCompared = useComparing(({ shown }) => shown !== null);
  const hasSlides = useSlides(isExplorable);
  const note = useLateNotes((notes) => notes[session?.id ?? ""]) ?? session?.note;
  if (session === null) return null;
  const facts = hasSlides
    ? []
    : [...(hasDate(session) ? [] : [dateText(session.createdAt)]), plural(session.events, "event")];
  return (
    <div className={styles["bar"]} data-part="recording">
      <output className={styles["text"]}>
        <span className={styles["sign"]}>
          <History aria-hidden />
          {session.recording ? "A scenario on real processes" : recorded}
        </span>{" "}
        <b>{session.name}</b> {!session.recording && <span>{facts.join(" · ")}</span>}
      </output>
      {note !== undefined && <SessionNote note={note} />}
      <LabBar />
      {hasSlides && (
        <Tooltip text="Back to the slide that you came from" keys="X">
          <Button variant="primary" onClick={backToSlides}>
            Back to the slide
          </Button>
        </Tooltip>
      )}
      {isCompared && <Button onClick={openComparison}>Back to the comparison</Button>}
      {isWithoutCluster && <Button onClick={() => runCommand("cluster.new")}>Start a cluster…</Button>}
      {!isPage && !isWithoutCluster && (
        <Button title={isSite ? undefined : "Your cluster has kept running"} onClick={backToLive}>
          {backTitle({ isSite })}
        </Button>
      )}
    </div>
  );
}
