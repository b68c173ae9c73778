import { expect, it } from "vitest";
import { readFlags } from "../../../main/electron/flags.ts";

it("the desktop application takes a kind of node with its settings, and adds none of the store's", () => {
  const flags = readFlags(["--no-sandbox", "--kind", "register", '--settings={"writeBack":false}'], "data");
  expect(flags).toMatchObject({ kind: "register", settings: { writeBack: false }, namesCluster: true });
  expect(flags).not.toHaveProperty("preset");
});

it("settings that are not a JSON object are refused", () => {
  expect(() => readFlags(["--kind=register", "--settings={"], "data")).toThrow("--settings has a value");
});
