/**
 * The columns and colours of a list of steps. Widths are in em, and only estimated from the lengths of the texts: every
 * cell wraps, so a wrong estimate costs a line and never a word.
 */
import type { CSSProperties } from "react";
import type { Step, StepList } from "../../shared/explain/steps/types.ts";
import { nodeTone, type ValueTone } from "../../shared/pictures/story/tones.ts";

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
  readonly stateTone: (state: string) => ValueTone;
  readonly style: CSSProperties;
}

const letter = 0.58;
const textMin = 22;
const lanePitch = { usual: 4, least: 1.15 };
/** The largest share of the width that the lanes take. */
const graphShare = 0.38;

export const atText = ({ at }: Step, unit: StepList["unit"]): string =>
  unit === "ms" ? (at / 1_000).toFixed(3) : String(at);

const widthOf = (texts: readonly (string | null | undefined)[], most: number): number =>
  Math.min(most, texts.reduce((longest, text) => Math.max(longest, text?.length ?? 0), 0) * letter);

/** `shown`: the steps that are not folded now. */
export function layoutOf(
  list: StepList,
  shown: readonly Step[],
  nodes: readonly string[],
  width: number,
): Layout {
  const { unit } = list;
  const used = new Set(shown.flatMap(({ lane, arrow }) => [lane, arrow?.from, arrow?.to]));
  const lanes = list.lanes.filter((lane) => used.has(lane));
  const at = Math.max(
    2.6,
    widthOf(
      list.steps.map((step) => atText(step, unit)),
      Infinity,
    ) + 0.7,
  );
  const name = widthOf(lanes, 9) + 1.2;
  const share = width < textMin * 2 && lanes.length <= 3 ? graphShare * 0.6 : graphShare;
  const pitch = Math.min(Math.max(lanePitch.usual, name), (width * share) / lanes.length);
  const graph = pitch < lanePitch.least ? 0 : pitch * lanes.length;

  const hasAnswers = shown.some((step) => step.answer !== undefined || step.verdict === "last right");
  const answer = hasAnswers
    ? Math.max(
        11,
        widthOf(
          shown.map((step) => step.answer),
          16,
        ),
      )
    : 0;
  const stateful = lanes.filter((lane) =>
    shown.some((step) => step.lane === lane && step.state !== undefined),
  );
  const state =
    stateful.length === 0
      ? 0
      : Math.max(
          7,
          widthOf(
            shown.map((step) => step.state),
            22,
          ) *
            0.85 +
            2,
        );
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
  const isBadge = lanes.every(({ length }) => length <= 2) && pitch >= 2;
  return {
    unit,
    nodes,
    lanes: graph === 0 ? [] : lanes,
    laneNames: isBadge ? "badge" : pitch >= name - 1 ? "level" : "upright",
    isNarrow,
    hasAnswers,
    stateColumns,
    stateTone: stateTones(list.steps),
    style: {
      "--at-width": `${at}em`,
      "--graph-width": `${graph}em`,
      "--columns": `${name}em ${shares.map((part) => `minmax(0, ${part}fr)`).join(" ")}`,
    } as CSSProperties,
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
