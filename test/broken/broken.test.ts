/** What `npm run test:broken` relies on: the edits still apply, and only the failure that is meant counts. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { withoutDefaultChecks } from "../../shared/scenario/parse/features.ts";
import { parseScenario } from "../../shared/scenario/parse.ts";
import { brokenCores } from "./cores.ts";
import { root } from "./edit.ts";
import { huntCore, scenarioOf } from "./hunt-core.ts";
import { brokenStores } from "./stores.ts";

describe("a broken core", () => {
  it.each(brokenCores.flatMap(({ name, edits }) => edits.map((edit) => ({ name, ...edit }))))(
    "$name changes one place of $file",
    ({ file, find }) => {
      expect(readFileSync(join(root, file), "utf8").split(find)).toHaveLength(2);
    },
  );

  it("names one expectation of its scenario, or an assertion", () => {
    for (const core of brokenCores) {
      const { text, file } = scenarioOf(core);
      if (typeof core.breaks !== "string") continue;
      expect(withoutDefaultChecks(parseScenario(text, file), parse(text)).expect).toHaveLength(1);
    }
  });
});

describe("a broken store", () => {
  it.each(brokenStores.flatMap(({ name, edits }) => edits.map((edit) => ({ name, ...edit }))))(
    "$name changes one place of $file",
    ({ file, find }) => {
      expect(readFileSync(join(root, file), "utf8").split(find)).toHaveLength(2);
    },
  );

  it.each(brokenStores)("$name is looked for where there are tests", ({ name, foundBy }) => {
    expect(existsSync(join(root, foundBy))).toBe(true);
    expect(brokenStores.filter((store) => store.name === name)).toHaveLength(1);
  });
});

describe("a hunt", () => {
  const first = { from: 1, to: 1 };
  const longIds = { name: "long-ids-keep-their-name", scenario: "long-node-id" };

  it("finds a write that dots hide by the first expectation that is about lost writes", async () => {
    expect((await huntCore(longIds, first))?.failure.found).toContain("The dots hide a loss.");
  });

  it("lists the step at fault: the write that has kept the versions which it should replace", async () => {
    const core = brokenCores.find(({ name }) => name === "sibling-explosion")!;
    const { small } = (await huntCore(core, { ...first, minimiseBudget: 5 }))!;
    const open = small!.explanation!.list!.steps.filter(({ fold }) => fold === undefined);
    expect(open.map(({ text }) => text)).toContain(
      "stored “milk + bread” for cart, beside 2 concurrent ones",
    );
  });

  it.each(["as: alone", /RangeError/])(
    "does not count that violation for a core that must break %s",
    async (breaks) => {
      expect(await huntCore({ ...longIds, breaks }, first)).toBeNull();
    },
  );

  it.each(["crossing-writes", "slow-disks"])(
    "finds nothing in the sound core under the first seeds of %s",
    async (scenario) => {
      expect(await huntCore({ name: "sound", scenario }, { from: 1, to: 3 })).toBeNull();
    },
  );
});
