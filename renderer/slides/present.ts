/** Presenting a deck or the lab: the full screen, a display that stays awake, and the presenter's window. */
import { create } from "zustand";
import { presenterWindowName } from "../../shared/contract/bridge.ts";
import { handleKey } from "../base/commands.ts";
import { labStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";

/** The parts of the Window Management API that are used here. Only Chromium has it. */
interface Display {
  readonly availLeft: number;
  readonly availTop: number;
  readonly availWidth: number;
  readonly availHeight: number;
  readonly isInternal: boolean;
  readonly isPrimary: boolean;
}
type Managed = Window & {
  readonly screen: { readonly isExtended?: boolean };
  getScreenDetails?(): Promise<{ readonly screens: readonly Display[] }>;
};

export const usePresenting = create<{
  /** The presenter's window. */
  readonly notes: Window | null;
  /** The display for the slides, while the notes have another one. */
  readonly audience: Display | null;
  readonly isFullScreen: boolean;
}>()(() => ({ notes: null, audience: null, isFullScreen: false }));

const stop = () => labStore.setState({ lecture: "off" });

/** On an iPhone, `fullscreenElement` is undefined. */
const fillsScreen = () => Boolean(document.fullscreenElement);

/** A frame or a phone may refuse. The slide then fills the page instead. */
export async function fillScreen(): Promise<void> {
  if (!document.fullscreenEnabled) return;
  const screen = usePresenting.getState().audience;
  const options = { navigationUI: "hide", ...(screen !== null && { screen }) } as const;
  await document.documentElement.requestFullscreen(options).catch(() => undefined);
}

/** Begins to present, or returns from a blank screen or a reload. It never ends a lecture. */
export function presentOnFullScreen(): void {
  const wasPresenting = labStore.getState().lecture !== "off";
  labStore.setState({ lecture: "on" });
  if (wasPresenting && !fillsScreen()) void fillScreen();
}

/** Null with one display, and where the browser or the person does not tell. */
async function twoDisplays(): Promise<{ presenter: Display; audience: Display } | null> {
  const managed = window as Managed;
  if (managed.screen.isExtended !== true) return null;
  const screens = (await managed.getScreenDetails?.().catch(() => undefined))?.screens ?? [];
  const presenter =
    screens.find(({ isInternal }) => isInternal) ?? screens.find(({ isPrimary }) => isPrimary);
  const audience = screens.find((screen) => screen !== presenter);
  return presenter === undefined || audience === undefined ? null : { presenter, audience };
}

const placeOn = ({ availLeft, availTop, availWidth, availHeight }: Display) =>
  `left=${availLeft},top=${availTop},width=${availWidth},height=${availHeight}`;

/** The window is empty. This page draws into it, so it needs the styles and the key handler of this page. */
function furnish(notes: Window): void {
  const { head, body, documentElement } = notes.document;
  const styles = [...document.querySelectorAll('style, link[rel="stylesheet"]')].map((style) =>
    Object.assign(style.cloneNode(true), style instanceof HTMLLinkElement && { href: style.href }),
  );
  head.replaceChildren(...styles);
  body.replaceChildren();
  documentElement.lang = "en";
  notes.document.title = "Notes · Lightcone";
  notes.document.addEventListener("keydown", handleKey);
  notes.addEventListener("pagehide", () => usePresenting.setState({ notes: null }));
}

/**
 * With two known displays, the slides fill one and the notes the other. Otherwise both are windows to drag, because a
 * browser leaves the full screen when a window opens over it.
 */
export async function presentWithNotes(): Promise<void> {
  const opened = usePresenting.getState().notes;
  if (opened !== null) return opened.focus();
  const displays = await twoDisplays();
  usePresenting.setState({ audience: displays?.audience ?? null });
  if (displays !== null) await fillScreen();
  const place = displays === null ? "width=1100,height=700" : placeOn(displays.presenter);
  const notes = window.open("about:blank", presenterWindowName, `popup,${place}`);
  if (notes === null) {
    const text = "The browser blocked the window for your notes. Allow pop-ups for this page, and try again.";
    showToast({ level: "error", text, action: { label: "Try again", run: () => void presentWithNotes() } });
    if (!fillsScreen()) return;
  } else {
    furnish(notes);
    usePresenting.setState({ notes });
  }
  labStore.setState({ lecture: "on" });
}

/** The browser releases the lock whenever the page is hidden, so it is taken again. */
function keepAwake(signal: AbortSignal): void {
  const lock = async () => {
    if (document.visibilityState !== "visible" || !("wakeLock" in navigator)) return;
    // A device that saves its battery may refuse. The lecture goes on without the lock.
    const held = await navigator.wakeLock.request("screen").catch(() => null);
    if (signal.aborted) await held?.release();
    else signal.addEventListener("abort", () => void held?.release());
  };
  document.addEventListener("visibilitychange", () => void lock(), { signal });
  void lock();
}

function leaveScreenIfOver(): void {
  if (labStore.getState().lecture === "off" && fillsScreen()) void document.exitFullscreen();
}

function present(signal: AbortSignal): void {
  const closeNotes = () => usePresenting.getState().notes?.close();
  const follow = () => {
    const isFullScreen = fillsScreen();
    usePresenting.setState({ isFullScreen });
    // The browser keeps the Escape that leaves the full screen to itself.
    if (!isFullScreen && usePresenting.getState().notes === null) stop();
  };
  document.addEventListener("fullscreenchange", follow, { signal });
  addEventListener("pagehide", closeNotes, { signal });
  signal.addEventListener("abort", () => {
    closeNotes();
    usePresenting.setState({ notes: null, audience: null, isFullScreen: false });
    leaveScreenIfOver();
  });
  keepAwake(signal);
  if (fillsScreen()) follow();
  // The lecture may be over before the screen is filled.
  else if (usePresenting.getState().notes === null) void fillScreen().then(leaveScreenIfOver);
}

/** Lecture mode is presenting. It ends with the deck that it shows. Returns the function that stops watching. */
export function watchPresenting(): () => void {
  let ending: AbortController | null = null;
  const follow = () => {
    const isOn = labStore.getState().lecture !== "off";
    if (isOn === (ending !== null)) return;
    const before = ending;
    ending = isOn ? new AbortController() : null;
    if (ending === null) before?.abort();
    else present(ending.signal);
  };
  follow();
  return labStore.subscribe((now, before) => {
    if (before.slides === "shown" && now.slides !== "shown" && before.lecture !== "off") stop();
    follow();
  });
}
