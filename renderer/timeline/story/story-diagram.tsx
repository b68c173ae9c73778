/** The story level of the timeline. */
import { useCallback, useEffect, useMemo, useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { causalPastOf } from "../../../shared/pictures/story/perspective.ts";
import { growing, latest, momentOf, type View } from "../../../shared/pictures/story/picture/view.ts";
import { trueEdgesOf, withTrueEdges } from "../../../shared/pictures/story/true-past.ts";
import { isSameJson } from "../../../shared/text/canonical.ts";
import { firstSight } from "../../../shared/trace/imported/highlights.ts";
import { hasBusyClients } from "../../../shared/trace/clients/latest-request.ts";
import { coneClock } from "../../base/event-clock.ts";
import { useByHand } from "../../base/offers.ts";
import { useAnnotations } from "../../base/session/annotations.ts";
import {
  followedTrace,
  isImported,
  useFollowedTrace,
  useGuessedCones,
  useImportVersion,
} from "../../base/session/imported.ts";
import { useStepDecisions } from "../../base/step-decisions.ts";
import { isGoingOn, labStore, useLab } from "../../base/store.ts";
import { useSubject } from "../../base/subject.ts";
import { useSize } from "../../base/ui/use-size.ts";
import { cursorMovedTo } from "../navigation/cursor.ts";
import type { LevelProps } from "../event-diagram.tsx";
import { useTokens } from "../paint/use-tokens.ts";
import { importTypeSizeOf, sceneOf, typeSizeOf } from "./scene.ts";
import { measureIn } from "./shapes.tsx";
import { useShownStory } from "./shown-story.ts";
import { StoryStage } from "./story-stage.tsx";
import { originOf } from "./time-axis.ts";
import { useStory } from "./use-story.ts";

/** The size of small print, as a share of the usual one. */
const smallPrint = 0.87;

/** The view of an imported session until somebody moves it. Any other session opens at its end. */
function useOpening(): View {
  const [eventLog, trace, version] = [
    useLab((state) => state.eventLog),
    useFollowedTrace(),
    useImportVersion(),
  ];
  const event = useMemo(
    () => (version === 0 ? undefined : firstSight(trace?.events ?? eventLog.all)),
    [eventLog, trace, version],
  );
  return useMemo(
    () => (event === undefined ? latest : { kind: "around", id: event.id, at: event.at }),
    [event],
  );
}

/** The view, which returns to the latest events with the session, and goes along with the time cursor. */
function useView(): readonly [View, (view: View) => void] {
  const [opening, trace] = [useOpening(), useFollowedTrace()];
  const [moved, setMoved] = useState<{ readonly view: View; readonly trace: string | undefined } | null>(
    null,
  );
  const setView = useCallback((view: View) => {
    const next = { view, trace: followedTrace(labStore.getState())?.id };
    // A click, or a move against the end of the story, asks for the view that is drawn already.
    setMoved((before) =>
      before !== null && before.trace === next.trace && isSameJson(before.view, view) ? before : next,
    );
  }, []);
  useEffect(
    () =>
      labStore.subscribe((now, before) => {
        const isFree = now.following && now.selection?.kind !== "event" && now.marked.size === 0;
        const wasFree = before.following && before.selection?.kind !== "event" && before.marked.size === 0;
        const cursor = cursorMovedTo(now, before);
        if (now.session !== before.session) setMoved(null);
        else if ((isFree && !wasFree && !isImported(now)) || (now.following && !before.following))
          setView(latest);
        else if (cursor !== null && now.marked.size === 0)
          setView({ kind: "span", from: cursor, to: cursor });
      }),
    [setView],
  );
  return [moved !== null && moved.trace === trace?.id ? moved.view : opening, setView];
}

export function StoryDiagram(level: LevelProps) {
  const { matches } = level;
  const [element, box] = useSize<HTMLDivElement>();
  const tokens = useTokens();
  const [view, setView] = useView();
  const around = momentOf(view);
  const { story, about } = useStory(around, matches);
  useEffect(() => useShownStory.setState({ around }), [around]);
  const { request } = useSubject();
  const annotations = useAnnotations();
  const selected = useLab(({ selection }) => (selection?.kind === "event" ? selection.id : null));
  const anchor = useLab((state) => state.anchor);
  const cursor = useLab(({ cursor: at }) =>
    at !== null && at < (story.columns.at(-1)?.at ?? at) ? at : null,
  );
  const until = useLab((state) => (annotations.notes.length === 0 ? null : state.cursor));
  const isOrdered = useLab(
    ({ causality, eventLog }) =>
      anchor !== null &&
      selected !== null &&
      [anchor, selected].every((id) => eventLog.event(id) !== undefined) &&
      causality.relation(anchor, selected) !== "concurrent",
  );
  const hasCones = useShownStory((shown) => shown.hasCones);
  const isLecture = useLab((state) => state.lecture !== "off");
  // A picture for a lecture room uses all the width too.
  const isComplete = !useLab(isGoingOn) || isLecture;
  const [isImport, guessedCones] = [useLab(isImported), useGuessedCones(selected)];
  const { next, choosing } = useByHand();
  const isByHand = choosing !== null;
  const decision = useStepDecisions(({ shown }) => shown);
  // Among busy clients, the type would change with each request.
  const mayShrink = !useLab(({ eventLog }) => hasBusyClients(eventLog)) && !isLecture && !isByHand;
  const measure = useMemo(() => measureIn(tokens), [tokens]);
  const eventLog = useLab((state) => state.eventLog);
  const origin = useMemo(() => originOf(eventLog, story), [eventLog, story]);
  const seenBy = useLab((state) => state.seenBy);
  const seenAt = useLab((state) => (seenBy === null ? null : state.cursor));
  const edges = useLab(
    useShallow((state) =>
      seenBy && coneClock(state) === "node" ? trueEdgesOf(state.eventLog, story, seenBy, seenAt) : null,
    ),
  );
  const past = useMemo(() => {
    const drawn = seenBy && causalPastOf(story, seenBy, seenAt);
    return drawn && edges ? withTrueEdges(drawn, story, edges) : drawn;
  }, [story, seenBy, seenAt, edges]);

  const scene = useMemo(() => {
    if (box === null || box.width < 50 || box.height < 30) return null;
    const ids = [anchor, selected].filter((id) => id !== null);
    const usual =
      isByHand && isLecture
        ? Math.round(tokens.size * 1.15)
        : typeSizeOf(box, story.nodes.length, tokens.size, isLecture);
    const size = {
      ...box,
      em: isImport ? importTypeSizeOf(box, story, isLecture ? usual : tokens.size) : usual,
    };
    return sceneOf({
      story,
      view: isByHand && view.kind === "latest" ? growing : view,
      size,
      emMin: tokens.size,
      emMinForLanes: mayShrink ? Math.round(tokens.size * smallPrint) : undefined,
      measure,
      annotations,
      selected: ids,
      marked: matches,
      request,
      hasCones,
      guessedCones,
      next: isByHand || story.stubs.some(({ waiting }) => waiting !== undefined) ? next : null,
      decision,
      cursor,
      until,
      origin,
      past,
      isOrdered,
      isComplete,
    });
  }, [
    story,
    view,
    box,
    tokens,
    measure,
    annotations,
    anchor,
    selected,
    matches,
    request,
    hasCones,
    cursor,
    until,
    origin,
    past,
    isOrdered,
    isLecture,
    isComplete,
    isImport,
    guessedCones,
    next,
    decision,
    isByHand,
    mayShrink,
  ]);

  return <StoryStage {...level} {...{ element, box, scene, story, about, setView }} />;
}
