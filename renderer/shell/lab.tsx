/** The layout of the lab: its bar, the timeline, the views below it and the inspector beside them. */
import { Network } from "lucide-react";
import { type ReactNode, useEffect, useSyncExternalStore } from "react";
import { runCommand } from "../base/commands.ts";
import { showsDemonstration } from "../base/demonstration.ts";
import { isImported } from "../base/session/imported.ts";
import { labStore, lacksCluster, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { LabBar } from "../controls/lab-bar.tsx";
import { Strip } from "../slides/added/strip.tsx";
import { StepRow } from "../waiting/step-bar.tsx";
import { useContents } from "./contents.ts";
import { InspectorColumn } from "./inspector-column.tsx";
import { LabGuard } from "./lab-guard.tsx";
import { LabViews } from "./lab-views.tsx";
import styles from "./lab.module.css";
import { LogsBeside } from "./logs-beside.tsx";
import { RecordingBar } from "./recording-bar.tsx";
import { Split } from "./split.tsx";
import { TimelinePanel } from "./timeline-panel.tsx";
import { openViewOf, overviewId, usualViews } from "./views.ts";
import { useIsProofShown } from "../base/shown-proof.ts";

// One element, so that the timeline is not drawn again when a view opens.
const timeline = (
  <LabGuard subject="timeline">
    <LogsBeside>
      <TimelinePanel />
    </LogsBeside>
  </LabGuard>
);
const guardedInspector = (
  <LabGuard subject="inspector">
    <InspectorColumn />
  </LabGuard>
);

export function Lab() {
  const isLive = useLab((state) => state.mode.kind === "live");
  // The timeline has this row otherwise. No choice may continue from the past without it.
  const needsSteps = useLab(
    ({ step, enlarged }) => step !== null && (enlarged === "view" || enlarged === "inspector"),
  );
  if (useLab(lacksCluster) && isLive) return <NoCluster />;
  return (
    <LabGuard subject="session">
      {isLive ? <LabBar /> : <RecordingBar />}
      {needsSteps && <StepRow />}
      <Layout />
      <Strip />
    </LabGuard>
  );
}

/** The lab without a cluster: it was started to show a recording, or on a full disk. */
function NoCluster() {
  const obstacle = useLab(({ lab }) => lab?.session.note);
  const start = (
    <>
      <Button variant="primary" onClick={() => runCommand("cluster.new")}>
        Start a cluster…
      </Button>
      <Button variant="quiet" onClick={() => runCommand("cluster.join")}>
        Join a cluster…
      </Button>
    </>
  );
  return (
    <EmptyState icon={Network} title="No cluster is running" action={start}>
      {obstacle ??
        "Start one to write to it, break it, and see what caused what. Recordings and lessons do not need a cluster."}
    </EmptyState>
  );
}

const small = "(max-width: 899px), (max-height: 559px)";

function onRoomChange(changed: () => void): () => void {
  const media = window.matchMedia(small);
  media.addEventListener("change", changed);
  return () => media.removeEventListener("change", changed);
}

/** Whether the window is too small for the lab's layout: a phone, or a page at 200 %. */
const useIsSmall = (): boolean => useSyncExternalStore(onRoomChange, () => window.matchMedia(small).matches);

function Layout() {
  const isSmall = useIsSmall();
  const contents = useContents();
  const isImport = useLab(isImported);
  const hidden = useLab((state) => state.hidden);
  const enlarged = useLab((state) => state.enlarged);
  const open = openViewOf(
    useLab((state) => state.view),
    contents,
  );
  const shown = usualViews(contents).filter(({ id }) => id !== "cluster" || !hidden.cluster);
  const isCovered = open !== null && enlarged === "view";
  // A proof takes the room of the usual views.
  const isProof = useIsProofShown();
  const hasWaiting = useLab(showsDemonstration);
  // By hand begins with its messages, and ends with the overview.
  useEffect(() => {
    const { view, closeView } = labStore.getState();
    if (view === overviewId || (hasWaiting && view === "chart")) closeView();
  }, [hasWaiting]);
  const hasViews =
    !hidden.views &&
    enlarged !== "timeline" &&
    (open !== null || ((hasWaiting || shown.length > 0) && !isProof));
  // Enlarged, the view stays where it is in the tree, and so keeps its filters and what was typed into it.
  const views = (
    <div className={isCovered ? styles["layer"] : styles["whole"]}>
      <LabViews contents={contents} usual={shown} open={open} />
    </div>
  );
  const above = (
    <div className={styles["whole"]} inert={isCovered}>
      {timeline}
    </div>
  );
  const hasInspector = !hidden.inspector && enlarged !== "timeline" && enlarged !== "inspector";
  const inspector = hasInspector ? guardedInspector : null;

  const work = (
    <div className={styles["layers"]}>
      {isSmall ? (
        <div className={styles["stack"]} data-open={open !== null || hasWaiting}>
          <div className={styles["timeline"]}>{above}</div>
          {hasViews && <div className={styles["views"]}>{views}</div>}
        </div>
      ) : (
        <Split name={open === null && isImport ? "log" : "views"} second={hasViews ? views : null}>
          {above}
        </Split>
      )}
    </div>
  );
  return (
    <div className={styles["lab"]}>
      <Covered by={enlarged === "inspector" ? guardedInspector : null}>
        {isSmall ? (
          <div className={styles["small"]}>
            {work}
            {inspector}
          </div>
        ) : (
          <Split name="inspector" second={inspector}>
            {work}
          </Split>
        )}
      </Covered>
    </div>
  );
}

/** What is covered stays laid out, so that the timeline keeps its range of time and can still be exported. */
export function Covered({ by, children }: { readonly by: ReactNode; readonly children: ReactNode }) {
  return (
    <div className={styles["layers"]}>
      <div className={styles["layer"]} inert={by !== null}>
        {children}
      </div>
      {by !== null && <div className={styles["layer"]}>{by}</div>}
    </div>
  );
}
