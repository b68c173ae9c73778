import { describe, expect, it } from "vitest";
import {
  describeDamage,
  describeDurable,
  isDurable,
  problemOf,
  describeReplay,
  describeState,
} from "../../../renderer/storage/describe.ts";
import { recordOf, segmentOf, storageOf, withSnapshot } from "./sample.ts";

const segments = [segmentOf(1, 1, 40, 4_000)];

const broken = (position: number) => recordOf(position, { problem: "Not what was written." });

describe("a node's storage in words", () => {
  it("tells what is durable and what is not flushed", () => {
    expect(describeDurable(storageOf(segments))).toBe("Every record is flushed, and survives a power cut.");
    const behind = storageOf(segments, { durable: 37 });
    expect(describeDurable(behind)).toContain("Records 38 to 40 are not flushed.");
    expect(describeDurable(storageOf(segments, { durable: 39 }))).toBe(
      "Record 40 is not flushed. It survives a kill, but may not survive a power cut.",
    );
    expect([37, 38].map((position) => isDurable(behind, recordOf(position)))).toEqual([true, false]);
    expect(describeDurable(storageOf(segments, { durable: null }))).toContain(
      "only while the node is running",
    );
    expect(describeDurable(storageOf([]))).toBe("Its log is empty.");
  });

  it("tells what a start would replay", () => {
    const view = storageOf(segments);
    expect(describeReplay(view)).toBe("At its next start, node-1 replays records 1 to 40.");
    const short = withSnapshot(view, 39);
    expect(describeReplay(short)).toBe(
      "At its next start, node-1 loads one snapshot, and replays record 40.",
    );
    expect(describeReplay(storageOf(segments, { isDamagedAtStart: true }))).toBe(
      "At its next start, node-1 will find damage in its log.",
    );
    expect(describeReplay(storageOf(segments, { isDamagedAtStart: undefined }))).toBe(
      "At its next start, node-1 replays records 1 to 40, unless its files are damaged.",
    );
    expect(describeReplay(withSnapshot(view, 40))).toContain("nothing to replay");
    expect(describeReplay({ ...short, kinds: { ...view.kinds, snapshots: "memory" } })).toBe(
      describeReplay(view),
    );
  });

  it("tells what damage means for the next start", () => {
    const place = { file: recordOf(1).file, offset: 264, length: 100, after: 2, before: 4, message: "" };
    const described = (kind: "corrupt" | "torn-tail", isDamagedAtStart: boolean) =>
      describeDamage(storageOf(segments, { damage: [{ ...place, kind }], isDamagedAtStart }), true);
    expect(described("corrupt", true)).toContain("node-1 has not noticed");
    expect(described("corrupt", false)).toContain("does not need that part to start");
    expect(described("torn-tail", false)).toBeNull();
  });

  it("teaches what a log in memory means", () => {
    const view = storageOf(segments);
    const memory = { ...view, kinds: { ...view.kinds, log: "memory" as const } };
    expect(describeDurable(memory)).toBe("Kept in memory only: a restart loses it.");
    expect(isDurable(memory, recordOf(1))).toBe(false);
  });

  it("tells what is wrong with a record as the log's own reading has it", () => {
    const damage = { kind: "corrupt", file: recordOf(1).file, length: 100, after: 2, before: 4 } as const;
    const view = storageOf(segments, {
      damage: [{ ...damage, offset: 264, message: "Transaction 3 is broken." }],
    });
    expect(problemOf(view, broken(3))).toBe("Transaction 3 is broken.");
    expect(problemOf(view, broken(4))).toBe("Not what was written.");
    expect(problemOf(view, recordOf(3))).toBeNull();
  });

  it("tells what the sign of a record says", () => {
    const view = storageOf(segments, { durable: 37 });
    expect(describeState(view, recordOf(3))).toBe("durable");
    expect(describeState(view, recordOf(38, { ordinal: 1 }))).toBe("not flushed");
    expect(describeState(storageOf(segments, { durable: null }), recordOf(3))).toBe("perhaps durable");
    expect(describeState(view, recordOf(5, { type: "damaged", problem: "Not sound." }))).toBe("Not sound.");
  });
});

it("does not promise a replay while the log is being checked", () => {
  expect(describeReplay(storageOf(segments, { isChecking: true }))).toBe(
    "Checking the older records of node-1 for damage…",
  );
});
