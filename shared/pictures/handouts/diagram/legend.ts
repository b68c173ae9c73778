/** The legend of a diagram: the signs that a page uses, each with a few words. */
import { signOf } from "../../story/picture/draw-marks.ts";
import { gossipDash } from "../../story/picture/draw-messages.ts";
import {
  arrowhead,
  cross,
  horizontalLine,
  type Measure,
  moved,
  type Shape,
  zigzag,
} from "../../drawing/shapes.ts";
import type { MarkKind, Story } from "../../story/types.ts";
import { textAt, wrap } from "../../drawing/text.ts";
import { em, fonts } from "./sizes.ts";

interface Entry {
  /** Drawn around the point 0, 0. */
  readonly sign: readonly Shape[];
  readonly text: string;
}

const [reach, lineHeight, thin] = [em * 0.7, em * 1.5, em * 0.11];
const line = (stroke: string, width: number, dash: readonly number[] = []): Shape =>
  horizontalLine(-reach, reach, 0, { stroke, width, dash });

const arrow = (dash?: readonly number[]): Shape[] => [
  line("text-2", thin, dash),
  arrowhead([0, 0], [reach * 1.15, 0], reach * 0.8, { fill: "text-2" }),
];

/** The colour of a leader's band, or of any other when nobody leads. */
function roleToneOf(stories: readonly Story[]): string {
  const tones = stories.flatMap(({ bands }) => bands.flatMap(({ values }) => values.map(({ tone }) => tone)));
  return tones.find((tone) => tone !== "value-old" && tone !== "danger") ?? tones[0] ?? "value-old";
}

const showsValues = ({ look, bands }: Story): boolean =>
  look.bands !== "labels" && look.bands !== "roles" && bands.length > 0;

function bandTextOf(stories: readonly Story[]): string {
  if (stories[0]?.look.bands === "labels") return "the node's label";
  if (stories[0]?.look.bands === "roles") return "the role that the node reports";
  if (stories[0]?.keys !== undefined) return "the node's value of each key";
  const [key, ...others] = new Set(stories.flatMap((story) => story.key ?? []));
  if (key === undefined) return "the node's value";
  return `the node's value of ${others.length === 0 ? key : "the row's key"}`;
}

const swatches = ["value-1", "value-2", "value-3"].map((fill, index): Shape => {
  const left = reach * (index * 0.7 - 1);
  return { kind: "box", box: { left, right: left + reach * 0.6, top: -em * 0.3, bottom: em * 0.3 }, fill };
});

function entriesOf(stories: readonly Story[]): Entry[] {
  const entry = (isUsed: (story: Story) => boolean, text: string, ...sign: Shape[]): Entry[] =>
    stories.some(isUsed) ? [{ text, sign }] : [];
  const mark = (kind: MarkKind) =>
    entry(
      ({ marks }) => marks.some((each) => each.kind === kind),
      // The operations of a driver include such ones as "promote".
      kind === "write" && stories[0]?.look.bands === "roles" ? "write, or other operation" : kind,
      ...signOf({ kind }, [0, 0], em * (kind === "step" ? 0.3 : 0.45), "text-2", thin),
    );
  const tone = stories[0]?.look.bands === "roles" ? roleToneOf(stories) : "value-old";
  const box = { left: -reach, right: reach, top: -em * 0.45, bottom: em * 0.45 };
  const bar = { kind: "box", box, radius: em * 0.2 } as const;
  return [
    ...mark("write"),
    ...mark("read"),
    ...mark("action"),
    ...mark("timer"),
    ...mark("output"),
    ...mark("step"),
    ...entry(
      ({ arrows }) => arrows.some(({ guess, gossip }) => (guess ?? gossip) === undefined),
      "message",
      ...arrow(),
    ),
    ...entry(
      ({ arrows }) => arrows.some(({ gossip }) => gossip !== undefined),
      "gossip",
      line("text-2", thin * 1.25, gossipDash(em)),
      arrowhead([0, 0], [reach * 1.15, 0], reach * 0.8, { fill: "surface", stroke: "text-2", width: thin }),
    ),
    ...entry(
      ({ arrows }) => arrows.some(({ guess }) => guess !== undefined),
      "guessed message",
      ...arrow([em * 0.25, em * 0.3]),
    ),
    ...entry(
      ({ stubs }) => stubs.some(({ fate }) => fate === "under way"),
      "message still in flight",
      ...arrow([em * 0.3, em * 0.3]),
    ),
    ...entry(({ bars }) => bars.length > 0, "at the top: a request, until its response", {
      ...bar,
      fill: "value-old-soft",
      stroke: "value-old",
      width: thin * 0.5,
    }),
    ...entry(({ spans }) => spans.some(({ isCall }) => isCall !== true), "span", {
      ...bar,
      fill: "value-old-soft",
    }),
    ...entry(({ spans }) => spans.some(({ isCall }) => isCall === true), "call that waits for its response", {
      ...bar,
      stroke: "text-2",
      width: thin * 0.8,
    }),
    ...entry(({ bands }) => bands.length > 0, `on a lane: ${bandTextOf(stories)}`, {
      ...bar,
      box: { ...box, top: -em * 0.3, bottom: em * 0.3 },
      fill: tone === "value-old" ? "surface-2" : `${tone}-soft`,
      stroke: tone,
      width: thin * 0.4,
    }),
    ...entry(showsValues, "colours tell values apart", ...swatches),
    ...entry(({ roles }) => roles.some(({ isLeader }) => isLeader), "leader", line("consensus", em * 0.18)),
    ...entry(({ faults }) => faults.some(({ kind }) => kind === "partition"), "partition", {
      kind: "path",
      points: zigzag(-reach, reach, 0, em * 0.45),
      stroke: "cut",
      width: thin * 1.35,
    }),
    ...entry(
      ({ stubs }) => stubs.some(({ fate }) => fate === "cut" || fate === "lost"),
      "lost message",
      ...cross([0, 0], em * 0.3, { stroke: "cut", width: thin * 1.4 }),
    ),
  ];
}

/** `stories`: those of the page's strips. The legend begins at the point 0, 0, and breaks into lines. */
export function drawLegend(
  stories: readonly Story[],
  width: number,
  measure: Measure,
): { readonly shapes: readonly Shape[]; readonly height: number } {
  let [x, lines] = [Infinity, 0];
  const shapes = entriesOf(stories).flatMap(({ sign, text }): Shape[] => {
    const length = reach * 2 + em * 0.4 + measure(text, fonts.quiet);
    if (x + length > width) [x, lines] = [0, lines + 1];
    const [left, y] = [x, (lines - 0.5) * lineHeight];
    x += length + em * 1.4;
    const parts = wrap(text, fonts.quiet, width - reach * 2 - em * 0.4, measure);
    lines += parts.length - 1;
    return [
      ...sign.map((shape) => moved(shape, [left + reach, y])),
      ...parts.map((part, index): Shape =>
        textAt([left + reach * 2 + em * 0.4, y + index * lineHeight], {
          text: part,
          font: fonts.quiet,
          fill: "text-2",
        }),
      ),
    ];
  });
  return { shapes, height: lines * lineHeight };
}
