/** Moves the story level and its selection, for keys, menus and the pointer. */
import type { TimeMs } from "../../../shared/ids.ts";
import { type Direction, markFrom, markNear } from "../../../shared/pictures/story/navigate.ts";
import { latest, moved, type View } from "../../../shared/pictures/story/picture/view.ts";
import type { Mark } from "../../../shared/pictures/story/types.ts";
import { noteGesture } from "../../base/gesture-rest.ts";
import { isImported } from "../../base/session/imported.ts";
import { isGoingOn, labStore, selectedId, selectEvent } from "../../base/store.ts";
import { shownTimeline } from "../shown.ts";
import type { TimelineHandle } from "../types.ts";
import { type Scene, spanOf } from "./scene.ts";

export interface Stage {
  /** Null until the element has a size. */
  scene(): Scene | null;
  setView(view: View): void;
  focus(): void;
}

export function move(stage: Stage, how: Parameters<typeof moved>[3]): void {
  const scene = stage.scene();
  if (scene === null) return;
  const { follow, following, eventLog, lookAt } = labStore.getState();
  const { story, sight, room } = scene;
  noteGesture();
  stage.setView(moved(story, sight, room, how));
  if (following) follow(false);
  // At the edge of the part that the page holds, the next part is read.
  const isAtStart = (how.by ?? 0) < 0 && sight.left <= (story.columns[0]?.x ?? 0);
  if (isAtStart && eventLog.wholeFrom !== null) lookAt(eventLog.wholeFrom - 1, eventLog.wholeFrom - 1);
}

function selectedMark({ story }: Scene): Mark | undefined {
  const { selection } = labStore.getState();
  return selection?.kind === "event" ? story.markOf.get(selection.id) : undefined;
}

/** Without a selection, every step goes to the mark in the middle. */
function go(stage: Stage, next: (scene: Scene, mark: Mark) => Mark | undefined): void {
  const scene = stage.scene();
  if (scene === null) return;
  const { story, room, picture } = scene;
  const mark = selectedMark(scene);
  const nodes = picture.rows.flatMap((row) => row.nodes);
  const goal =
    mark === undefined
      ? markNear(story, nodes, picture.placeAt(picture.plot.left + room.width / 2))
      : next(scene, mark);
  if (goal !== undefined) selectEvent(goal.lead.id);
}

const step = (stage: Stage, direction: Direction): void =>
  go(stage, ({ story }, mark) => markFrom(story, mark, direction));

function changeLane(stage: Stage, isUp: boolean): void {
  go(stage, ({ story, picture }, mark) => {
    const nodes = picture.rows.flatMap((row) => row.nodes);
    const place = nodes.indexOf(mark.node);
    return markNear(story, isUp ? nodes.slice(0, place).toReversed() : nodes.slice(place + 1), mark.x);
  });
}

export function handleOf(stage: Stage): TimelineHandle {
  const showSpan = (from: TimeMs, to: TimeMs) => stage.setView({ kind: "span", from, to });
  const showFrom = (from: TimeMs) =>
    stage.setView({ kind: "overview", from, to: labStore.getState().eventLog.last });
  const showAll = (ids: Iterable<number>, kind: "span" | "overview" = "span") => {
    const { eventLog } = labStore.getState();
    const times = [...ids].flatMap((id) => eventLog.event(id)?.at ?? []).sort((a, b) => a - b);
    if (times.length > 0) stage.setView({ kind, from: times[0]!, to: times.at(-1)! });
  };
  const showSelected = (id: number) => {
    const [scene, { anchor, following }] = [stage.scene(), labStore.getState()];
    const ids = anchor === null ? [id] : [anchor, id];
    const isInSight = (each: number) => {
      const share =
        scene &&
        (scene.picture.px(scene.story.markOf.get(each)?.x ?? Number.NaN) - scene.picture.plot.left) /
          scene.room.width;
      return share !== null && share > 0.02 && share < 0.98;
    };
    if (scene !== null && (!following || isImported(labStore.getState())) && ids.every(isInSight))
      stage.setView(moved(scene.story, scene.sight, scene.room, {}));
    else showAll(ids, "overview");
  };
  return {
    fit: () => showFrom(Number.NEGATIVE_INFINITY),
    showFrom,
    showSpan,
    showPresent: () => stage.setView(latest),
    zoomBy: (factor) => move(stage, { factor }),
    panBy: (share) => move(stage, { by: share * (stage.scene()?.room.width ?? 0) }),
    centreOn: (id) => showAll([id]),
    zoomTo: (id) => showAll([id]),
    showSelected,
    showAll,
    step: (direction) => step(stage, direction),
    revealMoment: (at) => showSpan(at, at),
    shownSpan() {
      const scene = stage.scene();
      return scene && spanOf(scene);
    },
    scene: () => stage.scene(),
    showView: (view) => stage.setView(view),
    laneOrder: () => stage.scene()?.order ?? [],
    focus: () => stage.focus(),
    clockOf: ({ id }) => stage.scene()?.story.markOf.get(id)?.clock ?? null,
    chosenSpan() {
      const { anchor, selection, eventLog } = labStore.getState();
      const ends = [anchor, selection?.kind === "event" ? selection.id : null].flatMap(
        (id) => eventLog.event(id ?? 0)?.at ?? [],
      );
      return ends.length === 2 && ends[0] !== ends[1]
        ? { from: Math.min(...ends), to: Math.max(...ends) }
        : null;
    },
  };
}

/** Changes to the next level, and zooms from the story's time to the events of the selected mark. */
export function openSelected(): void {
  labStore.getState().setDetail("messages");
  requestAnimationFrame(() => {
    const id = selectedId(labStore.getState());
    if (id !== null) shownTimeline.current?.showSelected(id);
  });
}

/** Handles the keys of the picture while it has the focus. Returns whether the key was handled. */
export function onKey(stage: Stage, key: string): boolean {
  const state = labStore.getState();
  const handle = handleOf(stage);
  const deeds: Readonly<Record<string, (() => void) | false>> = {
    ArrowLeft: () => step(stage, "previous"),
    ArrowRight: () => step(stage, "next"),
    ArrowUp: () => changeLane(stage, true),
    ArrowDown: () => changeLane(stage, false),
    Enter: state.selection?.kind === "event" && openSelected,
    Home: () => handle.fit(),
    End: isGoingOn(state) && state.showPresent,
    Escape: state.selection !== null && (() => state.select(null)),
  };
  const deed = deeds[key];
  if (deed) deed();
  return Boolean(deed);
}
