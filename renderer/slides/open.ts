/** The ways into the player and out of it. A recording with slides needs none of them: see recording.ts. */
import type { Deck } from "../../shared/pictures/slides/types.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import type { WhatIf } from "../../shared/scenario/schema/what-if.ts";
import { labStore } from "../base/store.ts";
import { startRun, useStudio } from "../scenarios/studio.ts";
import { forgetRecording } from "./recording.ts";
import { atStart, useSlides, within } from "./store.ts";

interface Opening {
  /** The slide to begin with, counted from 0. */
  readonly slide?: number | undefined;
  /** True for full screen. Browsers allow that only right after a click or key. */
  readonly present?: boolean | undefined;
}

export interface OpenedDeck extends Opening {
  readonly deck: Deck;
  /** The events that the deck was made from, so that the player can put them into words. */
  readonly eventLog?: EventLog | undefined;
  readonly onClose?: (() => void) | undefined;
}

function show(present: boolean | undefined): void {
  labStore.setState({ slides: "shown", ...(present === true && { lecture: "on" }) });
}

/** Plays a deck that has no session. The place below it keeps its state, and is shown again afterwards. */
export function openDeck({ deck, eventLog, onClose, slide = 0, present }: OpenedDeck): void {
  useSlides.setState({
    ...atStart,
    slide: within(deck, slide),
    own: { deck, eventLog, onClose },
    lesson: null,
    path: null,
  });
  show(present);
}

export interface PlayedLessons extends Opening {
  /** The title of the path. */
  readonly title?: string | undefined;
  /** The id of the lesson to begin with, unless it is the first one. */
  readonly lesson?: string | undefined;
  /** They are tried as soon as the lesson is open. */
  readonly whatIfs?: readonly WhatIf[] | undefined;
}

/** Plays a lesson. With several ids, the clicker goes from each one to the next. */
export async function playLessons(ids: readonly string[], options: PlayedLessons = {}): Promise<void> {
  const { lesson = ids[0], title = null, slide, present, whatIfs = [] } = options;
  if (lesson === undefined) return;
  useSlides.setState({ path: ids.length > 1 ? { title, lessons: ids } : null });
  const played = playLesson(lesson, slide);
  useSlides.setState({ whatIfs });
  show(present);
  await played;
}

/** Plays one lesson, and keeps the path. */
export async function playLesson(lesson: string, slide = 0): Promise<void> {
  forgetRecording();
  useSlides.setState({ ...atStart, slide, lesson, own: null });
  const { lab, run, openPlace } = labStore.getState();
  const last = lab?.studio.run;
  // A link may name another lesson while the one before is still being simulated.
  if (last?.status === "running" && last.world !== "real") await run("scenario.cancel", {});
  const isWanted = () => useSlides.getState().lesson === lesson;
  const isStarted = isWanted() && (await startRun(lesson, undefined, 1));
  if (!isWanted()) return;
  // The person may have left while the site was loading its simulator.
  if (labStore.getState().slides === "off") useStudio.setState({ awaited: null });
  if (isStarted) return;
  useSlides.setState({ lesson: null, path: null });
  openPlace("lessons");
}

/** Leads back to where the deck came from. */
export function closeDeck(): void {
  const { own, recorded, lesson } = useSlides.getState();
  // A lesson that is still being simulated must not open afterwards.
  if (own === null && recorded === null) useStudio.setState({ awaited: null });
  labStore.setState({ slides: "off" });
  if (own === null) labStore.getState().openPlace(lesson === null ? "recordings" : "lessons");
}
