/** This checkout, and its package.json. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Exports } from "../../project/library/entries.ts";

export const root: string = join(import.meta.dirname, "../../..");

export const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
  readonly version: string;
  readonly exports: Exports;
};
