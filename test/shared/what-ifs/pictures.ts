/** Writes the slides of a what-if as PNG, with the product's own writer and without a build. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { type LoadHookSync, registerHooks, type ResolveHookSync } from "node:module";
import { join } from "node:path";
import { brotliCompressSync, constants } from "node:zlib";
import type { Press } from "../../../shared/pictures/handouts/press.ts";
import type { Tried } from "./offers.ts";

/** The imports of files that the build would turn into text. */
const assetQuery = /\?(inline|brotli)$/;

const resolve: ResolveHookSync = (specifier, context, next) => {
  const query = assetQuery.exec(specifier)?.[0];
  if (query === undefined) return next(specifier, context);
  return { url: next(specifier.replace(query, ""), context).url + query };
};

const load: LoadHookSync = (url, context, next) => {
  if (!assetQuery.test(url)) return next(url, context);
  const bytes = readFileSync(new URL(url));
  const text = url.endsWith("?inline")
    ? `data:font/woff;base64,${bytes.toString("base64")}`
    : brotliCompressSync(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: 0 } }).toString("base64");
  return { format: "module", source: `export default "${text}";`, shortCircuit: true };
};

/** The writer returns the paths of its files. */
export async function pictureWriter(folder: string): Promise<(tried: Tried) => Promise<string[]>> {
  registerHooks({ resolve, load });
  const { handoutOf } = await import("../../../shared/pictures/handouts/handout.ts");
  const { rasterise } = await import("../../../main/transfer/rasterise.ts");
  const press: Press = {
    style: readFileSync(new URL("../../../renderer/base/tokens.css", import.meta.url), "utf8"),
    otherScripts: { fontWith: () => null },
    rasterise: (svg) => Promise.resolve(rasterise(svg, 1)),
  };
  mkdirSync(folder, { recursive: true });
  return async ({ deck, link }) => {
    const name = link.replaceAll(/#lesson=|slide=|whatif=|,end/g, "").replaceAll(/[&:,]/g, "-");
    const { files } = await handoutOf(deck, { format: "png", name, isWide: true }, press);
    for (const file of files) writeFileSync(join(folder, file.name), file.content);
    return files.map((file) => join(folder, file.name));
  };
}
