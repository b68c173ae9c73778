/** Jumps to a slide: by its dot, or by its number and Enter. On the question, the same digits choose an answer. */
import { labStore } from "../base/store.ts";
import { canChoose, choose } from "./moves.ts";
import { deckIn, showSlide, type Slides, useSlides } from "./store.ts";

/** After such a pause, a digit begins a new number. */
const pauseMs = 3_000;
const digitsMax = 3;

const isChoice = (state: Slides, digit: string): boolean =>
  digit !== "0" && canChoose(state, Number(digit) - 1);

export function typeDigit(digit: string): void {
  const state = useSlides.getState();
  const { typed } = state;
  const now = performance.now();
  const goesOn = typed !== null && now - typed.lastKeyAt < pauseMs && typed.digits.length < digitsMax;
  const { digits, chosen } = goesOn ? typed : { digits: "", chosen: state.chosen };
  useSlides.setState({ typed: { digits: digits + digit, chosen, lastKeyAt: now } });
  if (isChoice(state, digit)) choose(Number(digit) - 1);
}

export const forgetNumber = (): void => useSlides.setState({ typed: null });

/** What Enter would do. Null without a number, and while its digits may all be meant as predictions. */
export function describeJump(state: Slides): string | null {
  const slides = deckIn(state)?.slides;
  const digits = state.typed?.digits ?? "";
  if (slides === undefined || digits.split("").every((digit) => isChoice(state, digit))) return null;
  const number = Number(digits);
  return slides[number - 1] === undefined
    ? `There is no slide ${number}. The last one is ${slides.length}.`
    : `Press Enter for slide ${number}`;
}

export function jumpToNumber(): void {
  const state = useSlides.getState();
  const { digits, chosen } = state.typed!;
  const slide = Number(digits) - 1;
  // The digits of a longer number were not predictions.
  useSlides.setState({ typed: null, ...(digits.length > 1 && { chosen }) });
  if (deckIn(state)!.slides[slide] === undefined) return;
  showSlide(slide);
  if (labStore.getState().lecture === "blank") labStore.setState({ lecture: "on" });
}

/** A what-if has dots for its own slides. */
export function jumpToDot(slide: number): void {
  if (useSlides.getState().tried === null) showSlide(slide);
  else useSlides.setState({ triedSlide: slide, selected: null });
}
