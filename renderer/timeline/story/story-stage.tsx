/** The stage of a story: shows its scene, and answers the pointer and the keys. */
import {
  type RefObject,
  useEffect,
  useImperativeHandle,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import { styleOf } from "../../../shared/kinds/stories.ts";
import { summaryOf } from "../../../shared/pictures/story/summary.ts";
import {
  clockNodes,
  clockOfMark,
  eventClockText,
  shownClock,
} from "../../../shared/pictures/story/numbering.ts";
import type { Mark, Story } from "../../../shared/pictures/story/types.ts";
import { versionsAt } from "../../../shared/pictures/story/versions.ts";
import { walkSentence } from "../../../shared/explain/causes/walk.ts";
import { hasBusyClients } from "../../../shared/trace/clients/latest-request.ts";
import { clockWords } from "../../../shared/trace/diagram/names.ts";
import { statusLabel } from "../../../shared/trace/faults/labels.ts";
import { sentenceOf } from "../../../shared/trace/words/sentences.ts";
import { describeTime } from "../../../shared/trace/imported/times.ts";
import { useWaiting, waitingMenu } from "../../actions/waiting.ts";
import { plural } from "../../base/format.ts";
import { useFeature } from "../../base/features.ts";
import { shownKind } from "../../base/kind-views.ts";
import { useByHand } from "../../base/offers.ts";
import { unrecordedHalts } from "../../base/present.ts";
import { isGoingOn, selectedId, useLab } from "../../base/store.ts";
import { useSubject } from "../../base/subject.ts";
import { Aloud } from "../../base/ui/aloud.tsx";
import { MenuAt } from "../../base/ui/menu.tsx";
import type { LevelProps } from "../event-diagram.tsx";
import { handleOf, type Stage } from "./controls.ts";
import { attachGestures } from "./gestures.ts";
import { footHeight, hiddenLaneOf, type Scene, spanOf } from "./scene.ts";
import { Shapes } from "./shapes.tsx";
import { noStory, useShownStory } from "./shown-story.ts";
import { StoryFoot } from "./story-foot.tsx";
import styles from "./story.module.css";

interface Hover {
  readonly event: number;
  readonly x: number;
  readonly y: number;
}

/** A waiting message, and the place of the click in the window. */
interface Clicked {
  readonly id: string;
  readonly x: number;
  readonly y: number;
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

/** What lasts as long as the stage. A lasting callback keeps its whole scope alive, so no story may be in this one. */
function useStage({
  element,
  setView,
  edits,
  ref,
}: Pick<StageProps, "element" | "setView" | "edits" | "ref">) {
  const [hover, setHover] = useState<Hover | null>(null);
  const [clicked, setClicked] = useState<Clicked | null>(null);
  const shownRef = useRef<Scene | null>(null);
  const menuRef = useRef<StageProps["onContextMenu"] | null>(null);
  useEffect(() => () => useShownStory.setState(noStory), []);

  const stage = useMemo(
    (): Stage => ({ scene: () => shownRef.current, setView, focus: () => element.current?.focus() }),
    [element, setView],
  );
  useImperativeHandle(ref, () => handleOf(stage), [stage]);
  useEffect(
    () =>
      attachGestures(element.current!, stage, {
        edits,
        onContextMenu: (target) => menuRef.current?.(target),
        onWaiting: (id, x, y) => setClicked({ id, x, y }),
        onHover: (event, x, y) =>
          setHover((before) => (event === null ? null : before?.event === event ? before : { event, x, y })),
      }),
    [element, stage, edits],
  );
  return { stage, shownRef, menuRef, hover, clicked, setClicked };
}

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
  const { stage, shownRef, menuRef, hover, clicked, setClicked } = useStage({ element, setView, edits, ref });
  useLayoutEffect(() => {
    [shownRef.current, menuRef.current] = [scene, onContextMenu];
  });
  useLayoutEffect(
    () => useShownStory.setState({ story, about, span: scene && spanOf(scene) }),
    [story, about, scene],
  );
  useLaneInSight(element, scene, selected);

  return (
    <div
      className={styles["story"]}
      data-idle={box !== null}
      data-until={until}
      data-clock={story.eventClock}
    >
      <div
        ref={element}
        className={styles["picture"]}
        role="application"
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        tabIndex={0}
        aria-roledescription="space-time diagram"
        aria-label={`Timeline of ${plural(story.nodes.length, "node")}. ${summaryOf(story)} Arrow keys go along a lane and between lanes. Bracket keys go to causes and effects.`}
      >
        <svg
          aria-hidden="true"
          style={{
            height:
              scene === null ? undefined : Math.floor(scene.picture.plot.bottom + footHeight * scene.size.em),
          }}
        >
          {scene !== null && <Shapes layers={scene.picture.layers} />}
          {scene !== null && <Halts scene={scene} />}
        </svg>
      </div>
      {scene !== null && <StoryFoot {...{ scene, stage, element }} />}
      {(story.look.isStepwise ? story.marks : story.columns).length === 0 &&
        !(story.look.bands === "copies" && story.bands.length > 0) &&
        !isByHand && <Empty waitsFor={waitsFor} />}
      {hover !== null && box !== null && (
        <Tip
          hover={hover}
          story={story}
          isLeft={hover.x > box.width / 2}
          isAbove={hover.y > box.height / 2}
        />
      )}
      {clicked !== null && <WaitingMenu {...clicked} onClose={() => setClicked(null)} />}
      <Spoken selected={selected} />
    </div>
  );
}

/** Below the name of each node that is down or paused, as long as the events lack that. */
function Halts({ scene: { picture, size } }: { readonly scene: Scene }) {
  const halts = useLab(unrecordedHalts);
  return picture.rows.map(({ nodes, y }) => {
    const status = nodes.length === 1 ? halts?.get(nodes[0]!) : undefined;
    return (
      status && (
        <text
          key={nodes[0]}
          className={styles["halt"]}
          data-status={status}
          x={picture.plot.left - size.em * 0.8}
          y={y + size.em * 1.5}
          fontSize={size.em * 0.9}
        >
          {statusLabel(status)}
        </text>
      )
    );
  });
}

/** Scrolls to the lane of the selected event, the marked fault or the subject's request, or else to the top. */
function useLaneInSight(element: StageProps["element"], scene: Scene | null, selected: number | null): void {
  const id = useLab(({ marked }) => selected ?? marked.values().next().value);
  const fault = scene?.story.faults.filter((each) => "node" in each).find(({ event }) => event === id);
  const mark = scene?.story.markOf.get(id ?? 0);
  const node = fault?.node ?? (selected !== null || mark?.request === null ? mark?.node : undefined);
  const { request, span } = useSubject();
  // The picture would jump with each request of busy clients.
  const isSteady = useLab(({ eventLog }) => span !== null || !hasBusyClients(eventLog));
  const asked = scene !== null && isSteady ? hiddenLaneOf(scene, request) : undefined;
  const y =
    scene?.picture.rows.find(({ nodes }) => node !== undefined && nodes.includes(node))?.y ?? asked ?? 0;
  const reach = (scene?.size.em ?? 0) * 4;
  useEffect(() => {
    const { scrollTop, clientHeight } = element.current!;
    element.current!.scrollTo(0, Math.min(y - reach, Math.max(scrollTop, y + reach - clientHeight)));
  }, [element, y, reach]);
}

function WaitingMenu({ id, ...rest }: Clicked & { readonly onClose: () => void }) {
  const message = useWaiting().find((each) => each.id === id);
  return message && <MenuAt {...rest} label="Waiting message" entries={waitingMenu(message)} />;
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
  const { look, hasBackground } = useLab(({ eventLog }) => styleOf(eventLog));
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

/** A crowded picture leaves out some of its numbers. The tooltip has them all. */
function numbersAt(story: Story, mark: Mark | undefined): string[] {
  if (mark === undefined) return [];
  if (story.clocks !== "events") return versionsAt(story, mark);
  const { name, clock } = clockOfMark(story, mark);
  if (name === null) return [shownClock(story, [], mark).text];
  return [`${clockWords[name].name} ${eventClockText(clock, clockNodes(story))}`];
}

function Tip({
  hover,
  story,
  isLeft,
  isAbove,
}: {
  readonly hover: Hover;
  readonly story: Story;
  readonly isLeft: boolean;
  readonly isAbove: boolean;
}) {
  const eventLog = useLab((state) => state.eventLog);
  const event = eventLog.event(hover.event);
  if (event === undefined) return null;
  const translate = `${isLeft ? "calc(-100% - 1em)" : "1em"} ${isAbove ? "calc(-100% - 1em)" : "1em"}`;
  return (
    <p role="tooltip" className={styles["tip"]} style={{ left: hover.x, top: hover.y, translate }}>
      {sentenceOf(event, eventLog)} <span>{describeTime(eventLog, event)}</span>
      {numbersAt(story, story.markOf.get(event.id)).map((text, index) => (
        <code key={index}>{text}</code>
      ))}
    </p>
  );
}

function Spoken({ selected }: { readonly selected: number | null }) {
  const eventLog = useLab((state) => state.eventLog);
  const causality = useLab((state) => state.causality);
  const [sentence, setSentence] = useState("");
  // The causal order may take a moment to calculate, so the picture is shown first.
  useEffect(() => {
    const timer = setTimeout(() => {
      const event = eventLog.event(selected ?? 0);
      setSentence(event === undefined ? "" : walkSentence(event, eventLog, causality));
    });
    return () => clearTimeout(timer);
  }, [eventLog, causality, selected]);
  return (
    <div className={styles["spoken"]} aria-live="polite">
      <Aloud>{sentence}</Aloud>
    </div>
  );
}
