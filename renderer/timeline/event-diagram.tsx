/** The finer levels of the timeline, "messages" and "everything", with data from the window's store. */
import { type Ref, useCallback, useEffect, useMemo, useRef, useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { labLane } from "../../shared/events/event.ts";
import { Causality } from "../../shared/trace/order/causality.ts";
import { useAnnotations } from "../base/session/annotations.ts";
import { useShownAxis } from "../base/session/imported.ts";
import { usePointed } from "../base/pointed.ts";
import { unrecordedHalts } from "../base/present.ts";
import { coneClock, orderOf } from "../base/event-clock.ts";
import { isGoingOn, labStore, type LabStore, showsMembership, useLab } from "../base/store.ts";
import { useDensity } from "../base/use-density.ts";
import { ConeKey } from "./cone-key.tsx";
import { Diagram } from "./diagram.tsx";
import type { Edits } from "./navigation/gestures.ts";
import { passes } from "./lanes/tracks.ts";
import { useFinerKeys, useLeftStoryOfSession, useSeenClock } from "./shown.ts";
import { Legend } from "./legend.tsx";
import styles from "./timeline.module.css";
import type { TimelineHandle, TimelineTarget } from "./types.ts";
import { useEventTones } from "./use-event-tones.ts";
import { useScale } from "./navigation/use-scale.ts";
import { useTokens } from "./paint/use-tokens.ts";

/** What each level of the timeline is given. */
export interface LevelProps {
  /** Events of a search or a proof. */
  readonly matches: ReadonlySet<number>;
  /** Why events may be missing; null when all are here. */
  readonly waitsFor: string | null;
  readonly edits: Edits;
  readonly onContextMenu: (target: TimelineTarget) => void;
  readonly ref: Ref<TimelineHandle>;
}

/** The store without what changes in every frame. The engine watches the events by itself. */
function steadyPart({ eventLogVersion: _version, lab: _lab, loading: _loading, ...state }: LabStore) {
  return { ...state, lanes: state.eventLog.lanes };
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
    const { following, eventLog, loading, lookAt } = labStore.getState();
    if (!following) lookAt(from, to);
    const { wholeFrom, wholeTo } = eventLog;
    const isOutside = (wholeFrom !== null && from < wholeFrom) || (wholeTo !== null && to > wholeTo);
    setUnread(loading === null && isOutside && to > eventLog.first);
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

export function EventDiagram(props: LevelProps) {
  const state = useLab(useShallow(steadyPart));
  const { eventLog, selection, seenBy, causality } = state;
  const annotations = useAnnotations();
  const membership = useLab(showsMembership);
  const isHappening = useLab(isGoingOn);
  const tokens = useTokens();
  const key = usePointed((pointed) => pointed.only);
  const filter = useMemo(() => ({ membership, key }), [membership, key]);
  const scale = useScale(filter);
  const isPerspective = seenBy !== null;
  const eventClock = useLab(coneClock);
  const usualCones = useLab((now) => orderOf(now, eventClock));
  // Without an event clock, a perspective counts exactly the messages that this level draws.
  const drawnCones = useMemo(() => {
    if (!isPerspective || eventClock !== null) return null;
    if (filter.membership && filter.key === null) return causality;
    return new Causality(eventLog, (receive) => passes(receive, filter));
  }, [isPerspective, eventClock, eventLog, causality, filter]);
  const { isUnread, onLook } = useUnread();
  const halts = useLab(unrecordedHalts);
  const density = useDensity();
  const axis = useShownAxis();
  const followed = useEventTones();
  useEffect(() => useFinerKeys.setState({ keys: followed?.several }), [followed?.several]);
  const storyOrder = useLeftStoryOfSession();
  return (
    <>
      <Diagram
        {...props}
        session={state.session}
        eventLog={eventLog}
        density={density}
        causality={causality}
        cones={drawnCones ?? usualCones}
        seenBy={seenBy}
        onSeen={useSeenClock.setState}
        eventClock={eventClock}
        clocksFrom={state.clocksFrom}
        tokens={tokens}
        live={isHappening}
        follow={state.following}
        onFollowChange={state.follow}
        onLook={onLook}
        axis={axis}
        scale={scale}
        anchor={state.anchor}
        annotations={annotations}
        filter={filter}
        followed={followed}
        storyOrder={storyOrder}
        selection={selection}
        onSelect={state.select}
        halts={halts}
        cursor={state.cursor}
        unfolding={state.unfolding}
        onCursor={state.setCursor}
      />
      {isUnread && (
        <p className={styles["unread"]}>
          This window has loaded only part of the session. To load the hatched part, zoom in on it, or click
          in the strip above.
        </p>
      )}
      <Legend keys={followed?.keys ?? []} />
      {!isPerspective && selection?.kind === "event" && eventLog.event(selection.id)?.node !== labLane && (
        <ConeKey />
      )}
    </>
  );
}
