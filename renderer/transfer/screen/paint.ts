/** Paint: the browser's colours and fonts, in the terms of shapes. */
import { Cache } from "../../../shared/memoise.ts";
import type { Font } from "../../../shared/pictures/drawing/shapes.ts";

interface Paint {
  /** "#rrggbb". */
  readonly colour: string;
  readonly opacity: number;
}

const paints = new Cache<Paint>(500);

/** Reads any colour of CSS, by painting a pixel with it. "none" is transparent. */
export const paintOf = (css: string): Paint =>
  paints.of(css, () => {
    const ctx = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true })!;
    ctx.fillStyle = "transparent";
    ctx.fillStyle = css;
    ctx.fillRect(0, 0, 1, 1);
    const { data } = ctx.getImageData(0, 0, 1, 1);
    const digits = Array.from(data.subarray(0, 3), (byte) => byte.toString(16).padStart(2, "0"));
    return { colour: `#${digits.join("")}`, opacity: data[3]! / 255 };
  });

export const fontOf = ({ fontSize, fontWeight, fontFamily }: CSSStyleDeclaration, scale = 1): Font => ({
  size: Number.parseFloat(fontSize) * scale,
  weight: fontWeight === "bold" ? 700 : Number(fontWeight) || 400,
  isMono: fontFamily.includes("monospace"),
});

export const opacityOf = (share: number): { readonly opacity?: number } =>
  share < 1 ? { opacity: Number(share.toFixed(3)) } : {};
