import { expect, it } from "vitest";
import { withoutPassword } from "../../../../shared/kinds/system/cluster-password.ts";

const password = "0123456789abcdef0123456789abcdef";

it("hides the password in texts, names and lists, also where a text was shortened", () => {
  const value = { [password]: [1, null, `a ${password}abc`, { text: `SET k ${password.slice(0, 11)}…` }] };
  expect(withoutPassword(value, password)).toEqual({ "***": [1, null, "a ***abc", { text: "SET k ***…" }] });
});

it("returns a value without the password as it is", () => {
  const value = { list: [Infinity, "0123456 abcdef"] };
  expect(withoutPassword(value, password)).toBe(value);
});
