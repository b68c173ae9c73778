/**
 * The columns and colours of a list of steps. Widths are in em, and only estimated from the lengths of the texts: every
 * cell wraps, so a wrong estimate costs a line and never a word.
 */
import type { CSSProperties } from "react";
import type { Step, StepList } from "../../shared/explain/steps/types.ts";
import { nodeTone, type ValueTone } from "../../shared/pictures/story/tones.ts";
import { describePosition } from "../../shared/explain/steps/words.ts";
import { naturalOrder } from "../../shared/trace/event-log.ts";

export interface Layout {
  readonly unit: StepList["unit"];
  /** Those that are drawn. Empty when there is no room for them. */
  readonly lanes: readonly string[];
  /** All nodes, in the order that gives them their colours. */
  readonly nodes: readonly string[];
  readonly laneNames: "badge" | "level" | "upright";
  /** The answer and the state stand below the text of their step, and not in columns. */
  readonly isNarrow: boolean;
  readonly hasAnswers: boolean;
  /** The lane of each column of states. Null is one column for all lanes. */
  readonly stateColumns: readonly (string | null)[];
  readonly position: (step: Step) => string;
  readonly stateTone: (state: string) => ValueTone;
  readonly style: CSSProperties;
}

const letter = 0.58;
const textMin = 22;
const lanePitch = { usual: 3.6, close: 2, least: 1.15 };
/** The shares of the width that the lanes take as a rule, and at most. */
const graphShare = { usual: 0.22, most: 0.38 };

const widthOf = (texts: readonly (string | null | undefined)[], most: number): number =>
  Math.min(most, texts.reduce((longest, text) => Math.max(longest, text?.length ?? 0), 0) * letter);

/** `shown`: the steps that are not folded now. */
export function layoutOf(
  list: StepList,
  shown: readonly Step[],
  timelineLanes: readonly string[] | undefined,
  width: number,
): Layout {
  const { unit } = list;
  const used = new Set(shown.flatMap(({ lane, arrow }) => [lane, arrow?.from, arrow?.to]));
  const lanes = list.lanes.filter((lane) => used.has(lane));
  const position = (step: Step) => describePosition(list, step);
  const at = Math.max(2.6, widthOf(list.steps.map(position), Infinity) + 0.7);
  const name = widthOf(lanes, 9) + 1.2;
  const { graph, laneNames } = fitLanes(lanes, width);

  const hasAnswers = shown.some((step) => step.answer !== undefined || step.verdict === "last right");
  const answers = shown.map((step) => step.answer);
  const answer = hasAnswers ? Math.max(11, widthOf(answers, width / 5)) : 0;
  const stateful = lanes.filter((lane) =>
    shown.some((step) => step.lane === lane && step.state !== undefined),
  );
  const stateTexts = shown.map((step) => step.state);
  const state = stateful.length === 0 ? 0 : Math.max(7, widthOf(stateTexts, 22) * 0.8 + 2);
  const free = width - at - graph - name - textMin - answer;
  // A state may take two lines before the lanes have to share a column.
  const stateColumns = state * stateful.length * 0.7 <= Math.max(0, free) ? stateful : [null];
  const states = stateColumns.map(() => Math.min(state, free / stateColumns.length));
  const rest = width - at - graph - name;
  const shares = [
    rest - answer - states.length * (states[0] ?? 0),
    ...(hasAnswers ? [answer] : []),
    ...states,
  ];
  const isNarrow = free < state / 2;
  return {
    unit,
    position,
    nodes: [...new Set([...(timelineLanes ?? []), ...list.lanes.toSorted(naturalOrder)])],
    lanes: graph === 0 ? [] : lanes,
    laneNames,
    isNarrow,
    hasAnswers,
    stateColumns,
    // The timeline has colours of its own for states, and the list beside it must not contradict them.
    stateTone: timelineLanes === undefined ? stateTones(list.steps) : () => "value-old",
    style: {
      "--at-width": `${at}em`,
      "--graph-width": `${graph}em`,
      "--columns": `${name}em ${shares.map((part) => `minmax(0, ${part}fr)`).join(" ")}`,
    } as CSSProperties,
  };
}

/** Lanes whose names have no room side by side move close together. `graph` is 0 when even that is too wide. */
function fitLanes(
  lanes: readonly string[],
  width: number,
): Pick<Layout, "laneNames"> & { readonly graph: number } {
  const name = widthOf(lanes, 9) + 0.3;
  const room = Math.max(lanePitch.least, (width * graphShare.usual) / lanes.length);
  const isLevel = name <= room;
  const pitch = Math.min(room, isLevel ? Math.max(lanePitch.usual, name) : lanePitch.close);
  const graph = pitch * lanes.length;
  const isBadge = lanes.every(({ length }) => length <= 2) && pitch >= lanePitch.close;
  return {
    graph: graph > width * graphShare.most ? 0 : graph,
    laneNames: isBadge ? "badge" : isLevel ? "level" : "upright",
  };
}

const roleTones = ["value-3", "value-1", "value-2", "value-4"] as const;
const firstWord = (state: string): string => state.split(/[\s,:]/, 1)[0]!;

/** Where states begin with one of a few words, as roles do, each word has a colour. The most frequent one is grey. */
function stateTones(steps: readonly Step[]): Layout["stateTone"] {
  const groups = [
    ...Map.groupBy(
      steps.flatMap(({ state }) => state ?? []),
      firstWord,
    ),
  ];
  const [usual] = groups.toSorted(([, a], [, b]) => b.length - a.length);
  const words = groups.filter((group) => group !== usual).map(([word]) => word);
  if (words.length > roleTones.length) return () => "value-old";
  return (state) => roleTones[words.indexOf(firstWord(state))] ?? "value-old";
}

/** `x` counts lanes from 0. */
export const percentAt = ({ lanes }: Layout, x: number): string => `${((x + 0.5) / lanes.length) * 100}%`;

export function laneStyle({ nodes }: Layout, lane: string | null): CSSProperties {
  if (lane === null) return {};
  const tone = nodeTone(lane, nodes);
  return { "--lane": `var(--lc-${tone})`, "--lane-soft": `var(--lc-${tone}-soft)` } as CSSProperties;
}
