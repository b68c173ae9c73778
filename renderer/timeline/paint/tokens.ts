/** The style values that a canvas needs, read from the custom properties of the theme. */
import {
  allValueTones,
  type NodeTone,
  nodeTones,
  type ValueTone,
} from "../../../shared/pictures/story/tones.ts";

export type TimelineTokens = Readonly<ReturnType<typeof readTokens>>;

/** Reads the values that apply to an element. They must be read again when the theme changes. */
export function readTokens(element: Element) {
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
    accentSoft: of("accent-soft"),
    future: of("future"),
    futureSoft: of("future-soft"),
    faint: of("faint"),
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
    cutSoft: of("cut-soft"),
    nodes: Object.fromEntries(nodeTones.map((tone) => [tone, of(tone)])) as Readonly<
      Record<NodeTone, string>
    >,
    values: Object.fromEntries(allValueTones.map((tone) => [tone, of(tone)])) as Readonly<
      Record<ValueTone, string>
    >,
    softValues: Object.fromEntries(allValueTones.map((tone) => [tone, of(`${tone}-soft`)])) as Readonly<
      Record<ValueTone, string>
    >,
    font: of("font") || "sans-serif",
    mono: of("mono") || "monospace",
    /** Base font size in px. */
    size: px("size", 13),
    /** Line width in px. */
    stroke: px("stroke", 1.5),
  };
}
