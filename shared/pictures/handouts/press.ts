/** What the making of handouts needs from its host: the command line or a browser. */
import type { Font as FontFile } from "fontkit/core";
import type { Font } from "../drawing/shapes.ts";

export interface Style {
  /** A style sheet with the window's tokens, as it is written or as it is built. */
  readonly style: string;
}

export interface Press extends Style {
  /** Makes a PNG with `scale` pixels for each of the SVG. */
  rasterise(svg: string, scale: number): Promise<Uint8Array>;
  /** How letters are drawn that our own fonts lack, such as Chinese or Arabic ones. */
  readonly otherScripts: /** The host finds a font file, or null. */
    | { fontWith(codePoint: number): FontFile | null }
    /** The host cannot read the fonts of the system, but `rasterise` draws text with them. */
    | { widthOf(text: string, font: Font): number };
}

/** The colour of a token in the light theme, which comes first in the style sheet. "#rrggbb" stands for itself. */
export function colourOf(token: string, { style }: Style): string {
  if (token.startsWith("#")) return token;
  const [, colour] = new RegExp(`--lc-${token}:\\s*([^;}]+)`).exec(style) ?? [];
  if (colour === undefined) throw new Error(`The window's style has no colour "${token}".`);
  return colour;
}
