import { globSync } from "node:fs";
import { expect, it } from "vitest";
import { run } from "./programs.ts";

it("actionlint accepts the project's workflows", async () => {
  expect(await run("actionlint", globSync(".github/workflows/*.yml"))).toBe("");
});
