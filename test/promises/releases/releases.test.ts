/** Today's code keeps all that any release has offered to programs. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { textOfFile } from "../../docs/guides/guide.ts";
import { git, hasNoHistory, rewrittenFiles } from "../../project/history.ts";
import { breaksBetween } from "./breaks.ts";
import { exceptions } from "./exceptions.ts";
import { releasedSurface, releaseNames, type Surface, surfacesFolder } from "./surface.ts";

const released = new Map(releaseNames().map((name) => [name, releasedSurface(name)]));
const upgrading = textOfFile("docs/upgrading.md");
const [, growing = ""] = /^### Lists that may grow\n([^#]+)/m.exec(textOfFile("docs/stability.md"))!;
const mayGrow = Array.from(growing.slice(growing.indexOf("\n- ")).matchAll(/`(.+?)`/g), ([, name]) => name!);

const advice = `Programs that were written for this release would break. Keep what it had, and add the new beside it:
another flag, an optional field, a new route. If an answer needs a new value, put that into a new field. Do not edit the
release's file. \`npm run -s surface -- --print\` shows today's surface, and test/promises/releases/surface.ts explains it`;

describe("today's surface", () => {
  let today: Surface;
  beforeAll(async () => {
    // In a process of its own, because it loads the whole command.
    const words = [join(import.meta.dirname, "main.ts"), "--print"];
    today = parse(
      (await promisify(execFile)(process.execPath, words, { maxBuffer: 2 ** 24 })).stdout,
    ) as Surface;
  });

  it.each([...released])("keeps all of %s", (name, surface) => {
    const names = [...released.keys()];
    const excused = exceptions
      .filter(({ since }) => names.indexOf(name) < names.indexOf(since))
      .flatMap(({ breaks }) => breaks);
    expect(
      breaksBetween(surface, today, mayGrow).filter((each) => !excused.includes(each)),
      advice,
    ).toEqual([]);
  });
});

it.each(exceptions)(
  "the exception “$note” was released in $since, and has its note",
  ({ note, since, breaks }) => {
    const names = [...released.keys()];
    const before = released.get(names[names.indexOf(since) - 1]!)!;
    expect(breaksBetween(before, released.get(since)!, mayGrow)).toEqual(expect.arrayContaining([...breaks]));
    expect(upgrading).toContain(note);
  },
);

it("the steps before an upgrade stand under released versions", () => {
  const versions = Array.from(upgrading.matchAll(/^## .*?(\d+\.\d+\.\d+)$/gm), ([, version]) => version!);
  expect([...released.keys()].map((name) => name.split("-")[0])).toEqual(expect.arrayContaining(versions));
  expect(versions).toContain("0.8.0");
});

it.skipIf(hasNoHistory())("each release has its surface as it was first committed", () => {
  expect(rewrittenFiles(surfacesFolder), "A release does not change: restore these files").toEqual([]);
  const tagged = git("tag", "--merged", "HEAD", "--list", "v[0-9]*").split("\n").filter(Boolean);
  const unrecorded = tagged.filter((tag) => ![...released.keys()].some((name) => `v${name}` === tag));
  expect(unrecorded, "`npm run surface` records a release").toEqual([]);
});
