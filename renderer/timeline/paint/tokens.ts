/** The style values that a canvas needs, read from the custom properties of the theme. */
import { type NodeTone, nodeTones } from "../../../shared/pictures/story/tones.ts";

export interface TimelineTokens {
  readonly bg: string;
  readonly surface: string;
  readonly surface2: string;
  readonly line: string;
  readonly text: string;
  readonly text2: string;
  readonly text3: string;
  readonly accent: string;
  readonly put: string;
  readonly get: string;
  readonly delete: string;
  readonly internal: string;
  readonly membership: string;
  readonly consensus: string;
  readonly lab: string;
  readonly alive: string;
  readonly suspect: string;
  readonly dead: string;
  readonly left: string;
  readonly warning: string;
  readonly danger: string;
  readonly ok: string;
  readonly cut: string;
  readonly nodes: Readonly<Record<NodeTone, string>>;
  readonly font: string;
  readonly mono: string;
  /** Base font size in px. */
  readonly size: number;
  /** Line width in px. */
  readonly stroke: number;
}

/** Reads the values that apply to an element. They must be read again when the theme changes. */
export function readTokens(element: Element): TimelineTokens {
  const style = getComputedStyle(element);
  const of = (name: string) => style.getPropertyValue(`--lc-${name}`).trim();
  const px = (name: string, fallback: number) => Number.parseFloat(of(name)) || fallback;
  return {
    bg: of("bg"),
    surface: of("surface"),
    surface2: of("surface-2"),
    line: of("line"),
    text: of("text"),
    text2: of("text-2"),
    text3: of("text-3"),
    accent: of("accent"),
    put: of("put"),
    get: of("get"),
    delete: of("delete"),
    internal: of("internal"),
    membership: of("membership"),
    consensus: of("consensus"),
    lab: of("lab"),
    alive: of("alive"),
    suspect: of("suspect"),
    dead: of("dead"),
    left: of("left"),
    warning: of("warning"),
    danger: of("danger"),
    ok: of("ok"),
    cut: of("cut"),
    nodes: Object.fromEntries(nodeTones.map((tone) => [tone, of(tone)])) as TimelineTokens["nodes"],
    font: of("font") || "sans-serif",
    mono: of("mono") || "monospace",
    size: px("size", 13),
    stroke: px("stroke", 1.5),
  };
}
