/** An operation is cited by its line, or by its index if operations share a line. */
import { expect, it } from "vitest";
import { describeOperation } from "../../../../shared/checks/describe.ts";
import { placeOf } from "../../../../shared/checks/models/model.ts";
import { invoke, jsonLines, notesOn, ok, read, refusal } from "../history-files.ts";

const write = [invoke(0, "write", { value: 1 }), ok(0, "write", { value: 1 })];
const entries = [...write, invoke(1, "read"), ok(1, "read")];
const indexed = entries.map((entry, position) => ({ ...entry, index: 10 + position }));

it.each([
  ["JSON Lines", jsonLines(...indexed), ["line 1", "line 3"]],
  [
    "an array with an entry on each line",
    JSON.stringify(indexed).replaceAll("},", "},\n"),
    ["line 1", "line 3"],
  ],
  ["an array on one line", JSON.stringify(indexed), ["index 10", "index 12"]],
  ["an array on one line, without indexes", JSON.stringify(entries), ["index 0", "index 2"]],
  [
    "EDN on one line",
    "[{:process 0 :type :invoke :f :read} {:process 1 :type :invoke :f :read}]",
    ["index 0", "index 1"],
  ],
])("cites the operations of %s", (_, text, places) => {
  const history = read(text);
  expect(history.map(placeOf)).toEqual(places);
  expect(history.map(describeOperation)).toEqual(
    places.map((place) => expect.stringContaining(`(${place})`)),
  );
});

it("keeps the line, which scripts read in a proof's JSON", () => {
  expect(read(JSON.stringify(indexed))).toMatchObject([
    { line: 1, index: 10 },
    { line: 1, index: 12 },
  ]);
});

const oneLine = (...more: object[]): string => JSON.stringify([...entries, ...more]);

it("errors and notes name the index too", () => {
  expect(refusal(oneLine(invoke(2, "read"), invoke(2, "read")))).toContain(
    "line 1: at index 5, process 2 invokes read while its read of index 4 has not returned",
  );
  expect(refusal(oneLine({ process: 2, type: "begin", f: "read" }))).toContain('at index 4, "type" must be');
  expect(notesOn(oneLine(invoke(2, "read", { token: "t" })))).toEqual([expect.stringContaining("(index 4)")]);
});
