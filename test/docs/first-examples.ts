/** The manual's first examples. The help begins with some, each package must run all, and pictures show what they leave. */
import assert from "node:assert/strict";
import { asInstalled, commandLines, textOfFile } from "./guides/guide.ts";
import { type Marks, marksOf, shellBlocks } from "./shell-blocks.ts";

interface FirstExample extends Marks {
  readonly line: string;
}

/** The page of each, and how its line begins there. */
const places = {
  lab: ["docs/guides/break-and-measure.md", "lightcone lab"],
  export: ["docs/guides/teach-causality.md", "lightcone export 12-quorum-not-linearizable"],
  hunt: ["docs/hunts.md", "lightcone hunt raft-figure-8"],
  run: ["docs/systems.md", "lightcone run redis-sentinel-loses-writes"],
} as const;

export type ExampleName = keyof typeof places;

export const exampleNames = Object.keys(places) as ExampleName[];

export function firstExample(name: ExampleName): FirstExample {
  const [page, beginning] = places[name];
  const example = shellBlocks(textOfFile(page))
    .flatMap((block) =>
      commandLines(block.text).map((line) => ({ line: asInstalled(line), ...marksOf(block) })),
    )
    .find(({ line }) => line.startsWith(beginning));
  assert.ok(example !== undefined, `${page} has no command that begins with "${beginning}".`);
  return example;
}
