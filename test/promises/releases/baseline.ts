/** The surface and the verdicts of the last release, each in one file of ./baseline that is named after its version. */
import { readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse, stringify } from "yaml";

/** Also the name of the npm script that records it. */
export type BaselineKind = "surface" | "verdicts";

export interface Baseline<Content = unknown> {
  readonly kind: BaselineKind;
  readonly version: string;
  readonly content: Content;
}

const folder = join(import.meta.dirname, "baseline");

const fileOf = (kind: BaselineKind, version: string): string => join(folder, `${kind}-${version}.yaml`);

function versionOf(kind: BaselineKind): string {
  const files = readdirSync(folder).filter((file) => file.startsWith(`${kind}-`));
  if (files.length !== 1)
    throw new Error(`${folder} must have one file of the ${kind}, but has ${files.length}.`);
  return files[0]!.slice(`${kind}-`.length, -".yaml".length);
}

export const textOf = (content: unknown): string => stringify(content, { lineWidth: 0 });

export function readBaseline<Content>(kind: BaselineKind): Baseline<Content> {
  const version = versionOf(kind);
  return { kind, version, content: parse(readFileSync(fileOf(kind, version), "utf8")) as Content };
}

/** Replaces the baseline with that of a new release. For a command: it prints the result, and sets the exit code. */
export async function recordBaseline(
  kind: BaselineKind,
  version: string,
  read: () => Promise<unknown>,
): Promise<void> {
  const [before, file] = [fileOf(kind, versionOf(kind)), fileOf(kind, version)];
  if (before === file) {
    console.error(`${file} exists, and a release does not change: set a new version first.`);
    process.exitCode = 2;
    return;
  }
  writeFileSync(before, textOf(await read()));
  renameSync(before, file);
  console.log(`Wrote ${file}.`);
}
