import { afterEach, expect, it, vi } from "vitest";
import { refusal, Refusals } from "../../../../main/worker/access/refusals.ts";

afterEach(() => vi.useRealTimers());

it("counts every refusal, and prints a few lines a minute", () => {
  vi.useFakeTimers();
  const lines: string[] = [];
  const refusals = new Refusals((line) => lines.push(line));
  for (let n = 0; n < 500; n++) refusals.add(refusal.noToken("read"), "10.0.0.1");
  expect(lines).toEqual(["A request from 10.0.0.1 was refused: it has no access token."]);
  for (let n = 0; n < 100; n++) refusals.add(refusal.unknownToken("read"), `10.0.1.${n}`);
  expect(lines).toHaveLength(8);

  vi.advanceTimersByTime(60_000);
  refusals.add(refusal.noToken("read"), "10.0.0.1");
  vi.advanceTimersByTime(120_000);
  expect(lines.slice(8)).toEqual(["The node refused 592 more requests within a minute.", lines[0]]);
  expect(refusals.metric().samples.slice(0, 3)).toEqual([
    { labels: { reason: "no_token" }, value: 501 },
    { labels: { reason: "unknown_token" }, value: 100 },
    { labels: { reason: "missing_right" }, value: 0 },
  ]);
});
