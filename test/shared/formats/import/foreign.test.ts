import { expect, it } from "vitest";
import { onlyHistory } from "../../../../shared/checks/reading/read-history.ts";
import { foreignText } from "../../../../shared/formats/import/foreign.ts";
import { wholeOf } from "../../../../shared/formats/import/streams.ts";

it.each([
  ["INFO jepsen.util: 3 :invoke :read nil\n", onlyHistory],
  ["INFO jepsen.core: the last was {:type :invoke}\n", null],
])("calls a log a history only if it can be checked: %s", (text, words) => {
  const file = { name: "jepsen.log", text };
  expect(foreignText(file, [wholeOf(file)])).toBe(words);
});
