/**
 * The Rust crates that are compiled into resvg.wasm. Its package lists none. These are the crates that the binary names,
 * and those in the Cargo files of resvg-js and resvg.
 */
import type { Part } from "./types.ts";

/** These offer Apache-2.0, most as one of several choices. */
const underApache = `adler arrayvec base64 bitflags bytemuck cfg-if crc32fast data-url deflate fdeflate flate2 four-cc gif
  hashbrown itoa jpeg-decoder js-sys kurbo log miniz_oxide pathfinder_content pathfinder_geometry pathfinder_simd png
  roxmltree ryu serde serde_json simplecss siphasher smallvec svgtypes thiserror tinyvec ttf-parser unicode-bidi
  unicode-bidi-mirroring unicode-ccc unicode-general-category unicode-script unicode-vo wasm-bindgen weezl woff2 xmlparser`;

/** Each has a file in texts/resvg. Crates that share one stand together, and the file is named after the first. */
const withOwnText = [
  ["adler32"],
  ["alloc-no-stdlib", "alloc-stdlib", "brotli", "brotli-decompressor"],
  ["arrayref"],
  ["bitvec", "wyz"],
  ["bytes"],
  ["color_quant"],
  ["float-cmp"],
  ["fontdb"],
  ["funty"],
  ["imagesize"],
  ["radium"],
  ["rctree"],
  ["rgb"],
  ["rustybuzz"],
  ["simd-adler32"],
  ["slotmap"],
  ["strict-num"],
  ["tap"],
  ["tiny-skia", "tiny-skia-path"],
  ["xmlwriter"],
];

const crate = (name: string, file: string): Part => ({ name: `the crate ${name}`, file });

export const resvgParts: readonly Part[] = [
  {
    name: "resvg and usvg (MPL-2.0)",
    file: "MPL-2.0.txt",
    source: "https://github.com/zimond/resvg/tree/3495d870",
  },
  { name: "Rust's standard library", file: "Apache-2.0.txt" },
  ...underApache.split(/\s+/).map((name) => crate(name, "Apache-2.0.txt")),
  ...withOwnText.flatMap((names) => names.map((name) => crate(name, `resvg/${names[0]}.txt`))),
  crate("safer-bytes", "MIT.txt"),
];
