/** Lays out the bars of a proof. The words of an operation stand in its bar, or beside it where many follow each other. */
import { type Block, blockOf, flowed } from "../drawing/blocks.ts";
import type { Operation } from "../../checks/types.ts";
import { escapeLine } from "../../text/escape.ts";
import type { Measure } from "../drawing/shapes.ts";
import { type Span, spansOf } from "./axis.ts";
import { badgeOf, fonts } from "./page.ts";
import type { Phrase } from "./words.ts";

export interface Bar {
  readonly operation: Operation;
  readonly phrases: readonly Phrase[];
  /** A colour of values, or "danger" for a suspect. Null for one that is only context. */
  readonly tone: string | null;
  readonly badge?: string | undefined;
  readonly isBlamed: boolean;
  /** True when an arrow leads to the bar, which needs room. */
  readonly hasArrow: boolean;
}

export interface LaidBar {
  readonly bar: Bar;
  readonly span: Span;
  /** The badge and the words, each with its left edge. */
  readonly parts: readonly (readonly [left: number, block: Block])[];
  /** The bar with the words beside it. */
  readonly extent: Span;
  readonly height: number;
  readonly isInside: boolean;
}

const padding = 12;
const heightMin = 52;
const arrowRoom = 84;
/** A shorter phrase is never broken, and a longer one always may be. */
const phraseWidths = { min: 170, max: 420 };

/** How much room the bars get. */
interface Allowance {
  /** For a line of words. With 0, each phrase has its own line. */
  readonly lineWidth: number;
  readonly mayBreak?: boolean;
  /** For each bar but the blamed one. Words that do not fit stand beside it. */
  readonly barWidth?: number;
  readonly squeeze?: number;
}

/** The first that fits is taken. */
const allowances: readonly Allowance[] = [
  ...[760, 560, 440, 360, 280, 220, 0].map((lineWidth) => ({ lineWidth })),
  ...[1, 0.6].map((squeeze) => ({ lineWidth: 0, mayBreak: true, squeeze })),
  ...[200, 150, 110, 80, 50].map((barWidth) => ({ lineWidth: 0, barWidth })),
  ...[0.8, 0.6, 0.45, 0.3].map((squeeze) => ({ lineWidth: 0, barWidth: 50 * squeeze, squeeze })),
];
const stretchMax = 1.8;

class Label {
  readonly badge: Block | null;
  readonly #bar: Bar;
  readonly #measure: Measure;
  /** The width that the words need if no phrase is broken, and if each may take two lines. */
  readonly #least: { readonly whole: number; readonly broken: number };

  constructor(bar: Bar, measure: Measure) {
    this.#bar = bar;
    this.#measure = measure;
    const { badge, tone, phrases } = bar;
    const colours =
      tone === "danger" ? (["on-danger", tone] as const) : ([tone ?? "text-2", "surface"] as const);
    this.badge = badge === undefined ? null : badgeOf(badge, colours, measure);
    const widths = phrases.map((phrase) => widthsOf(phrase, measure));
    const widest = (which: 0 | 1) =>
      Math.min(phraseWidths.max, Math.max(...widths.map((pair) => pair[which])));
    this.#least = { whole: widest(0), broken: widest(1) };
  }

  narrowest(mayBreak = false): number {
    return mayBreak ? this.#least.broken : this.#least.whole;
  }

  /** What the bar needs besides its words. */
  get frame(): number {
    return 2 * padding + (this.badge === null ? 0 : this.badge.width + 8);
  }

  words(widthMax: number, isInside: boolean): Block {
    const { tone, phrases } = this.#bar;
    const isOnRed = isInside && tone === "danger";
    const blocks = phrases.map((phrase) => {
      const fill = isOnRed ? "on-danger" : phrase.isQuiet ? "text-3" : (tone ?? "text");
      return blockOf(phrase.text, { font: fontOf(phrase), fill }, widthMax, this.#measure);
    });
    return flowed(blocks, widthMax, [10, 0]);
  }

  widthAt({ lineWidth, mayBreak }: Allowance): number {
    const narrowest = this.narrowest(mayBreak);
    return this.frame + Math.max(narrowest, this.words(Math.max(lineWidth, narrowest), true).width) + 1;
  }
}

const fontOf = ({ isQuiet }: Phrase) => (isQuiet ? fonts.plain : fonts.strong);

/** On one line, and on two that are as even as they can be. */
function widthsOf(phrase: Phrase, measure: Measure): readonly [whole: number, broken: number] {
  const words = escapeLine(phrase.text).split(" ");
  const widthOf = (some: readonly string[]) => measure(some.join(" "), fontOf(phrase));
  const whole = widthOf(words);
  const halves = words.map((_, at) => Math.max(widthOf(words.slice(0, at)), widthOf(words.slice(at))));
  return [whole, whole < phraseWidths.min ? whole : Math.min(...halves)];
}

/** Between `left` and `right`, in the order of `bars`. */
export function layBars(bars: readonly Bar[], [left, right]: Span, measure: Measure): LaidBar[] {
  const labels = bars.map((bar) => new Label(bar, measure));
  const attempt = (allowance: Allowance) => {
    const { barWidth = Infinity, squeeze = 1 } = allowance;
    const wishes = bars.map(({ operation, isBlamed, hasArrow }, at) => ({
      operation,
      width: Math.min(labels[at]!.widthAt(allowance), isBlamed ? Infinity : barWidth),
      lead: hasArrow ? arrowRoom : 0,
    }));
    return spansOf(wishes, squeeze);
  };
  const allowance = allowances.find((each) => attempt(each).width <= right - left) ?? allowances.at(-1)!;
  const { spans, width } = attempt(allowance);
  const scale = Math.min(stretchMax, (right - left) / width);
  return bars.map((bar, at) => {
    const [from, to] = spans[at]!;
    const end = bar.operation.returned === Infinity ? right : left + to * scale;
    return laid(bar, labels[at]!, [left + from * scale, end], [left, right], allowance);
  });
}

function laid(bar: Bar, label: Label, span: Span, room: Span, { mayBreak }: Allowance): LaidBar {
  const [[left, right], { badge }] = [span, label];
  const [before, after] = [left - room[0] - padding, room[1] - right - padding];
  const inner = right - left - label.frame;
  const isInside = inner >= Math.min(label.narrowest(mayBreak), Math.max(before, after));
  // A badge stays in a bar that is too short for the words, if it can.
  const isBadgeIn = badge !== null && !isInside && badge.width + 4 <= right - left;
  const lead = badge === null || isBadgeIn ? 0 : badge.width + 8;
  const fitsAfter = after >= Math.min(before, lead + label.words(Infinity, false).width);
  const words = label.words(isInside ? inner : (fitsAfter ? after : before) - lead, isInside);
  const width = lead + words.width;
  const start = isInside ? (left + right - width) / 2 : fitsAfter ? right + padding : left - padding - width;
  const badges =
    badge === null ? [] : [[isBadgeIn ? (left + right - badge.width) / 2 : start, badge] as const];
  return {
    bar,
    span,
    parts: [...badges, [start + lead, words]],
    extent: [Math.min(left, start), Math.max(right, start + width)],
    height: Math.max(heightMin, words.height + 14),
    isInside,
  };
}
