import { expect, it, onTestFinished, vi } from "vitest";
import { gestureRested, noteGesture } from "../../../renderer/base/gesture-rest.ts";

it.each([
  ["until a gesture has rested", 300, 400],
  ["for one second of an endless gesture", 5_000, 1_000],
])("work waits %s", async (_, gestureMs, waitedMs) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const start = performance.now();
  noteGesture();
  const waited = gestureRested().then(() => performance.now() - start);
  for (let at = 0; at <= gestureMs; at += 20) setTimeout(noteGesture, at);
  await vi.runAllTimersAsync();
  expect(await waited).toBe(waitedMs);
});
