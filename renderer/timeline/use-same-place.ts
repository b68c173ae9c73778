/**
 * Carries the place from one level of detail to the next. The story and the finer levels have different axes, so the
 * place is a range of time. The selection is in the window's store, and stays by itself.
 */
import { useEffect, useRef } from "react";
import { useShallow } from "zustand/react/shallow";
import { shallow } from "zustand/shallow";
import { latest, moved, type View } from "../../shared/pictures/story/picture/view.ts";
import type { TimeSpan } from "../../shared/trace/search/subject.ts";
import { type LabStore, labStore, useLab } from "../base/store.ts";
import { storyOrderOf } from "./lanes/lane-order.ts";
import { shownTimeline as handle, useLeftStory } from "./shown.ts";
import { drawnTimes, useShownStory } from "./story/shown-story.ts";

/** What somebody has asked to see. */
const askedOf = ({ selection, marked, subject, frame }: LabStore) => [selection, marked, subject, frame];

/** Shows what was asked for together with the level. Returns false if that is nothing with a place. */
function showAsked({ selection, marked, subject }: LabStore): boolean {
  if (selection?.kind === "event") handle.current?.showSelected(selection.id);
  else if (subject?.span) handle.current?.showSpan(subject.span.from, subject.span.to);
  else if (marked.size > 0) handle.current?.showAll(marked);
  else return false;
  return true;
}

/** The way back to the story's view, as long as the finer level shows what it was given. */
interface Return {
  readonly view: View;
  readonly wasFollowing: boolean;
  readonly span: TimeSpan | null;
  readonly asked: readonly unknown[];
}

/** Notes what the finer levels take over from the story, and returns its view and the time that it shows. */
function leaveStory({ session, cursor, eventLog }: LabStore): { view: View; span: TimeSpan | null } {
  const scene = handle.current?.scene?.();
  if (scene == null) return { view: latest, span: null };
  const { story, sight, room } = scene;
  const [from, to] = drawnTimes(useShownStory.getState());
  const span = from === undefined || to === undefined ? handle.current!.shownSpan() : { from, to };
  useLeftStory.setState({
    session,
    ...storyOrderOf(story, cursor ?? eventLog.last),
    around: story.hasLater ? (span?.to ?? null) : null,
  });
  return { view: moved(story, sight, room, {}), span };
}

export function useSamePlace(): void {
  const asked = useLab(useShallow(askedOf));
  /** What the level on the screen knows of. */
  const drawn = useRef(asked);
  const back = useRef<Return | null>(null);
  useEffect(() => void (drawn.current = asked), [asked]);
  useEffect(
    () =>
      labStore.subscribe((now, before) => {
        const isStory = now.detail === "story";
        if (isStory === (before.detail === "story")) return;
        const [known, way] = [drawn.current, back.current];
        const left = isStory ? null : leaveStory(before);
        const span = left === null ? (handle.current?.shownSpan() ?? null) : left.span;
        const hadFocus = document.activeElement?.closest("[data-timeline]") != null;
        back.current = null;
        requestAnimationFrame(() => {
          const state = labStore.getState();
          if (hadFocus) handle.current?.focus();
          if (!shallow(askedOf(state), known) && showAsked(state)) return;
          const { following, lab, cursor, mode, follow } = state;
          const isLive = mode.kind === "live";
          const isFree = state.selection?.kind !== "event" && state.marked.size === 0;
          // A finer level stops following in order to show the story's time. The way back undoes that.
          const isUntouched = way !== null && shallow(way.span, span) && shallow(way.asked, known);
          const resumes = way?.wasFollowing === true && isUntouched && cursor === null && isLive;
          if (resumes) follow(true);
          // The present of the story is its latest requests, and so is that of a finer level under load.
          if (isFree && isLive && (resumes || (following && (isStory || lab?.load.running === true)))) return;
          if (isUntouched) handle.current?.showView?.(way.view);
          else if (span !== null && (isStory || span.from < span.to))
            handle.current?.showSpan(span.from, span.to);
          else showAsked(state);
          if (left === null) return;
          const shown = handle.current?.shownSpan() ?? null;
          back.current = { view: left.view, wasFollowing: before.following, span: shown, asked: known };
        });
      }),
    [],
  );
}
