/** What the clicker and the buttons do in a deck. */
import { toBase64 } from "../base/bytes.ts";
import { pointWhenDrawn } from "../base/idle.ts";
import { showEvents } from "../base/show-event.ts";
import { labStore } from "../base/store.ts";
import { showBeside, showStep } from "../scenarios/steps.ts";
import { startRun } from "../scenarios/studio.ts";
import { playLesson } from "./open.ts";
import { deckIn, isExplorable, showSlide, type Slides, useSlides } from "./store.ts";
import { backToLesson } from "./what-if/trying.ts";

/** The id of the next or previous lesson of the path. */
export function neighbourLesson({ path, lesson }: Slides, direction: 1 | -1): string | undefined {
  return path?.lessons[path.lessons.indexOf(lesson ?? "") + direction];
}

export function canGo(state: Slides, direction: 1 | -1): boolean {
  if (deckIn(state) === null) return false;
  if (state.whatIfs.length > 0) return true;
  if (direction === 1) return !state.isAtEnd;
  return state.isAtEnd || state.slide > 0 || neighbourLesson(state, -1) !== undefined;
}

export function go(direction: 1 | -1): void {
  // As in other programs, the first press only brings a blank screen back.
  if (labStore.getState().lecture === "blank") return labStore.setState({ lecture: "on" });
  const state = useSlides.getState();
  if (!canGo(state, direction)) return;
  if (state.whatIfs.length > 0) return goInWhatIf(state, direction);
  const slide = state.isAtEnd ? state.slide : state.slide + direction;
  const lesson = neighbourLesson(state, direction);
  if (deckIn(state)!.slides[slide] !== undefined) showSlide(slide);
  else if (lesson !== undefined) void playLesson(lesson, direction === 1 ? 0 : Number.MAX_SAFE_INTEGER);
  else useSlides.setState({ isAtEnd: true, selected: null });
}

/** Both ends of a what-if lead back to the lesson's slide, so that a clicker alone gets there. */
function goInWhatIf({ tried, triedSlide }: Slides, direction: 1 | -1): void {
  if (tried?.deck.slides[triedSlide + direction] === undefined) backToLesson();
  else useSlides.setState({ triedSlide: triedSlide + direction, selected: null });
}

export function canChoose(state: Slides, choice: number): boolean {
  const deck = state.tried === null ? deckIn(state) : null;
  return !state.isAtEnd && deck?.slides[state.slide]?.kind === "question" && choice < deck.choices.length;
}

/** Choosing the same answer again takes the prediction back. */
export function choose(choice: number): void {
  useSlides.setState(({ chosen }) => ({ chosen: chosen === choice ? null : choice }));
}

/** Selecting the same event again removes its cone. */
export function select(event: number | null): void {
  useSlides.setState(({ selected }) => ({ selected: selected === event ? null : event }));
}

/** Selects the next event to the right or left. Beyond the last one, nothing is selected. */
export function selectNeighbour(direction: 1 | -1): void {
  useSlides.setState((state) => {
    const place = state.drawn.indexOf(state.selected ?? 0);
    const first = direction === 1 ? 0 : state.drawn.length - 1;
    return { selected: state.drawn[place === -1 ? first : place + direction] ?? null };
  });
}

/** Follows a link to an event: to its cone, or into the lab if the slide draws no events. */
export function showEvent(event: number): void {
  const state = useSlides.getState();
  if (state.drawn.length > 0 || !isExplorable(state)) select(event);
  else void explore(event);
}

/** Shows the moment of the slide in the lab, with the events that it speaks of. */
export async function explore(wanted?: number): Promise<void> {
  const { recorded, slide, selected } = useSlides.getState();
  const { at, events, step } = recorded!.deck.slides[slide]!;
  const lab = labStore.getState();
  const id = wanted ?? selected ?? events[0];
  labStore.setState({ lecture: "off", enlarged: null, hidden: { ...lab.hidden, inspector: false } });
  lab.openPlace("lab");
  if (step !== undefined && id === undefined) return pointWhenDrawn(() => showStep(step));
  if (step !== undefined) showBeside(step.show);
  lab.setCursor(at);
  lab.mark(events);
  lab.select(id === undefined ? null : { kind: "event", id });
  labStore.setState({ unfolding: at !== null });
  await pointWhenDrawn(() => {
    showEvents(events);
    labStore.setState({ unfolding: at !== null });
  });
}

/** A reopened lesson is run from the text that its recording keeps. */
export async function runOnProcesses(): Promise<void> {
  const { lesson, recorded } = useSlides.getState();
  const { file: name, text, seed } = recorded!.source;
  const content = toBase64(new TextEncoder().encode(text));
  const id = lesson ?? (await labStore.getState().run("scenario.open", { name, content }))?.scenario;
  if (id != null) await startRun(id, "real", seed);
}

export function backToSlides(): void {
  labStore.setState({ slides: "shown" });
}
