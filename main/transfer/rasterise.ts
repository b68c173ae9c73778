/** Turns SVG into PNG with resvg, whose WebAssembly is part of this module. It draws no text, only outlines. */
import { brotliDecompressSync } from "node:zlib";
import { initWasm, Resvg } from "@resvg/resvg-wasm";
import wasm from "@resvg/resvg-wasm/index_bg.wasm?brotli";

await initWasm(brotliDecompressSync(Buffer.from(wasm, "base64")));

export function rasterise(svg: string, scale: number): Uint8Array {
  const drawing = new Resvg(svg, { fitTo: { mode: "zoom", value: scale } });
  const image = drawing.render();
  try {
    return image.asPng();
  } finally {
    image.free();
    drawing.free();
  }
}
