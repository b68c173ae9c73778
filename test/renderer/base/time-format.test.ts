import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { elapsed } from "../../../renderer/base/format.ts";

const root = join(import.meta.dirname, "../../../renderer");

it("all views write a moment with the same function, which counts minutes as the axis does", () => {
  expect([elapsed(787_791, 1), elapsed(787_000, 1_000)]).toEqual(["13:07.791", "13:07"]);
  const byHand = globSync("**/*.{ts,tsx}", { cwd: root }).filter((file) =>
    /\/ 1_?000\)\.toFixed\(3\)/.test(readFileSync(join(root, file), "utf8")),
  );
  expect(byHand).toEqual([]);
});
