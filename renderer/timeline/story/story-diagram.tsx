/** The story level of the timeline. */
import {
  type RefObject,
  useCallback,
  useEffect,
  useImperativeHandle,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import { styleOf } from "../../../shared/kinds/stories.ts";
import { walkSentence } from "../../../shared/trace/causes/walk.ts";
import { growing, latest, momentOf, type View } from "../../../shared/pictures/story/picture/view.ts";
import { summaryOf } from "../../../shared/pictures/story/summary.ts";
import type { Story } from "../../../shared/pictures/story/types.ts";
import { firstSight } from "../../../shared/trace/highlights.ts";
import { sentenceOf } from "../../../shared/trace/sentences.ts";
import { describeTime } from "../../../shared/trace/times.ts";
import { useFeature } from "../../base/features.ts";
import { shownKind } from "../../base/kind-views.ts";
import { useByHand } from "../../base/pointed.ts";
import { useAnnotations } from "../../base/session/annotations.ts";
import {
  followedTrace,
  isImported,
  useFollowedTrace,
  useGuessedCones,
  useImportVersion,
} from "../../base/session/imported.ts";
import { isGoingOn, labStore, selectedId, useLab } from "../../base/store.ts";
import { Aloud } from "../../base/ui/aloud.tsx";
import { useSize } from "../../base/ui/use-size.ts";
import type { LevelProps } from "../event-diagram.tsx";
import { useTokens } from "../paint/use-tokens.ts";
import { handleOf, type Stage } from "./controls.ts";
import { attachGestures } from "./gestures.ts";
import { importTypeSizeOf, type Scene, sceneOf, spanOf, typeSizeOf } from "./scene.ts";
import { measureIn, Shapes } from "./shapes.tsx";
import { noStory, useShownStory } from "./shown-story.ts";
import styles from "./story.module.css";
import { useStory } from "./use-story.ts";

interface Hover {
  readonly event: number;
  readonly x: number;
  readonly y: number;
}

/** The view of an imported session until somebody moves it. Any other session opens at its end. */
function useOpening(): View {
  const [history, trace, version] = [
    useLab((state) => state.history),
    useFollowedTrace(),
    useImportVersion(),
  ];
  const event = useMemo(
    () => (version === 0 ? undefined : firstSight(trace?.events ?? history.all)),
    [history, trace, version],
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
  const setView = useCallback(
    (view: View) => setMoved({ view, trace: followedTrace(labStore.getState())?.id }),
    [],
  );
  useEffect(
    () =>
      labStore.subscribe((now, before) => {
        const isFree = now.following && now.selection?.kind !== "event" && now.marked.size === 0;
        const wasFree = before.following && before.selection?.kind !== "event" && before.marked.size === 0;
        if (now.session !== before.session) setMoved(null);
        else if ((isFree && !wasFree && !isImported(now)) || (now.following && !before.following))
          setView(latest);
        else if (now.cursor !== before.cursor && now.cursor !== null && now.marked.size === 0)
          setView({ kind: "span", from: now.cursor, to: now.cursor });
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
  const { story, about } = useStory(momentOf(view), matches);
  const annotations = useAnnotations();
  const selected = useLab(({ selection }) => (selection?.kind === "event" ? selection.id : null));
  const anchor = useLab((state) => state.anchor);
  const cursor = useLab(({ cursor: at }) =>
    at !== null && at < (story.columns.at(-1)?.at ?? at) ? at : null,
  );
  const hasCones = useShownStory((shown) => shown.hasCones);
  const isLecture = useLab((state) => state.lecture !== "off");
  // A picture for a lecture room uses all the width too.
  const isComplete = !useLab(isGoingOn) || isLecture;
  const [isImport, guessedCones] = [useLab(isImported), useGuessedCones(selected)];
  const { next, choosing } = useByHand();
  const isByHand = choosing !== null;
  const measure = useMemo(() => measureIn(tokens), [tokens]);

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
      measure,
      annotations,
      selected: ids,
      marked: matches,
      hasCones,
      guessedCones,
      next: isByHand ? next : undefined,
      cursor,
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
    hasCones,
    cursor,
    isLecture,
    isComplete,
    isImport,
    guessedCones,
    next,
    isByHand,
  ]);

  return <StoryStage {...level} {...{ element, box, scene, story, about, setView }} />;
}

interface StageProps extends LevelProps {
  readonly element: RefObject<HTMLDivElement | null>;
  readonly box: { readonly width: number; readonly height: number } | null;
  /** Null until the element has a size. */
  readonly scene: Scene | null;
  readonly story: Story;
  readonly about: string;
  readonly setView: Stage["setView"];
}

/** Shows a scene, and answers the pointer and the keys. */
export function StoryStage({
  element,
  box,
  scene,
  story,
  about,
  setView,
  waitsFor,
  edits,
  onContextMenu,
  ref,
}: StageProps) {
  const [selected, until] = [useLab(selectedId), useLab((state) => state.cursor)];
  const isByHand = useByHand(({ choosing }) => choosing !== null);
  const [hover, setHover] = useState<Hover | null>(null);
  const shown = useRef<Scene | null>(null);
  const menu = useRef(onContextMenu);
  useLayoutEffect(() => {
    [shown.current, menu.current] = [scene, onContextMenu];
  });
  useLayoutEffect(
    () => useShownStory.setState({ story, about, span: scene && spanOf(scene) }),
    [story, about, scene],
  );
  useEffect(() => () => useShownStory.setState(noStory), []);

  const stage = useMemo(
    (): Stage => ({ scene: () => shown.current, setView, focus: () => element.current?.focus() }),
    [element, setView],
  );
  useImperativeHandle(ref, () => handleOf(stage), [stage]);
  useEffect(
    () =>
      attachGestures(element.current!, stage, {
        edits,
        onContextMenu: (target) => menu.current(target),
        onHover: (event, x, y) =>
          setHover((before) => (event === null ? null : before?.event === event ? before : { event, x, y })),
      }),
    [element, stage, edits],
  );

  return (
    <div className={styles["story"]} data-idle={box !== null} data-until={until}>
      <div
        ref={element}
        className={styles["picture"]}
        role="application"
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        tabIndex={0}
        aria-roledescription="space-time diagram"
        aria-label={`Timeline of ${story.nodes.length} nodes. ${summaryOf(story)} Arrow keys go along a lane and between lanes, brackets along causes.`}
      >
        <svg aria-hidden="true">{scene !== null && <Shapes layers={scene.picture.layers} />}</svg>
      </div>
      {(story.look.isStepwise ? story.marks : story.columns).length === 0 && !isByHand && (
        <Empty waitsFor={waitsFor} />
      )}
      {hover !== null && box !== null && (
        <Tip hover={hover} isLeft={hover.x > box.width / 2} isAbove={hover.y > box.height / 2} />
      )}
      <Spoken selected={selected} />
    </div>
  );
}

function Empty({ waitsFor }: { readonly waitsFor: string | null }) {
  const isLive = useLab((state) => isGoingOn(state) && state.cursor === null);
  const isUnfolding = useLab((state) => state.unfolding);
  const own = useLab((state) => shownKind(state).timeline?.invitation(state.lab));
  const hasKeys = useFeature("keys");
  const coming =
    own ??
    (hasKeys
      ? "A write will appear here, with the messages that carry it."
      : "The messages of the nodes will appear here.");
  const { look, hasBackground } = useLab(({ history }) => styleOf(history));
  if (isUnfolding) return null;
  return (
    <p className={styles["empty"]}>
      <b>
        {waitsFor ??
          (isLive
            ? "Each node has a lane. Time runs to the right."
            : `No ${look.isStepwise ? "steps" : "requests"} or faults up to here.`)}
      </b>
      {waitsFor === null &&
        (isLive ? coming : hasBackground && "The level “everything” shows what the nodes did meanwhile.")}
    </p>
  );
}

function Tip({
  hover,
  isLeft,
  isAbove,
}: {
  readonly hover: Hover;
  readonly isLeft: boolean;
  readonly isAbove: boolean;
}) {
  const history = useLab((state) => state.history);
  const event = history.event(hover.event);
  if (event === undefined) return null;
  const translate = `${isLeft ? "calc(-100% - 1em)" : "1em"} ${isAbove ? "calc(-100% - 1em)" : "1em"}`;
  return (
    <p role="tooltip" className={styles["tip"]} style={{ left: hover.x, top: hover.y, translate }}>
      {sentenceOf(event, history)} <span>{describeTime(history, event)}</span>
    </p>
  );
}

function Spoken({ selected }: { readonly selected: number | null }) {
  const history = useLab((state) => state.history);
  const causality = useLab((state) => state.causality);
  const [sentence, setSentence] = useState("");
  // The causal order may take a moment to calculate, so the picture is shown first.
  useEffect(() => {
    const timer = setTimeout(() => {
      const event = history.event(selected ?? 0);
      setSentence(event === undefined ? "" : walkSentence(event, history, causality));
    });
    return () => clearTimeout(timer);
  }, [history, causality, selected]);
  return (
    <div className={styles["spoken"]} aria-live="polite">
      <Aloud>{sentence}</Aloud>
    </div>
  );
}
