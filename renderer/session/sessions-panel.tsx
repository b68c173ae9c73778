import { Columns4, Download, FolderInput, History, Play, Save, Trash2 } from "lucide-react";
import { useEffect } from "react";
import type { ClusterInfo, SessionInfo } from "../../shared/contract/state.ts";
import { bytesOf } from "../../shared/contract/tidy.ts";
import { runCommand } from "../base/commands.ts";
import { lacksCluster, useLab } from "../base/store.ts";
import { trySettings } from "../base/try-settings.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { Button, IconButton } from "../base/ui/button.tsx";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { resumeCluster, resumeProblem } from "./clusters.ts";
import {
  clusterOf,
  deleteSession,
  exportSession,
  openSession,
  useSessions,
  watchSessions,
} from "./sessions.ts";
import styles from "./sessions-panel.module.css";
import { bytesText, groupedCount, dateText } from "../base/format.ts";

function Row(props: {
  readonly session: SessionInfo;
  readonly cluster: ClusterInfo | undefined;
  readonly isShown: boolean;
  readonly isLive: boolean;
}) {
  const { session, cluster, isLive } = props;
  const problem = resumeProblem(session, cluster);
  const isConnected = useLab((state) => state.connected === "open" && !state.isLabFrozen);
  const hasFiles = useLab((state) => !state.isSite);
  return (
    <tr data-shown={props.isShown}>
      <th scope="row">
        {session.name}
        {session.recording && isConnected && <span className={styles["recording"]}>● recording</span>}
        {props.isShown && <span className={styles["shown"]}>shown</span>}
        {session.conditions && (
          <small className={styles["conditions"]}>{session.conditions.join(" · ")}</small>
        )}
        {session.note !== undefined && <small className={styles["note"]}>{session.note}</small>}
      </th>
      <td>{dateText(session.createdAt)}</td>
      <td className={styles["number"]}>{groupedCount(session.events)}</td>
      {hasFiles && (
        <>
          {" "}
          <td className={styles["number"]}>{bytesText(session.bytes)}</td>
          <td className={styles["number"]}>{cluster === undefined ? "–" : bytesText(cluster.bytes)}</td>
        </>
      )}
      <td className={styles["tools"]}>
        {cluster !== undefined && !cluster.isRunning && (
          <Button
            variant="quiet"
            icon={History}
            disabled={problem !== null}
            title={problem ?? "Starts the cluster of this recording again, with its data"}
            onClick={() => void resumeCluster(cluster)}
          >
            Resume…
          </Button>
        )}
        <Button
          variant="quiet"
          icon={isLive ? Save : Play}
          onClick={isLive ? () => runCommand("session.save") : () => void openSession(session)}
        >
          {isLive ? "Keep…" : "Open"}
        </Button>
        <IconButton
          icon={Columns4}
          label="Try other settings…"
          onClick={() => trySettings({ from: { session: session.id } })}
        />
        {hasFiles && (
          <IconButton
            icon={Download}
            label="Save a copy as a file…"
            onClick={() => void exportSession(session)}
          />
        )}
        {!isLive && <IconButton icon={Trash2} label="Delete…" onClick={() => void deleteSession(session)} />}
      </td>
    </tr>
  );
}

/** The recordings that the lab keeps. A recording is replayed with the same code that draws the live cluster. */
export function SessionsPanel() {
  const { sessions, clusters } = useSessions();
  const mode = useLab((state) => state.mode);
  const hasCluster = !useLab(lacksCluster);
  const hasFiles = useLab((state) => !state.isSite);
  useEffect(watchSessions, []);
  const shown = mode.kind === "recorded" ? mode.session.id : null;
  const current = useLab((state) => state.lab?.session.id);
  // The session of the running cluster counts as live even while it cannot be written.
  const isLive = (session: SessionInfo) => session.recording || session.id === current;
  const kept = sessions?.filter((session) => !isLive(session)) ?? [];
  const live = sessions?.filter(isLive) ?? [];
  return (
    <div className={styles["panel"]}>
      <div className={styles["bar"]}>
        <span>
          {hasFiles ? "Each recording is one file." : "This page keeps its recordings until it is reloaded."}
          {hasFiles &&
            sessions !== null &&
            ` Recordings take ${bytesText(bytesOf(sessions))}, the data of clusters ${bytesText(bytesOf(clusters))}.`}
        </span>
        {hasFiles && <Button onClick={() => runCommand("tidy")}>Tidy up…</Button>}
        {mode.kind === "live" && hasCluster && (hasFiles || live.length > 0) && (
          <Button icon={Save} onClick={() => runCommand("session.save")}>
            Keep this recording…
          </Button>
        )}
        <Button icon={FolderInput} onClick={() => runCommand("session.import")}>
          Import…
        </Button>
        {hasFiles && <Button onClick={() => runCommand("import.pattern")}>Import a log with a regex…</Button>}
      </div>
      {sessions !== null && sessions.length > 0 && (
        <table className={styles["table"]}>
          <thead>
            <tr>
              <th scope="col">Recording</th>
              <th scope="col">Started</th>
              <th scope="col" className={styles["number"]}>
                Events
              </th>
              {hasFiles && (
                <>
                  <th scope="col" className={styles["number"]}>
                    Size
                  </th>
                  <th scope="col" className={styles["number"]}>
                    Cluster’s data
                  </th>
                </>
              )}
              <th scope="col">
                <Aloud>Actions</Aloud>
              </th>
            </tr>
          </thead>
          <tbody>
            {[...live, ...kept].map((session) => (
              <Row
                key={session.id}
                session={session}
                cluster={clusterOf(session, clusters)}
                isShown={session.id === shown}
                isLive={isLive(session)}
              />
            ))}
          </tbody>
        </table>
      )}
      {sessions !== null && kept.length === 0 && (
        <EmptyState title="Recordings you keep appear here.">
          Keep the current recording, or import a file. You can replay a recording, step through it and search
          it.
        </EmptyState>
      )}
    </div>
  );
}
