import { expect, it } from "vitest";
import { arrowsOf, entry, problemsOf, readAll, sample } from "./logs.ts";

const labelAt = (time: string) => `Execution #Wed Jan  1 ${time} UTC 2025`;
const section = (label: string, entries: string) =>
  ` \n=== ${/^\d\d:/.test(label) ? `${labelAt(label)} ` : label} ===\n${entries}`;

/** Each run is "label order": the shop sends the order, and the bank gets it. */
const fileOf =
  (write: (order: string) => string) =>
  (...runs: string[]) =>
    runs.map((run) => section(run.slice(0, -2), write(run.at(-1)!))).join("");
const shop = fileOf((order) => entry({ shop: 1 }, `Send ${order}`));
const bank = fileOf((order) => entry({ bank: 1, shop: 1 }, `Got ${order}`));

const both = (...orders: string[]) => orders.map((order) => [`Send ${order} > Got ${order}`]);
const pairsOf = (...files: string[]) => {
  const runs = readAll(files);
  return { arrows: runs.map(arrowsOf), notes: runs.flatMap(problemsOf) };
};

it("pairs the runs of a process that took part in fewer of them", () => {
  const runs = readAll([sample("appended/bank-Log.txt"), sample("appended/shop-Log.txt")]);
  expect(runs.map(({ label }) => label)).toEqual(["12:00:00", "12:05:00"].map(labelAt));
  expect(runs.map(arrowsOf)).toEqual([[], ["Send order B > Got order B"]]);
  expect(runs.flatMap(problemsOf)).toEqual([]);
});

it("pairs the runs in a merged file", () =>
  expect(pairsOf(sample("appended-merged.log"))).toEqual({
    arrows: [["Send order A > Got order A"], ["Send order B > Got order B"]],
    notes: [],
  }));

it.each([
  ["start seconds apart", shop("12:00:01 A", "12:05:00 B"), bank("11:59:59 A", "12:05:03 B"), both("A", "B")],
  [
    "miss a run in the middle",
    shop("12:00:00 A", "12:00:20 B", "12:00:40 C"),
    bank("12:00:01 A", "12:00:41 C"),
    [...both("A"), [], ...both("C")],
  ],
  [
    "run twice in one second",
    shop("12:00:00 A", "12:00:00 B"),
    bank("12:00:00 A", "12:00:00 B"),
    both("A", "B"),
  ],
  ["have names as labels", shop("cold A", "warm B"), bank("warm B"), [[], ...both("B")]],
  [
    "have the same labels in another order",
    shop("cold A", "warm B"),
    bank("warm B", "cold A"),
    both("A", "B"),
  ],
])("pairs processes that %s, in their own files or merged", (_, one, other, arrows) => {
  for (const files of [[one, other], [one + other]]) expect(pairsOf(...files)).toEqual({ arrows, notes: [] });
});

it("does not pair by position when each process has missed another run", () => {
  const quiet = fileOf((order) => entry({ bank: 1 }, `Idle ${order}`));
  expect(pairsOf(shop("12:00:00 A", "12:05:00 B"), bank("12:04:59 B") + quiet("12:10:00 C"))).toEqual({
    arrows: [[], ...both("B"), []],
    notes: [],
  });
});

it.each([
  [
    "follow each other closely",
    shop("12:00:00 A", "12:00:04 B"),
    bank("12:00:03 A", "12:00:07 B"),
    both("A", "B"),
    "began 3 s after",
  ],
  [
    "have clocks an hour apart",
    shop("12:00:00 A", "12:05:00 B"),
    bank("13:00:00 A", "13:05:00 B"),
    both("A", "B"),
    "began 3600 s after",
  ],
  [
    "start minutes apart",
    shop("11:00:00 A", "12:00:00 B"),
    bank("12:03:00 B"),
    [[], ...both("B")],
    "began 180 s after",
  ],
  [
    "have no label in common",
    shop("s1 A", "s2 B"),
    bank("b1 A", "b2 B"),
    both("A", "B"),
    "paired by position",
  ],
  [
    "differ in number",
    shop("run A", "run B"),
    bank("run A"),
    [...both("A"), []],
    "different numbers of executions",
  ],
  [
    "one process does not append",
    shop("12:00:00 A", "12:05:00 B"),
    entry({ bank: 1, shop: 1 }, "Got B"),
    [[], ...both("B")],
    "the last execution that has none of the file's hosts",
  ],
])("warns of a guess when the runs %s", (_, one, other, arrows, words) => {
  const found = pairsOf(one, other);
  expect(found.arrows).toEqual(arrows);
  expect(found.notes[0]).toContain(words);
});

it("keeps a process that restarts in the run of those that went on", () => {
  const server = section("12:00:00", entry({ shop: 1 }, "Send A") + entry({ shop: 2 }, "Send B"));
  const client = bank("12:00:01 A") + section("12:07:00", entry({ bank: 1, shop: 2 }, "Got B"));
  expect(pairsOf(server, client).arrows).toEqual([both("A", "B").flat()]);
  expect(pairsOf(server, client).notes[0]).toContain("a restart within their run");
});

const timed = (time: string, at: string) => `${at} ${section(time, entry({ shop: 2 }, "Send", at))}`;

it("reads what GoVector appends: a timestamp before the delimiter, and no first event", () => {
  const runs = readAll([timed("12:00:00", "1735732800000000000") + timed("12:05:00", "1735733100000000000")]);
  expect(runs).toMatchObject(
    [1735732800000, 1735733100000].map((at) => ({ events: [{ name: "Send", at }], notes: [] })),
  );
});

const whole = (time: string, one: string, other: string) =>
  section(time, entry({ [one]: 1 }, "Up") + entry({ [other]: 1 }, "Up"));

it("keeps whole runs of one file apart, also if their hosts differ", () => {
  expect(readAll([whole("12:00:00", "a", "b") + whole("12:00:02", "c", "d")])).toHaveLength(2);
});

const storyOf = (log: string) =>
  readAll([log]).map((run) => [
    run.label,
    arrowsOf(run).map((arrow) => arrow.replaceAll("\u00a0", " ")),
    problemsOf(run),
  ]);

it("reads a log that was copied from a web page, with no-break spaces", () => {
  const text = sample("appended-merged.log");
  expect(storyOf(text.replaceAll(" ", "\u00a0"))).toEqual(storyOf(text));
});
