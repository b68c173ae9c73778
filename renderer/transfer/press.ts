/** Makes handouts in a browser. This module is large, and is loaded when somebody saves slides. */
import { zipSync } from "fflate";
import { handoutOf, type HandoutWish } from "../../shared/handouts/handout.ts";
import type { Press } from "../../shared/handouts/press.ts";
import type { Deck } from "../../shared/slides/types.ts";
import { fileNameOf } from "../../shared/text/escape.ts";
import style from "../base/tokens.css?raw";

const types = { pdf: "application/pdf", svg: "image/svg+xml", png: "image/png" };

async function rasterise(svg: string, scale: number): Promise<Uint8Array> {
  const image = new Image();
  image.src = `data:${types.svg},${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = new OffscreenCanvas(image.width * scale, image.height * scale);
  canvas.getContext("2d")!.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Uint8Array(await (await canvas.convertToBlob()).arrayBuffer());
}

const ruler = new OffscreenCanvas(1, 1).getContext("2d")!;

const press: Press = {
  style,
  rasterise,
  otherScripts: {
    widthOf(text, { size, weight }) {
      ruler.font = `${weight} ${size}px sans-serif`;
      return ruler.measureText(text).width;
    },
  },
};

const bytesOf = (content: string | Uint8Array) =>
  typeof content === "string" ? new TextEncoder().encode(content) : new Uint8Array(content);

/** Browsers ask before a page saves several files, so several pictures become one ZIP file. */
export async function printSlides(
  deck: Deck,
  wish: HandoutWish,
): Promise<{ file: File; notes: readonly string[] }> {
  const { files, notes } = await handoutOf(deck, wish, press);
  const named = files.map(({ name, content }) => [name, bytesOf(content)] as const);
  const [name, bytes, type] =
    named.length === 1
      ? [...named[0]!, types[wish.format]]
      : [
          `${fileNameOf(wish.name, "slides")}.zip`,
          bytesOf(zipSync(Object.fromEntries(named))),
          "application/zip",
        ];
  return { file: new File([bytes], name, { type }), notes };
}
