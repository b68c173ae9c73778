/** Gives each recording that has slides its deck, wherever it was opened. */
import type { Source } from "../../shared/contract/source.ts";
import { deckOf } from "../../shared/slides/deck.ts";
import type { ChangedRun } from "../../shared/slides/lesson-deck.ts";
import { drawn } from "../base/idle.ts";
import { labStore, type LabStore, sentenceOf } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import { atStart, useSlides, within } from "./store.ts";

type Mode = LabStore["mode"];

const isOpen = (mode: Mode): boolean => labStore.getState().mode === mode;

/** Resolves when all events of the recording are here, or when another one was opened. */
const whenRead = (mode: Mode): Promise<void> =>
  new Promise((resolve) => {
    const check = () => {
      const { loading, history } = labStore.getState();
      if (isOpen(mode) && (loading !== null || history.size === 0)) return;
      stop();
      resolve();
    };
    const stop = labStore.subscribe(check);
    check();
  });

/** Returns false when the source has no slides. */
function makeDeck(source: Source, changes: readonly ChangedRun[]): boolean {
  const { history } = labStore.getState();
  const deck = deckOf(source, history, changes);
  if (deck === null) return false;
  useSlides.setState(({ own, slide }) => ({
    recorded: { deck, history, source },
    ...(own === null && { slide: within(deck, slide) }),
  }));
  return true;
}

async function addChanges(mode: Mode, source: Source): Promise<void> {
  if (useSlides.getState().recorded?.deck.slides.some(({ kind }) => kind === "change") !== true) return;
  await drawn();
  const { playChanges } = await import("../../shared/slides/changes.ts");
  if (isOpen(mode)) makeDeck(source, playChanges(source));
}

async function openSlides(mode: Mode): Promise<void> {
  const { connection } = labStore.getState();
  const isKept = mode.kind === "recorded" && !mode.session.recording;
  const source = isKept
    ? (await connection!.call("session.source", { session: mode.session.id })).source
    : null;
  if (!isOpen(mode)) return;
  // The lab would show the whole run, and with it the answer, while the events are read.
  if (source !== null && labStore.getState().slides === "wanted") labStore.setState({ slides: "shown" });
  if (source !== null) await whenRead(mode);
  if (!isOpen(mode)) return;
  if (source !== null && makeDeck(source, [])) await addChanges(mode, source);
  else showLab();
}

function showLab(): void {
  const { own, recorded } = useSlides.getState();
  if (own === null && recorded === null) labStore.setState({ slides: "off" });
}

function follow({ mode, lab }: LabStore): void {
  const run = lab?.studio.run;
  const lesson = mode.kind === "recorded" && run?.session === mode.session.id ? run.scenario : null;
  useSlides.setState((state) => {
    if (state.own !== null) return { recorded: null };
    const isAwaited = lesson !== null && lesson === state.lesson && state.recorded === null;
    const path = state.path?.lessons.includes(lesson ?? "") === true ? state.path : null;
    return { ...atStart, ...(isAwaited && { slide: state.slide }), recorded: null, lesson, path };
  });
  openSlides(mode).catch((error: unknown) => {
    if (!isOpen(mode)) return;
    showToast({ level: "error", text: `The slides could not be made. ${sentenceOf(error)}` });
    showLab();
  });
}

/** Returns the function that stops this. */
export function watchRecordings(): () => void {
  if (labStore.getState().mode.kind === "recorded") follow(labStore.getState());
  return labStore.subscribe((now, before) => {
    const { own } = useSlides.getState();
    if (own !== null && now.slides !== "shown") {
      useSlides.setState({ ...atStart, own: null });
      own.onClose?.();
    }
    if (now.mode !== before.mode) follow(now);
  });
}
