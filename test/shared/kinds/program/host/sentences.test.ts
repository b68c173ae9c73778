/** What the host quotes of a program, and what it advises. */
import { expect, it } from "vitest";
import { KeptLog } from "../../../../../shared/text/log.ts";
import { endedByItself, flawedLine } from "../../../../../shared/kinds/program/host/sentences.ts";

it.each([
  ["", "printed an empty line"],
  ['{"a":1}{"a":2}', "End each message with a newline."],
  ["{", "without indentation"],
  ["{'src': 'n0'}", "JSON encoder"],
  ['{"src":"n0","de{"src"', "under a lock"],
])("the line %j gets advice that fits", (line, advice) => {
  expect(flawedLine("n0", line, { flaw: "not-json" })).toContain(advice);
});

it.each([
  [
    [
      "Traceback (most recent call last):",
      '  File "x.py", line 3, in <module>',
      "    peers[0]",
      "IndexError: out of range",
    ],
    '`IndexError: out of range`, `File "x.py", line 3, in <module>`',
  ],
  [
    [
      "panic: nil map",
      "goroutine 7 [running]:",
      "main.main.func1()",
      "    /x/main.go:31 +0x1d",
      "created by main",
    ],
    "`panic: nil map`, `/x/main.go:31 +0x1d`",
  ],
  [
    ["thread 'main' panicked at src/main.rs:9:5:", "no peers", "note: run with RUST_BACKTRACE=1"],
    "`thread 'main' panicked at src/main.rs:9:5:`, `no peers`",
  ],
  [["go: go.mod file not found in current directory"], "Nodes run in a temporary folder"],
  [["Error: ENXIO: no such device or address, open '/dev/stdin'"], "Use the language's own stdin"],
  [[], "Its stderr is empty"],
])("a crash is explained from %j", (log, sentence) => {
  const ending = { code: 1, signal: null, before: "init", hasLeftProcesses: false, log };
  expect(endedByItself("n0", ending)).toContain(sentence);
});

it("the exit code of Windows for a program that is not installed is explained", () => {
  const ending = { code: 9009, signal: null, before: "init", hasLeftProcesses: false };
  expect(endedByItself("n0", { ...ending, log: ["Python was not found"] })).toContain("is not installed");
});

it("a long log keeps its beginning and its end, and says how much is missing", () => {
  const log = new KeptLog(100);
  for (let line = 1_000; line < 2_000; line++) log.add(String(line));
  const [, head = "", missing, tail = ""] =
    /^(1000\n.*)\[Lightcone has left out (\d+) .*\]\n(.*1999\n)$/s.exec(log.text)!;
  expect(head.length + tail.length).toBeLessThanOrEqual(110);
  expect(head.length + Number(missing) + tail.length).toBe(5_000);
});
