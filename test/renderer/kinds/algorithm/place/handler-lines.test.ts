import { expect, it } from "vitest";
import { linesOf } from "../../../../../renderer/kinds/algorithm/place/handler-lines.ts";

const code = `export default algorithm<{ ASK: { at: number } }>()({
  traitor: { on: { ASK: () => {} } },
  on: {
    ASK({ send }, { at }, from) {
      send(from, "OK", { start: at });
    },
    "OK": () => {},
  },
});`;

it.each([
  [["on.ASK"], [4, 5, 6]],
  [["traitor.on.ASK", "on.ASK"], [2]],
  [["traitor.on.OK", "on.OK"], [7]],
  [["start"], []],
])("finds %j in the lines %j", (parts, lines) => {
  expect(linesOf(code, parts)).toEqual(lines);
});
