import { expect, it } from "vitest";
import { firstSeen, nextSeen } from "../../../renderer/storage/loss.ts";
import type { NodeStorage } from "../../../shared/contract/storage.ts";
import { storageOf } from "./sample.ts";

const running = (last: number, position = 0): NodeStorage => ({
  ...storageOf([], { last }),
  lastStart: { position, isUnusual: false },
});
const down = (last: number): NodeStorage => ({ ...storageOf([], { last }), source: "files" });
const lossAfter = (...views: NodeStorage[]) => views.reduce(nextSeen, firstSeen(running(1))).loss;

it("tells what a power cut has taken, until the start after the next one", () => {
  const cut = [running(63), down(60)];
  const notice = "Its log had reached record 63, and then ended at 60.";
  expect(lossAfter(...cut)).toBe(notice);
  expect(lossAfter(...cut, down(60), running(61, 60), running(70, 60))).toBe(notice);
  expect(lossAfter(...cut, running(70, 60), running(71, 70))).toBeNull();
  expect(lossAfter(running(63), down(0))).toBe("Its log had reached record 63, and was then empty.");
});

it("tells of no loss after a kill, after the files are put right, or for a log in memory", () => {
  expect(lossAfter(running(63), down(65))).toBeNull();
  expect(lossAfter(running(63), down(60), down(63))).toBeNull();
  expect(lossAfter(running(63), { ...down(0), kinds: { ...down(0).kinds, log: "memory" } })).toBeNull();
});
