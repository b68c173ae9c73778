/** Lets the build import a file as `NAME?brotli`: compressed, in base64. That keeps the package small. */
import { readFileSync } from "node:fs";
import { brotliCompressSync, constants } from "node:zlib";
import type { Plugin } from "vite";

const query = "?brotli";
const [prefix, suffix] = ["\0", ".brotli.js"];

export const packedFiles: Plugin = {
  name: "packed-files",
  enforce: "pre",
  // A virtual module, because the test runner would hand a file of a package to Node as it is.
  async resolveId(source, importer) {
    if (!source.endsWith(query)) return null;
    const file = await this.resolve(source.slice(0, -query.length), importer);
    return file && `${prefix}${file.id}${suffix}`;
  },
  load(id) {
    if (!id.endsWith(suffix)) return null;
    // The two higher qualities would add seconds to every build.
    const params = { [constants.BROTLI_PARAM_QUALITY]: 9 };
    const packed = brotliCompressSync(readFileSync(id.slice(prefix.length, -suffix.length)), { params });
    return `export default "${packed.toString("base64")}";`;
  },
};
