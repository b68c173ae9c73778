/** The timeline at the chosen level of detail. The window's keys move it. */
import { useEffect, useState } from "react";
import { perspectiveCommand } from "../actions/perspective.ts";
import { AsOfNote } from "../base/as-of-note.tsx";
import { useAnnotations } from "../base/session/annotations.ts";
import { registerCommands } from "../base/commands.ts";
import { useFollowedTrace } from "../base/session/imported.ts";
import { usePast } from "../base/session/past.ts";
import { useComingPart } from "../base/session/session-pager.ts";
import { type LabStore, labStore, select, selectedId, useLab } from "../base/store.ts";
import { ContextMenu, type MenuEntry } from "../base/ui/menu.tsx";
import { timelineCommands } from "./commands.ts";
import { entriesFor } from "./context-menu.ts";
import { EventDiagram } from "./event-diagram.tsx";
import type { Edits } from "./navigation/gestures.ts";
import { laneCommands, moveLane, toggleGroup } from "./lanes/lane-commands.ts";
import { commandOfNote, noteCommands, openNote } from "./notes.ts";
import { PerspectiveBar } from "./perspective-bar.tsx";
import { shownTimeline as handle } from "./shown.ts";
import { useTimelineSlide } from "./slide-source.ts";
import { StoryDiagram } from "./story/story-diagram.tsx";
import styles from "./timeline.module.css";
import { traceCommands } from "./trace-steps.tsx";
import type { TimelineTarget } from "./types.ts";
import { useMatches } from "./use-matches.ts";
import { useSamePlace } from "./use-same-place.ts";

const edits: Edits = {
  moveLane,
  toggleGroup,
  openNote,
  measureTo: (id) =>
    labStore.setState(({ anchor, selection }) => ({
      anchor: anchor ?? (selection?.kind === "event" ? selection.id : id),
      selection: { kind: "event", id },
    })),
};

function waitsForOf({ connected, loading }: LabStore): string | null {
  if (connected === "connecting") return "Connecting to the lab…";
  if (connected !== "open") return "Not connected to the lab";
  return loading === null ? null : "Loading the recording…";
}

/** The finer levels draw all traces, and go to the time of the followed one. */
function useTraceInSight(): void {
  const trace = useFollowedTrace();
  const isRead = useLab((state) => state.loading === null);
  useEffect(() => {
    const { detail, selection, marked, cursor } = labStore.getState();
    if (trace === null || !isRead || detail === "story" || selection !== null || marked.size > 0) return;
    const [from, to] = [trace.events[0]!.at, trace.events.at(-1)!.at];
    if (cursor === null || cursor === to) handle.current?.showSpan(from, to);
  }, [trace, isRead]);
}

export function Timeline() {
  const eventLog = useLab((state) => state.eventLog);
  const lanes = useLab((state) => state.eventLog.lanes);
  const isStory = useLab((state) => state.detail === "story");
  const search = useLab((state) => state.search);
  const marked = useLab((state) => state.marked);
  const frame = useLab((state) => state.frame);
  const selected = useLab(selectedId);
  const seenBy = useLab((state) => state.seenBy);
  const waitsFor = useLab(waitsForOf);
  const annotations = useAnnotations();
  const found = useMatches(eventLog, search);
  const [entries, setEntries] = useState<readonly MenuEntry[]>([]);
  useTimelineSlide(search.trim() === "" ? null : found);
  useSamePlace();
  useTraceInSight();

  // A selected event must be visible, whether it was selected here or in another panel.
  useEffect(() => {
    if (selected === null) return;
    const { anchor: from, eventLog: events, detail } = labStore.getState();
    const at = events.event(selected)?.at;
    // While measuring, the zoom stays, so that both ends of the ruler stay in view.
    if (from === null || at === undefined || detail === "story") handle.current?.showSelected(selected);
    else handle.current?.revealMoment(at);
  }, [selected]);

  // This effect must come last, so that the range that a lesson shows wins over all others.
  useEffect(() => {
    if (frame === null) return;
    if (frame.span === null) handle.current?.showPresent();
    else handle.current?.showSpan(frame.span.from, frame.span.to);
  }, [frame]);

  useEffect(
    () =>
      registerCommands([
        ...timelineCommands(() => handle.current),
        ...laneCommands,
        ...noteCommands,
        ...traceCommands,
      ]),
    [],
  );
  useEffect(() => registerCommands(annotations.notes.map(commandOfNote)), [annotations.notes]);
  useEffect(() => registerCommands(lanes.map(perspectiveCommand)), [lanes]);

  const onContextMenu = (target: TimelineTarget) => {
    if (target.kind === "event") select(target);
    setEntries(entriesFor(target));
  };
  const Level = isStory ? StoryDiagram : EventDiagram;
  const level = { matches: search.trim() === "" ? marked : found, waitsFor, edits, onContextMenu };
  return (
    <div className={styles["withBar"]}>
      {seenBy !== null && <PerspectiveBar node={seenBy} />}
      <ContextMenu entries={entries}>
        <div className={styles["room"]} data-timeline>
          <Level ref={handle} {...level} />
          {lanes.length > 0 && lanes.every((node) => annotations.lanes.hidden.includes(node)) && (
            <p className={styles["unread"]}>All lanes are hidden. Shift+V shows them again.</p>
          )}
          <ReadingNotices />
        </div>
      </ContextMenu>
    </div>
  );
}

/** Says which events are still being read. It changes with each piece, and the timeline around it does not. */
function ReadingNotices() {
  const past = usePast();
  const cancelPart = useComingPart((state) => state.cancel);
  const isPresent = useLab(({ cursor, following }) => cursor === null && following);
  return (
    <>
      {past !== null && <p className={styles["past"]}>Earlier events are being read: {past}</p>}
      {cancelPart !== null && (
        <button type="button" className={styles["coming"]} onClick={cancelPart}>
          Loading that part of the recording… Cancel
        </button>
      )}
      {isPresent && <AsOfNote isFloating />}
    </>
  );
}
