/** The exercise and a student's answers. It is apart from the text of the sketch, which it never changes. */
import { create } from "zustand";
import { withClocks } from "../../../shared/pictures/sketch/edit.ts";
import { exerciseOf, type ExerciseSize } from "../../../shared/pictures/sketch/exercise.ts";
import { withNamedEnds } from "../../../shared/pictures/sketch/rename.ts";
import { useSketch } from "../store.ts";

export const askedClocks = ["lamport", "vector"] as const;

/** These decide what is asked. */
interface Task {
  readonly seed: number;
  readonly size: ExerciseSize;
  readonly clocks: (typeof askedClocks)[number];
}

/** By the index of an item. */
type Answers = Readonly<Record<number, string>>;

export interface ExerciseStore extends Task {
  readonly isOpen: boolean;
  /** Whether sends and receives have names. */
  readonly hasNames: boolean;
  /** By `keyOf` a task, so that a look at another task loses no answer. */
  readonly answers: Readonly<Record<string, Answers>>;
  /** The answers as they were at the last check; null before it. */
  readonly checked: Answers | null;
  readonly isSolved: boolean;
}

const keyOf = ({ seed, size, clocks }: Task) => `${seed} ${size} ${clocks}`;

/** Four digits are easy to call out in a lecture hall. */
export const randomSeed = (): number => 1000 + Math.floor(Math.random() * 9000);

export const useExercise = create<ExerciseStore>()(() => ({
  isOpen: false,
  hasNames: false,
  seed: randomSeed(),
  size: "medium",
  clocks: "vector",
  answers: {},
  checked: null,
  isSolved: false,
}));

export const startExercise = (): void => useExercise.setState({ isOpen: true });
export const leaveExercise = (): void => useExercise.setState({ isOpen: false });

useSketch.subscribe(({ opened }, before) => {
  if (opened !== before.opened) leaveExercise();
});

export function setTask(task: Partial<Task>): void {
  useExercise.setState({ ...task, checked: null, isSolved: false });
}

const none: Answers = {};
export const answersOf = (state: ExerciseStore): Answers => state.answers[keyOf(state)] ?? none;

export function answer(index: number, written: string): void {
  useExercise.setState((state) => ({
    answers: { ...state.answers, [keyOf(state)]: { ...answersOf(state), [index]: written } },
  }));
}

export const check = (): void =>
  useExercise.setState((state) => ({ checked: answersOf(state), isSolved: false }));

export function diagramText(seed: number, size: ExerciseSize, hasNames: boolean): string {
  const text = exerciseOf(seed, size);
  const edit = hasNames ? withNamedEnds(text) : { text };
  return "text" in edit ? edit.text : text;
}

/** The exercise as a sketch with its question, for an exam and its solution. */
export function examText(state: ExerciseStore): string {
  const clock = state.clocks === "lamport" ? "Lamport clock" : "vector clock";
  return `${exerciseText({ ...state, isSolved: true })}
ask: Write the ${clock} of each event.
answer: Clocks start at zero, and each event counts.`;
}

/** The exercise as a sketch. It has clocks only while the solution is shown. */
export const exerciseText = ({ seed, size, clocks, isSolved, hasNames }: ExerciseStore): string =>
  withClocks(diagramText(seed, size, hasNames), isSolved ? clocks : "none");
