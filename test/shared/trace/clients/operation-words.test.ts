/** The words for requests and answers, in prose and as labels. */
import { expect, it } from "vitest";
import type { Json } from "../../../../shared/events/event.ts";
import { formatRead, formatRequest, formatSteps } from "../../../../shared/trace/clients/operation-words.ts";
import { asLabel } from "../../../../shared/trace/words/words.ts";

const formats = [{ ...asLabel, isCompact: false }, asLabel];

it.each<[{ f: string; key?: string; input?: Json }, string, string]>([
  [{ f: "read", key: "x" }, "read x", "read x"],
  [{ f: "write", key: "x", input: null }, "write null to x", "write x = null"],
  [{ f: "add", input: 0 }, "add 0", "add 0"],
  [{ f: "cas", key: "x", input: [1, 2] }, "cas x from 1 to 2", "cas x 1→2"],
  [{ f: "cas", input: 1 }, "cas 1", "cas 1"],
])("words the request %j", (request, prose, label) => {
  expect(formats.map((format) => formatRequest(request, format))).toEqual([prose, label]);
});

it.each([
  ['[["w", "x", 1], ["r", "y", null]]', "write 1 to x, read y", "w(x,1) r(y)"],
  ['[["poll"], 7]', "poll, 7", "poll 7"],
  ["[]", "[]", "[]"],
  ["null", "null", "null"],
])("words the steps %s", (steps, prose, label) => {
  expect(formats.map((format) => formatSteps(JSON.parse(steps) as Json, format))).toEqual([prose, label]);
});

it.each<[Json, string, string]>([
  [null, "nothing", "nothing"],
  [[], "[]", "nothing"],
  [[1, 2], "[1, 2]", "1, 2"],
  [[1000, 2000, 3000, 4000], "[1000, 2000, 3000, 4000]", "4 values"],
])("words a read of %j", (value, prose, label) => {
  expect(formats.map((format) => formatRead(value, format))).toEqual([prose, label]);
});
