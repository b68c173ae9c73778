import { describe, expect, it } from "vitest";
import { duration, offset, settingDuration } from "../../../shared/text/duration.ts";
import { parseDuration } from "../../../shared/text/parse-duration.ts";

describe("a length of time", () => {
  it.each([
    ["250ms", 250],
    ["1.5s", 1_500],
    ["0.5s", 500],
    [".5s", 500],
    ["5 s", 5_000],
    [" 5s ", 5_000],
    ["5S", 5_000],
    ["5 sec", 5_000],
    ["2m", 120_000],
    ["2 min", 120_000],
    ["1m30s", 90_000],
    ["1h 30m", 5_400_000],
    ["24h", 86_400_000],
    ["2 days", 172_800_000],
    ["2w", 1_209_600_000],
    ["500us", 0.5],
    ["500µs", 0.5],
    ["7", 7],
  ])("%j is %d ms", (text, ms) => expect(parseDuration(text)).toBe(ms));

  it.each([
    "",
    " ",
    "soon",
    "s",
    "1e3ms",
    "-1s",
    "0,5s",
    "0:05",
    "5 000",
    "1m 30",
    "30s1m",
    "1s1s",
    "5s.",
    "5y",
  ])("%j is not one", (text) => expect(parseDuration(text)).toBeNull());
});

describe("in a schema", () => {
  it("is a number of milliseconds, or what a text says", () => {
    expect(duration.parse(500)).toBe(500);
    expect(duration.parse("5 s")).toBe(5_000);
    expect(offset.parse("-5s")).toBe(-5_000);
  });

  it("ends after a day in a scenario, and after a year in a setting", () => {
    expect(duration.safeParse("25h").error?.issues[0]?.message).toBe("must be at most 24h");
    expect(settingDuration.parse("30d")).toBe(2_592_000_000);
    expect(settingDuration.safeParse("400d").error?.issues[0]?.message).toBe("must be at most a year");
    expect(duration.safeParse(-1).error?.issues[0]?.message).toBe("cannot be negative");
  });
});
