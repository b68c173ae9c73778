import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { tell } from "../../../main/terminal/print.ts";
import { ProgressLine } from "../../../main/terminal/progress.ts";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** What a command writes to standard error in its first second. */
async function writtenBy(isTTY: boolean): Promise<string[]> {
  const [written, before]: [string[], boolean] = [[], process.stderr.isTTY];
  onTestFinished(() => void (process.stderr.isTTY = before));
  process.stderr.isTTY = isTTY;
  vi.useFakeTimers();
  vi.spyOn(process.stderr, "write").mockImplementation((text) => written.push(String(text)) > 0);
  const progress = new ProgressLine();
  progress.show({ words: "Opening", share: null });
  vi.advanceTimersByTime(150);
  progress.show({ words: "Reading", share: 0.5 });
  progress.show({ words: "Reading", share: 0.6 });
  progress.show({ words: "Checking", share: null });
  tell("A note.");
  const waiting = progress.during("Waiting", new Promise((resolve) => setTimeout(resolve, 500)));
  await vi.runAllTimersAsync();
  await waiting;
  return written.map((text) => text.replace("\r\x1b[K", "<"));
}

it("shows each long step in a terminal, and removes it before other output", async () => {
  expect(await writtenBy(true)).toEqual(["<Reading (50 %)", "<Checking", "<", "A note.\n", "<Waiting", "<"]);
});

it("shows nothing elsewhere", async () => {
  expect(await writtenBy(false)).toEqual(["A note.\n"]);
});
