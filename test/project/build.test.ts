/** The suites run on what the build left behind, so it must be whole and no older than its sources. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";

const root = join(import.meta.dirname, "..", "..");
/** The build's own word for it: files checked out again are newer than a build that is still right. */
const stampOf = () =>
  JSON.parse(readFileSync(join(root, "dist", "build.json"), "utf8")) as {
    readonly changedAt: number;
    readonly parts: Record<string, { readonly inputs: string[] }>;
  };
const newestUnder = (folder: string) =>
  Math.max(
    ...readdirSync(join(root, folder), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => statSync(join(entry.parentPath, entry.name)).mtimeMs),
  );

describe("the build", () => {
  it.each([
    ["dist/renderer/index.html", "renderer"],
    ["dist/renderer/desktop.html", "renderer"],
    ["dist/preload/preload.cjs", "shared/contract"],
    ["dist/main/cli.js", "main"],
    ["dist/main/worker.js", "main"],
    ["dist/main/electron.js", "main"],
  ])("made %s after the last change of %s", (made, folder) => {
    expect(existsSync(join(root, made))).toBe(true);
    expect(stampOf().changedAt).toBeGreaterThanOrEqual(newestUnder(folder));
  });

  it("reads only files whose change it would notice", async () => {
    const { glanceOf } = await import(new URL("../../main/build-sources.mjs", import.meta.url).href);
    const watched = new Set(glanceOf(root).files.map(({ name }: { name: string }) => name));
    const inputs = Object.values(stampOf().parts).flatMap((part) => part.inputs);
    expect(inputs).toContain("assets/algorithms/paxos.ts");
    expect(inputs.filter((name) => !watched.has(name))).toEqual([]);
  });

  it("holds the React of users, not the slow one of developers, whoever began it", () => {
    const assets = join(root, "dist", "renderer", "assets");
    const scripts = readdirSync(assets).filter((name) => name.endsWith(".js"));
    expect(scripts).not.toEqual([]);
    const slow = scripts.filter((name) => readFileSync(join(assets, name)).includes("jsxDEV"));
    expect(slow).toEqual([]);
  });
});
