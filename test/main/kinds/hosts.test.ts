import { expect, it } from "vitest";
import { backendFor } from "../../../main/kinds/hosts.ts";

it("a record that names the store as its kind is refused, because it lacks the store's settings", () => {
  expect(() => backendFor({ kind: "store", settings: {} }, "worker.js")).toThrow('name no "kind"');
});
