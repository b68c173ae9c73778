import { useCallback, useEffect, useMemo, useRef, useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { labLane } from "../../shared/trace/event.ts";
import { useAnnotations } from "../base/annotations.ts";
import { registerCommands, runCommand } from "../base/commands.ts";
import { nodeMenu } from "../actions/node-menu.ts";
import { usePointed } from "../base/pointed.ts";
import { conesOf, isGoingOn, labStore, type LabStore, useLab, showsMembership } from "../base/store.ts";
import { ContextMenu, type MenuEntry } from "../base/ui/menu.tsx";
import { timelineCommands } from "./commands.ts";
import { ConeKey } from "./cone-key.tsx";
import { Diagram } from "./diagram.tsx";
import type { Edits } from "./gestures.ts";
import { laneCommands, moveLane, toggleGroup } from "./lane-commands.ts";
import { Legend } from "./legend.tsx";
import { laneEntries } from "./menus.tsx";
import { commandOfNote, noteCommands, openNote, toggleBookmark, writeNote } from "./notes.ts";
import { ReadingNotices } from "./reading-notices.tsx";
import { shownTimeline as handle } from "./shown.ts";
import styles from "./timeline.module.css";
import type { TimelineTarget } from "./types.ts";
import { useDensity } from "./use-density.ts";
import { useMatches } from "./use-matches.ts";
import { useScale } from "./use-scale.ts";
import { useTokens } from "./use-tokens.ts";

const run = (id: string) => () => void runCommand(id);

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

/** The store without what changes in every frame. The engine watches the events by itself. */
function steadyPart({ historyVersion: _version, lab: _lab, loading: _loading, ...state }: LabStore) {
  return { ...state, lanes: state.history.lanes };
}

function waitsForOf({ connected, loading }: LabStore): string | null {
  if (connected === "connecting") return "Connecting to the lab…";
  if (connected !== "open") return "Not connected to the lab";
  return loading === null ? null : "The session is being read…";
}

/**
 * Reads events that the page does not hold, when the person looks at them. `isUnread`: such events are in view, and too
 * many to be read.
 */
function useUnread() {
  const looked = useRef<{ from: number; to: number } | null>(null);
  const [isUnread, setUnread] = useState(false);
  const isReading = useLab((state) => state.loading !== null);
  const look = useCallback(() => {
    if (looked.current === null) return;
    const { from, to } = looked.current;
    const { following, history, loading, lookAt } = labStore.getState();
    if (!following) lookAt(from, to);
    const { wholeFrom, wholeTo } = history;
    const isOutside = (wholeFrom !== null && from < wholeFrom) || (wholeTo !== null && to > wholeTo);
    setUnread(loading === null && isOutside && to > history.first);
  }, []);
  useEffect(look, [look, isReading]);
  const onLook = useCallback(
    (from: number, to: number) => {
      looked.current = { from, to };
      look();
    },
    [look],
  );
  return { isUnread, onLook };
}

/** The diagram with data from the window's store. The window's keys move it. */
export function Timeline() {
  const {
    history,
    causality,
    session,
    selection,
    cursor,
    axis,
    mode,
    search,
    marked,
    following,
    select,
    setCursor,
    follow,
    clocksFrom,
    countClocksFrom,
    anchor,
  } = useLab(useShallow(steadyPart));
  const annotations = useAnnotations();
  const membershipShown = useLab(showsMembership);
  const frame = useLab((state) => state.frame);
  const unfolding = useLab((state) => state.unfolding);
  const isHappening = useLab(isGoingOn);
  const [target, setTarget] = useState<TimelineTarget | null>(null);
  const tokens = useTokens();
  const found = useMatches(history, search);
  const matches = search.trim() === "" ? marked : found;
  const key = usePointed((state) => state.only);
  const filter = useMemo(() => ({ membership: membershipShown, key }), [membershipShown, key]);

  const scale = useScale(filter);
  const cones = useLab(conesOf);
  const { isUnread, onLook } = useUnread();
  const density = useDensity();
  const waitsFor = useLab(waitsForOf);
  const selected = selection?.kind === "event" ? selection.id : null;
  // A selected event must be visible, whether it was selected here or in another panel.
  useEffect(() => {
    if (selected === null) return;
    const { anchor: from, history: events } = labStore.getState();
    const at = events.event(selected)?.at;
    // While measuring, the zoom stays, so that both ends of the ruler stay in view.
    if (from === null || at === undefined) handle.current?.showSelected(selected);
    else handle.current?.revealMoment(at);
  }, [selected]);

  // This effect must come last, so that the range that a lesson shows wins over all others.
  useEffect(() => {
    if (frame === null) return;
    if (frame.span === null) handle.current?.showPresent();
    else handle.current?.showSpan(frame.span.from, frame.span.to);
  }, [frame]);

  useEffect(
    () => registerCommands([...timelineCommands(() => handle.current), ...laneCommands, ...noteCommands]),
    [],
  );
  useEffect(() => registerCommands(annotations.notes.map(commandOfNote)), [annotations.notes]);

  return (
    <ContextMenu entries={entriesFor(target)}>
      <div className={styles["room"]}>
        <Diagram
          ref={handle}
          session={session}
          history={history}
          density={density}
          causality={causality}
          cones={cones}
          clocksFrom={clocksFrom}
          tokens={tokens}
          live={isHappening}
          waitsFor={waitsFor}
          follow={following}
          onFollowChange={follow}
          onLook={onLook}
          axis={axis}
          scale={scale}
          anchor={anchor}
          annotations={annotations}
          edits={edits}
          filter={filter}
          selection={selection}
          onSelect={select}
          cursor={cursor}
          unfolding={unfolding}
          onCursor={setCursor}
          matches={matches}
          onContextMenu={(at) => {
            if (at.kind !== "time") select(at);
            setTarget(at);
          }}
        />
        {isUnread && (
          <p className={styles["unread"]}>
            This window holds a part of the session. To read the hatched part, zoom in on it, or click in the
            strip above.
          </p>
        )}
        {history.lanes.length > 0 &&
          history.lanes.every((node) => annotations.lanes.hidden.includes(node)) && (
            <p className={styles["unread"]}>All lanes are hidden. Shift+V shows them again.</p>
          )}
        <ReadingNotices />
        <Legend />
        {selected !== null && history.event(selected)?.node !== labLane && <ConeKey />}
      </div>
    </ContextMenu>
  );

  function entriesFor(at: TimelineTarget | null): readonly MenuEntry[] {
    const moment: MenuEntry[] =
      at?.kind === "time" ? [{ label: "Show the lab at this moment", run: () => setCursor(at.at) }] : [];
    if (at?.kind === "event") {
      const event = history.event(at.id);
      if (event !== undefined)
        moment.push({ label: "Show the lab at this moment", run: () => setCursor(event.at) });
      const key = event?.key;
      moment.push(
        { label: "Why?", keys: "Y", run: run("why") },
        { label: "Begin a path here", keys: "E", run: run("path.from") },
        { label: "Find the path to here", keys: "Shift+E", run: run("path.to") },
        { label: "Zoom to event", run: () => handle.current?.zoomTo(at.id) },
        { label: "Go to the cause", keys: "[", run: run("timeline.cause") },
        { label: "Go to the effect", keys: "]", run: run("timeline.effect") },
      );
      if (key !== undefined) moment.push({ label: `Select ${key}`, run: () => select({ kind: "key", key }) });
    }
    if (at?.kind === "node")
      moment.push(
        ...(mode.kind === "live"
          ? [...nodeMenu(at.node), { label: "Lane", entries: laneEntries() }]
          : laneEntries()),
      );
    const from = at?.kind === "time" ? at.at : at?.kind === "event" ? history.event(at.id)?.at : undefined;
    if (from !== undefined) {
      const place = { at: from, ...(at?.kind === "event" && { event: at.id }) };
      moment.push(
        { label: "Write a note here…", keys: "M", run: () => writeNote(place) },
        { label: "Set or remove a bookmark", keys: "Shift+M", run: () => toggleBookmark(place) },
        { label: "Count clocks from here", run: () => countClocksFrom(from) },
      );
    }
    if (clocksFrom !== null)
      moment.push({ label: "Count clocks from the beginning", run: () => countClocksFrom(null) });
    return [
      ...moment,
      ...(moment.length > 0 ? (["separator"] as const) : []),
      { label: "Fit all", run: () => handle.current?.fit() },
      ...(mode.kind === "live"
        ? [{ label: "Follow the present", keys: "N", checked: following, run: run("timeline.follow") }]
        : []),
      ...(cursor === null ? [] : [{ label: "Back to the present", run: () => setCursor(null) }]),
    ];
  }
}
