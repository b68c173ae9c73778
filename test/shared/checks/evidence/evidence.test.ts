/** The rule of evidence: histories that every model explains, and that prove nothing. */
import { describe, expect, it } from "vitest";
import { checkModel } from "../../../../shared/checks/check-model.ts";
import { evidenceRows } from "../../../../shared/checks/evidence/lines.ts";
import { HistoryReader } from "../../../../shared/checks/reading/read-history.ts";
import { evidenceLines } from "../../../../shared/report/lines.ts";

const limits = { states: 1e5, isTimeUp: () => false };

/** An operation is "f key value answer" with JSON or - for the last three, and "start" or "stop" begins a nemesis line. */
function checked(model: string, operations: readonly string[], maelstromRules = false) {
  const lines = operations.flatMap((text, process): object[] => {
    const [f, ...words] = text.split(" ") as [string, ...string[]];
    if (f === "start" || f === "stop")
      return [{ process: "nemesis", type: "info", f, kind: words[0], value: words[0] }];
    const [key, value, answer] = words
      .slice(0, 3)
      .map((word) => (word === "-" ? undefined : JSON.parse(word)));
    const type = ["fail", "info"].find((each) => words.includes(each)) ?? "ok";
    const node = words.find((word) => word.startsWith("@"))?.slice(1);
    const mark = words.includes("final") && { "final?": true };
    return [
      { process, type: "invoke", f, key, value, node, ...mark },
      { process, type, f, key, value: answer ?? value },
    ];
  });
  const reader = new HistoryReader("h.jsonl");
  reader.push(lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
  const history = reader.end();
  return checkModel(model, history, limits, { faults: reader.faults, maelstromRules });
}

const write = "write - 1 -";
const read = "read - - 1";

describe("a history is unknown", () => {
  it.each<[string, string, string[], RegExp]>([
    ["without a read", "register", [write], /^The written data was not read afterwards/],
    ["when all reads came before the writes", "register", ["read - - -", write], /not read afterwards/],
    [
      "when one key was never read",
      "kv",
      ['put "a" 1 -', 'put "b" 1 -', 'get "a" - 1'],
      /^Key b was written, but not read/,
    ],
    [
      "when a transaction's key was never read",
      "txn-rw-register",
      ['txn - [["w",1,1],["w",2,1]] -', 'txn - [["r",1,null]] [["r",1,1]]'],
      /^Key 2 /,
    ],
    [
      "when all writes failed",
      "register",
      [`${write} fail`, "read - - -"],
      /^No write succeeded in 1 attempt/,
    ],
    ["when no cas found its value", "register-cas", [write, "cas - [2,3] false", read], /^No cas succeeded/],
    [
      "when only transactions without writes succeeded",
      "txn-rw-register",
      ['txn - [["w",1,1]] - fail', 'txn - [["r",1,null]] -'],
      /^No txn that writes succeeded/,
    ],
    [
      "when a node answers no final read",
      "register",
      [write, `${read} @A final`, "read - - - @B final fail"],
      /^A final read got no response from B, .*B never responded/,
    ],
    [
      "when a process answers no final read",
      "g-set",
      ["add - 1 -", "read - - [1] final", "read - - - final info"],
      /no response from process 2/,
    ],
    [
      "when the final reads leave a key out",
      "kv",
      ['put "a" 1 -', 'put "b" 1 -', 'get "b" - 1', 'get "a" - 1 final'],
      /^Key b .* in a final read/,
    ],
    [
      "when a node has fallen silent",
      "register",
      [`${write} @A`, `${read} @A`, ...Array(10).fill("read - - - @B info")],
      /^None of the last 10 operations at B/,
    ],
    [
      "when nothing was read after the fault",
      "register",
      [write, "start network", read, "stop network"],
      /not read after the last fault/,
    ],
    [
      "when its only cut met no operation",
      "register",
      [write, "start network", "stop network", read],
      /^No fault overlapped a client operation/,
    ],
    [
      "when its only crash came before all writes",
      "register",
      ["start crash", "stop crash", write, read],
      /^No fault overlapped a client operation/,
    ],
  ])("%s", (_, model, operations, sentence) => {
    expect(checked(model, operations)).toMatchObject({
      verdict: "unknown",
      summary: expect.stringMatching(sentence),
    });
  });
});

describe("a history is valid", () => {
  it.each<[string, string, string[]]>([
    ["when a read proves a write without an answer", "register", [`${write} info`, read]],
    ["when a cas is the read", "register-cas", [write, "cas - [1,2] true"]],
    [
      "when a final read succeeds at its second try",
      "register",
      [write, "read - - - @B final fail", `${read} @B final`],
    ],
    [
      "when a crash lies between a write and its read",
      "register",
      [write, "start crash", "stop crash", read],
    ],
    [
      "when one of its faults met an operation",
      "register",
      [write, "start pause", "stop pause", "start network", read, "stop network", read],
    ],
  ])("%s", (_, model, operations) => {
    expect(checked(model, operations)).toMatchObject({ verdict: "valid", evidence: { missing: [] } });
  });
});

it("missing evidence does not excuse a wrong answer", () => {
  expect(checked("register", [write, "read - - 7", "read - - - final fail"]).verdict).toBe("invalid");
});

it("Maelstrom's rules ask only for one answered read", () => {
  expect(checked("lin-kv", ['read "a" - -', 'write "a" 1 -'], true).verdict).toBe("valid");
  expect(checked("lin-kv", ['write "a" 1 -'], true).verdict).toBe("unknown");
});

it("the evidence counts by kind, by node, and before, during and after the faults", () => {
  const during = [`${read} @A`, "write - 2 - @B info"];
  const operations = [
    `${write} @A`,
    "start network",
    ...during,
    "stop network",
    "start pause",
    "stop pause",
    `${read} @A final`,
    `${read} @B final`,
  ];
  expect(evidenceRows(checked("register", operations).evidence!)).toEqual([
    ["operations", "write: 1 ok, 1 unknown; read: 3 ok"],
    ["by node", "A: 3 ok; B: 1 ok, 1 unknown"],
    ["by phase", "before: 1 ok; during: 1 ok, 1 unknown; after: 2 ok"],
    ["faults", "1 of 2 tested something; nothing was tested by pause"],
    ["final reads", "completed by A and B"],
  ]);
});

it("no line of the evidence ends within the name of a fault", () => {
  const names = [
    "lose the next response to nodes after a write",
    "lose the next response to app after COMMIT",
  ];
  const faults = names.map((name) => ({ name, times: 1, tested: 0 }));
  const rows = evidenceRows({ ...checked("register", [write, read]).evidence!, faults });
  const lines = evidenceLines({ evidence: [rows] }, "evidence  ");
  for (const name of names) expect(lines).toContainEqual(expect.stringContaining(name));
});
