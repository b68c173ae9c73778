import { expect, it } from "vitest";
import { linesOf } from "../../../renderer/storage/lines.ts";
import type { NodeStorage, RecordView } from "../../../shared/contract/storage.ts";
import { recordOf, segmentOf, storageOf, withSnapshot } from "./sample.ts";

const meaning = { kind: "data", key: "cart", scope: "", values: [], source: "" } as const;
const records = [1, 2, 3, 4, 5, 6].map((position) =>
  recordOf(position, position % 3 === 0 ? { meaning } : {}),
);
const flushedTo = (durable: number | null) => storageOf([segmentOf(1, 1, 6, 664)], { durable });

const drawn = (view: NodeStorage, chosen: RecordView | null = null, page = records) =>
  linesOf(view, page, chosen, new Map())
    .map((line) =>
      line.kind === "rule"
        ? line.about
        : line.kind === "record"
          ? line.record.position
          : `[${line.records.map(({ position }) => position).join()}]`,
    )
    .join(" ");

it("folds bookkeeping, but neither across a rule nor over the chosen record", () => {
  expect(drawn(flushedTo(6))).toBe("[1,2] 3 [4,5] 6 flushed");
  expect(drawn({ ...flushedTo(4), lastStart: { position: 1, isUnusual: false } })).toBe(
    "[1] start [2] 3 [4] flushed [5] 6",
  );
  expect(drawn(flushedTo(null), records[3])).toBe("[1,2] 3 [4,5] 4 5 6");
});

it("folds what the snapshot holds, unless some of it is damaged", () => {
  const view = withSnapshot(flushedTo(0), 3);
  expect(drawn(view)).toBe("[1,2,3] flushed [4,5] 6");
  expect(drawn(view, null, records.with(1, recordOf(2, { problem: "Broken." })))).toBe(
    "[1,2,3] [1] 2 3 flushed [4,5] 6",
  );
});

it("has no rule that belongs to another page", () => {
  expect(drawn(flushedTo(6), null, records.slice(0, 3))).toBe("[1,2] 3");
  expect(drawn(flushedTo(1), null, records.slice(3))).toBe("[4,5] 6");
});
