import { describe, expect, it } from "vitest";
import {
  describeDurable,
  isDurable,
  isGone,
  problemOf,
  describeReplay,
  describeState,
} from "../../../renderer/storage/describe.ts";
import { recordOf, segmentOf, storageOf } from "./sample.ts";

const segments = [segmentOf(1, 1, 40, 4_000)];

const broken = (position: number) => recordOf(position, { problem: "Not what was written." });

describe("a node's storage in words", () => {
  it("tells what is durable and what is only written", () => {
    expect(describeDurable(storageOf(segments))).toBe("All of it is durable.");
    const behind = storageOf(segments, { durable: 37 });
    expect(describeDurable(behind)).toBe("Durable up to 37; 3 transactions are only written.");
    expect(describeDurable(storageOf(segments, { durable: 39 }))).toBe(
      "Durable up to 39; 1 transaction is only written.",
    );
    expect([37, 38].map((position) => isDurable(behind, recordOf(position)))).toEqual([true, false]);
    expect(describeDurable(storageOf(segments, { durable: null }))).toContain("Only the running node");
    expect(describeDurable(storageOf([]))).toBe("Nothing has been written yet.");
  });

  it("tells what a start would replay", () => {
    expect(describeReplay(storageOf(segments))).toBe("A start replays 40 transactions, from the beginning.");
    expect(describeReplay(storageOf(segments, { replayFrom: 39 }))).toBe(
      "A start replays 1 transaction, from the snapshot at 39.",
    );
    expect(describeReplay(storageOf(segments, { replayFrom: 40 }))).toContain("nothing to replay");
    const dropped = storageOf([segmentOf(2, 31, 40, 4_000)], { replayFrom: 35 });
    expect(describeReplay(dropped)).toContain("5 transactions");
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
    expect(describeState(view, recordOf(38, { ordinal: 1 }))).toBe("only written");
    expect(describeState(storageOf(segments, { durable: null }), recordOf(3))).toBe("perhaps durable");
    expect(describeState(view, recordOf(5, { type: "damaged", problem: "Not sound." }))).toBe("Not sound.");
  });

  it("knows a record of a log that was set aside", () => {
    const after = storageOf([segmentOf(1, 83, 96, 4_000)]);
    const gone = [9, 81, 82, 83, 96, 98].map((position) => isGone(after, recordOf(position)));
    expect(gone).toEqual([true, true, false, false, false, true]);
  });
});
