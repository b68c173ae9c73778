import { expect, it } from "vitest";
import { bytesText, elapsed, groupedCount, minutesText, plural } from "../../../renderer/base/format.ts";

it("writes sizes, counts and times for people", () => {
  expect(bytesText(12)).toBe("12 B");
  expect(bytesText(340_000)).toBe("340 kB");
  expect(bytesText(1_234_000)).toBe("1.2 MB");
  expect(groupedCount(1_234_567)).toBe("1,234,567");
  expect(plural(1, "event")).toBe("1 event");
  expect(plural(2, "event")).toBe("2 events");
  expect(elapsed(0, 1)).toBe("0.000 s");
  expect(elapsed(62_345, 1)).toBe("1:02.345");
  expect(elapsed(7_865_120, 1)).toBe("2:11:05.120");
});

it("rounds milliseconds as the cursor does, and keeps coarser times in their second", () => {
  for (const ms of [892.4, 892.5, 892.6, 999.6, 1_000.5])
    expect(minutesText(ms, 3)).toBe(`0:0${elapsed(ms, 1).replace(" s", "")}`);
  expect([0, 1, 2, 3].map((digits) => minutesText(59_999.6, digits))).toEqual([
    "0:59",
    "0:59.9",
    "0:59.99",
    "1:00.000",
  ]);
});
