/** Turns SVG into PNG with resvg. It draws no text, only outlines. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { initWasm, Resvg } from "@resvg/resvg-wasm";

/** The build puts the WebAssembly beside this module. */
const wasm = import.meta.filename.endsWith(".ts") ? "@resvg/resvg-wasm/index_bg.wasm" : "./resvg.wasm";
await initWasm(readFileSync(createRequire(import.meta.url).resolve(wasm)));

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
