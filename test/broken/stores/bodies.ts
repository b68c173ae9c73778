/** The guards that keep a request body from filling a node's heap. */
import type { BrokenStore } from "./types.ts";

const foundBy = "test/main/worker/limits/json.test.ts";

export const bodyStores: readonly BrokenStore[] = [
  {
    name: "parses-any-depth",
    rule: "A long body is refused before parsing when it is too deep",
    edits: [{ file: "shared/text/json-size.ts", find: "++depth > depthMax", put: "++depth > Infinity" }],
    foundBy,
    breaks: "too deep",
  },
  {
    name: "parses-any-width",
    rule: "A long body is refused before parsing when it has too many arrays and objects",
    edits: [
      {
        file: "shared/text/json-size.ts",
        find: "++containers > containersMax",
        put: "++containers > Infinity",
      },
    ],
    foundBy,
    breaks: "too many arrays",
  },
  {
    name: "counts-brackets-in-strings",
    rule: "Brackets in strings do not count",
    edits: [{ file: "shared/text/json-size.ts", find: "at = closingQuote(text, at);", put: "continue;" }],
    foundBy,
    breaks: "brackets in strings",
  },
  {
    name: "misses-end-of-string",
    rule: "A quote after an escaped backslash ends its string",
    edits: [{ file: "shared/text/json-size.ts", find: "backslashes % 2 === 0", put: "backslashes === 0" }],
    foundBy,
    breaks: "brackets in strings",
  },
  {
    name: "limits-short-bodies",
    rule: "The arguments of a reducer may have any shape",
    edits: [{ file: "main/worker/limits/json.ts", find: "text.length <= unch", put: "text.length < unch" }],
    foundBy,
    breaks: "any shape",
  },
  {
    name: "parses-any-session",
    rule: "The JSON in a causal session has the limits of a body",
    edits: [{ file: "main/kinds/store/worker/tokens.ts", find: "jsonProblem(json) !== null", put: "false" }],
    foundBy,
    breaks: "causal session",
  },
  {
    name: "enumerates-any-condition",
    rule: "Only the fields of an object are enumerated",
    edits: [
      {
        file: "main/kinds/store/worker/data-request.ts",
        find: "isFields(expected) ? expected : {}",
        put: "expected ?? {}",
      },
    ],
    foundBy,
    breaks: "does not enumerate",
  },
  {
    name: "describes-every-wrong-element",
    rule: "Validation of a long list stops at its first wrong element",
    edits: [{ file: "shared/text/list-schema.ts", find: "given.slice(0, wrong + 1)", put: "given" }],
    foundBy,
    breaks: "first wrong element",
  },
];
