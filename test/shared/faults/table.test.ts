/** A row is the one place for what storms and menus know of a fault. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { commandSchemas } from "../../../shared/contract/contract.ts";
import { faultMenus, faultTable, stormChoices } from "../../../shared/faults/table.ts";

const root = join(import.meta.dirname, "../../..");

const generalFilesWith = (words: RegExp): string[] =>
  globSync("{shared,main,renderer}/**/*.{ts,tsx}", { cwd: root })
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => !/\/kinds\/\w+\/|\.d\.ts$/.test(file))
    .filter((file) => words.test(readFileSync(join(root, file), "utf8")));

it.each([
  ["lose-answers", /los[et]-?answer|answers?[-.]?los[est]|responses to lose|(?<!\.)kind === "answers"/i],
  [
    "reset",
    /(link|fault|network)\.reset|(case|name [!=]==|event,) "reset"|reset: \{ from|resetConnections|connections to reset[,.]/,
  ],
  ["slow-link", /slow-link/],
])("at most six files outside the kinds name %s", (_, words) => {
  const files = generalFilesWith(words);
  expect(files.some((file) => file.startsWith("shared/faults/"))).toBe(true);
  expect(files.length, files.join("\n")).toBeLessThanOrEqual(6);
});

it.each(faultMenus)("the menu $name sends what its command takes", ({ command, node, link, network }) => {
  const calls = [node("A"), link?.("A", "B"), network].filter((call) => call !== undefined);
  for (const { params } of calls) expect(commandSchemas[command].parse(params)).toEqual(params);
});

it("no two rows give storms a fault of the same name", () => {
  const names = Object.values(faultTable).flatMap((row) => ("storms" in row ? Object.keys(row.storms) : []));
  expect(names).toEqual(Object.keys(stormChoices));
});
