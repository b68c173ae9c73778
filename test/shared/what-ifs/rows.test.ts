/** Each kind of row: a what-if that changes it, and the check of tables on falsified copies of that row. */
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import type { Row } from "../../../shared/pictures/slides/what-if/comparison.ts";
import { headlineOf } from "../../../shared/pictures/slides/what-if/headline.ts";
import type { TopicKind } from "../../../shared/pictures/slides/what-if/topic.ts";
import { whatIfSchema } from "../../../shared/scenario/schema/what-if.ts";
import { textOf } from "../../assets/scenarios.ts";
import { rowChecks, tableIsDifference } from "./difference.ts";
import { lessonFiles, whatIfOn } from "./offers.ts";
import { type Compared, rowsOf, sides } from "./rows/reader.ts";

const shipped = (lesson: number): string =>
  textOf(lessonFiles().find((file) => Number.parseInt(file) === lesson)!);

const own = (cluster: string, ...steps: string[]): string => `
name: A lesson
cluster: { nodes: [A, B, C], ${cluster} }
rarePaths: false
steps: [${steps.map((step) => `{ caption: A step., ${step} }`).join()}]
end: 300ms`;

const quiet = "replication: { readRepair: off, antiEntropyInterval: 0, hints: false }";
const act = (action: string, after = "50ms"): string => `after: ${after}, do: { ${action} }`;
const put = (node: string, key: string, value: string): string =>
  `put: { node: ${node}, key: ${key}, value: ${value} }`;
const drop = (message: string, from: string, to: string, nth = 1): string =>
  `drop: { message: ${message}, from: ${from}, to: ${to}, nth: ${nth} }`;
const crash = (node: string, at: number): string => `crash: { node: ${node}, at: ${at} }`;

/** Plays it once, when it is first asked for. */
function whatIf(lesson: () => string, change: string): () => Compared {
  let tried: Compared | undefined;
  return () => (tried ??= whatIfOn(lesson(), whatIfSchema.parse(parse(change))));
}

const twoHints = () =>
  own(
    "n: 3, r: 2, w: 2, replication: { readRepair: off, antiEntropyInterval: 0 }",
    "do: { kill: C }",
    act(put("A", "cart", "milk"), "4s"),
    act(put("B", "seat", "window"), "100ms"),
    act("restart: C", "1s"),
    act("note: C is back.", "3s"),
  );
const refill = () =>
  own(
    `n: 3, r: 2, w: 2, ${quiet}`,
    ...[put("A", "cart", "milk"), "kill: C", "wipe: C", "restart: C"].map((action) => act(action)),
    act("note: C is back.", "1s"),
  );
/** B crashes in the lesson, when it stores the second copy. */
const failingDisk = () =>
  own(
    `n: 3, r: 1, w: 1, ${quiet}`,
    ...[put("A", "k", "v"), "disk: { node: B, fail: { operation: sync } }", put("A", "k", "w")].map(
      (action) => act(action),
    ),
  );
const newcomer =
  () => `${own(quiet, act("note: Three nodes."), act("add: D", "200ms"), act("note: Four nodes.", "2s"))}
expect: [{ spread: { about: D, status: alive, rounds: 10 } }]`;
const watching = () => `${own(quiet, act("note: B runs."), act("note: B still runs.", "12s"))}
label: { first: { node: B, name: start } }
expect: [{ same-view: { node: A, about: B, statuses: [alive], after: [first, first] } }]`;
const posts = (order: string) => () =>
  own(quiet, ...["A", "A"].map((node) => act(`broadcast: { node: ${node}, text: hello, order: ${order} }`)));

const holderCrashes = whatIf(twoHints, crash("B", 4_700));
const giverCrashes = whatIf(refill, crash("B", 100));
const lostPost = whatIf(posts("fifo"), drop("BROADCAST", "A", "B"));
const lostVote = whatIf(() => shipped(51), drop("VOTE", "B", "Coordinator"));
const senderCrashes = whatIf(() => shipped(1), crash("B", 43.111));
const saverCrashes = whatIf(() => shipped(33), crash("C", 787.385));
const listenerCrashes = whatIf(newcomer, crash("C", 100));
const watchedCrashes = whatIf(watching, crash("B", 100));
const leaderCrashes = whatIf(() => shipped(49), crash("B", 1_064.108));

/** A new kind of row does not compile until a what-if changes it here. */
const examples: Readonly<Record<TopicKind, () => Compared>> = {
  request: whatIf(() => shipped(12), "delay: { message: READ_REPLY, from: B, to: C, nth: 1, by: 6000 }"),
  property: whatIf(() => shipped(2), crash("B", 44.318)),
  down: whatIf(failingDisk, drop("REPLICATE", "A", "B", 2)),
  copies: holderCrashes,
  hint: holderCrashes,
  "read repair": whatIf(() => shipped(11), crash("B", 46.979)),
  handover: whatIf(() => shipped(21), crash("C", 75.252)),
  exchange: whatIf(() => shipped(6), crash("A", 1_436.813)),
  bootstrap: giverCrashes,
  verdicts: watchedCrashes,
  belief: watchedCrashes,
  spread: listenerCrashes,
  hearing: listenerCrashes,
  leaders: leaderCrashes,
  commit: leaderCrashes,
  clock: whatIf(() => shipped(52), drop("TELL", "A", "C")),
  order: senderCrashes,
  timestamps: whatIf(() => shipped(3), drop("BROADCAST", "A", "B")),
  snapshot: saverCrashes,
  crossing: saverCrashes,
  ids: whatIf(() => own(quiet, act("mint: { node: A }"), act("mint: { node: A }", "200ms")), crash("A", 200)),
  shows: lostPost,
  "holds back": lostPost,
  receives: senderCrashes,
  result: lostVote,
  outputs: lostVote,
  label: lostVote,
};

/** Copies of a value, each with one mistake: a changed part, or a list with an item more or less. */
function falsified(value: unknown): unknown[] {
  if (Array.isArray(value))
    return [
      [...value, value[0] ?? "X"],
      ...value.flatMap((item, index) => [
        value.toSpliced(index, 1),
        ...falsified(item).map((each) => value.with(index, each)),
      ]),
    ];
  if (typeof value === "boolean") return [!value];
  if (typeof value === "number") return [value + 1];
  if (typeof value !== "object" || value === null) return [`${value as string}?`];
  return Object.entries(value).flatMap(([name, part]) =>
    falsified(part).map((each) => ({ ...value, [name]: each })),
  );
}

const replacing = ({ runs, comparison }: Compared, row: Row, ...instead: Row[]): Compared => ({
  runs,
  comparison: { ...comparison, rows: comparison.rows.flatMap((each) => (each === row ? instead : each)) },
});

describe.each(Object.keys(examples) as TopicKind[])("a row about %s", (kind) => {
  function example() {
    const tried = examples[kind]();
    const row = rowsOf(tried, kind).find(({ difference }) => difference !== "none");
    expect(row, "a row of this kind that differs").toBeDefined();
    return {
      tried,
      row: row!,
      found: (...instead: Row[]) => rowChecks[kind](replacing(tried, row!, ...instead), kind),
    };
  }

  it("is right, and says what the lesson had instead", () => {
    const { tried, row } = example();
    expect(tableIsDifference(tried)).toEqual([]);
    const { headline, instead } = headlineOf(row, tried.comparison);
    expect(instead).toMatch(/^In the lesson[,:] \S.*\.$/);
    expect(`${headline} ${instead}`).not.toMatch(/undefined|null|NaN|\[object| [ .,]/);
  });

  it("is found out when any part of a value or of a quorum is false", () => {
    const { row, found } = example();
    for (const side of sides) {
      const { value, quorum } = row[side];
      const mistakes = [
        ...falsified(value).map((each) => ({ value: each })),
        ...(quorum === undefined ? [] : falsified(quorum).map((each) => ({ quorum: each }))),
      ];
      for (const mistake of mistakes)
        expect(found({ ...row, [side]: { ...row[side], ...mistake } }), JSON.stringify(mistake)).not.toEqual(
          [],
        );
    }
  });

  it("is found out when it is missing or twice there, has swapped sides or hides its difference", () => {
    const { tried, row, found } = example();
    for (const instead of [
      [],
      [row, row],
      [{ ...row, left: row.right, right: row.left }],
      [{ ...row, right: row.left }],
    ])
      expect(found(...instead)).not.toEqual([]);
    expect(tableIsDifference(replacing(tried, row, { ...row, difference: "none" })).join()).toContain(
      "wrong difference",
    );
  });
});

it("finds a row of a kind that no check knows", () => {
  const tried = lostPost();
  const row = tried.comparison.rows[0]!;
  const unknown = { ...row, topic: { ...row.topic, about: { kind: "leases" as TopicKind } } };
  expect(tableIsDifference(replacing(tried, row, row, unknown))).toEqual([
    `unchecked row: ${row.topic.name}`,
  ]);
});

it("finds a wrong wait", () => {
  const tried = examples.request();
  const row = rowsOf(tried, "request")[0]!;
  const later = { ...row, right: { ...row.right, waitedMs: row.right.waitedMs! + 1 } };
  expect(tableIsDifference(replacing(tried, row, later)).join()).toContain("wrong wait");
});

const resultsOf = (tried: Compared, kind: TopicKind): string[] =>
  rowsOf(tried, kind).map(({ topic, left, right }) =>
    [topic.name, topic.cell(left.value), topic.cell(right.value)].join(" | "),
  );

it("tells a hint that arrives from one whose holder has crashed", () => {
  expect(resultsOf(holderCrashes(), "hint")).toEqual([
    "the hint of seat for C | B keeps “window”, and hands it off | B keeps “window”, but does not hand it off",
    "the hint of cart for C | A keeps “milk”, and hands it off | A keeps “milk”, and hands it off",
  ]);
});

it("counts a hint as handed off when its acknowledgement comes too late for its holder", () => {
  const { runs } = whatIfOn(twoHints(), whatIfSchema.parse(parse(drop("HINTS_ACK", "C", "B"))));
  const { eventLog } = runs.right;
  const lost = eventLog.all.find(({ type, name }) => type === "lost" && name === "HINTS_ACK")!;
  const tried = whatIfOn(
    twoHints(),
    ...runs.whatIfs,
    whatIfSchema.parse(parse(crash("B", Math.ceil(lost.at - eventLog.first)))),
  );
  expect(
    tried.runs.right.record.events.filter(({ name }) => name === "hints-delivered").map(({ node }) => node),
  ).toEqual(["A"]);
  expect(rowsOf(tried, "hint").map(({ difference }) => difference)).toEqual(["none", "none"]);
  expect(tableIsDifference(tried)).toEqual([]);
});

it("shows a sender's own broadcast once in a total order, and tells two with one text apart", () => {
  const tried = whatIf(posts("total"), drop("ORDER", "A", "B", 2))();
  expect(resultsOf(tried, "shows")).toContain("A and C show | “hello”, then “hello” | “hello”, then “hello”");
  expect(resultsOf(tried, "holds back")).toEqual(["B holds back | nothing | “hello”"]);
});

const told = (tried: Compared, kind: TopicKind) => {
  const { headline, instead, rows } = headlineOf(rowsOf(tried, kind)[0]!, tried.comparison);
  return [headline, instead, rows.length];
};

/** C misses the second write. */
const apart = () =>
  own(
    `n: 3, r: 1, w: 1, ${quiet}`,
    act(put("A", "k", "old")),
    act("cut: { from: A, to: C }"),
    act(put("A", "k", "new"), "200ms"),
  );

describe("a headline", () => {
  it("names a whole cluster by its size", () => {
    expect(told(lostVote(), "result")).toEqual(["All three abort.", "In the lesson, they commit.", 1]);
  });

  it("joins the rows that now say the same of several nodes", () => {
    expect(told(whatIf(apart, crash("A", 50))(), "copies")).toEqual([
      "In the end, B and C hold nothing for k.",
      "In the lesson, B holds “new” for k; C holds “old” for k.",
      2,
    ]);
  });
});
