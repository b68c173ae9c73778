/**
 * Makes a sketch from a seed, for a student who fills in its clocks. The same seed and size always give the same text,
 * so a lecturer can hand out a number instead of a diagram.
 */
import { createRandom } from "../../random.ts";

export const exerciseSizes = ["small", "medium", "large"] as const;
export type ExerciseSize = (typeof exerciseSizes)[number];

/** Even the large one fits on a slide with its vector clocks. */
const plans = {
  small: { lanes: ["P", "Q"], messages: 2, locals: 2 },
  medium: { lanes: ["P", "Q", "R"], messages: 4, locals: 3 },
  large: { lanes: ["P", "Q", "R", "S"], messages: 6, locals: 3 },
} as const;

/** How often a message is left under way, so that others can cross it. */
const laterShare = 0.45;

export function exerciseOf(seed: number, size: ExerciseSize = "medium"): string {
  const { lanes, messages, locals } = plans[size];
  const random = createRandom(seed);
  const pick = <Each>(list: readonly Each[]): Each => list[Math.floor(random() * list.length)]!;
  // Each lane sends or receives, because each message goes where the fewest events are.
  const used: string[] = [];
  const count = (lane: string) => used.filter((each) => each === lane).length;
  const quietest = (but?: string): string => {
    const others = lanes.filter((lane) => lane !== but);
    return pick(others.filter((lane) => count(lane) === Math.min(...others.map(count))));
  };
  const lines = Array.from({ length: messages }, (_, index) => {
    // A lane that has just received often sends next. That makes chains, along which the clocks have something to tell.
    const from = index > 0 && random() < 0.4 ? used.at(-1)! : pick(lanes);
    const to = quietest(from);
    used.push(from, to);
    return `${from} -> ${to}: m${index + 1}`;
  });
  const body = withLocals(withDelays(lines, random), locals, () => pick(lanes), random);
  return [`title: Exercise ${seed}`, `lanes: ${lanes.join(", ")}`, "", ...body, ""].join("\n");
}

/** A message that is left under way arrives behind the next one. */
function withDelays(messages: readonly string[], random: () => number): string[] {
  const lines: string[] = [];
  let waiting: string | null = null;
  for (const [index, message] of messages.entries()) {
    const isLater: boolean = waiting === null && index < messages.length - 1 && random() < laterShare;
    lines.push(isLater ? `${message} ...` : message, ...(waiting === null ? [] : [waiting]));
    waiting = isLater ? `... m${index + 1}` : null;
  }
  return lines;
}

function withLocals(
  messages: readonly string[],
  count: number,
  lane: () => string,
  random: () => number,
): string[] {
  const gaps = Array.from({ length: count }, () => Math.floor(random() * (messages.length + 1))).sort(
    (a, b) => a - b,
  );
  return gaps.reduce(
    (lines, gap, index) => lines.toSpliced(gap + index, 0, `${lane()}: ${"abc"[index]}`),
    [...messages],
  );
}
