import { describe, expect, it } from "vitest";
import { problemsOf, read, sample } from "./logs.ts";

const pattern = String.raw`^(?<host>\w+) (?<clock>{.*}) (?<event>\w+) (?<date>.*)`;

/** A time is given as "time" or "host|time". */
function linesOf(times: readonly string[]) {
  const counts = new Map<string, number>();
  return times.map((written, index) => {
    const [time, host = "a"] = written.split("|").toReversed() as [string, string?];
    counts.set(host, (counts.get(host) ?? 0) + 1);
    return { host, count: counts.get(host)!, name: `E${index}`, time };
  });
}

const logOf = (times: readonly string[]) =>
  linesOf(times)
    .map(({ host, count, name, time }) => `${host} {"${host}":${count}} ${name} ${time}\n`)
    .join("");

const readers = {
  "a log": (times: readonly string[]) => read(logOf(times), { pattern }),
  "JSON Lines": (times: readonly string[]) =>
    read(
      linesOf(times)
        .map(
          ({ host, name, time }) =>
            `{"node":"${host}","name":"${name}","at":${/^[\d.]+$/.test(time) ? time : JSON.stringify(time)}}\n`,
        )
        .join(""),
    ),
};

const noon = Date.UTC(2025, 0, 31, 12);

describe.each(Object.entries(readers))("times in %s", (_, readTimes) => {
  function timesOf(times: readonly string[]) {
    const execution = readTimes(times);
    const at = times.map((_time, index) => execution.events.find(({ name }) => name === `E${index}`)!.at);
    return { at, since: at.map((each) => each - at[0]!), notes: problemsOf(execution) };
  }

  it("are read in every usual form", () => {
    const forms = {
      0: [
        "1738324800",
        "20250131120000",
        "20250131T120000Z",
        "2025-01-31T13:00+01",
        "2025-01-31t12:00:00z",
        "Fri Jan 31 12:00:00 UTC 2025",
        "Fri Jan 31 04:00:00 PST 2025",
        "Fri Jan 31 12:00:00 2025",
        "Fri, 31 Jan 2025 12:00:00 GMT",
        "Friday, 31-Jan-25 13:00:00 CET",
        "[31/Jan/2025:07:00:00 -0500]",
        "Jan 31, 2025 12:00:00\u202FPM",
        "January 31st, 2025 at 12:00 p.m.",
        "1/31/2025 12:00:00 PM",
        "2025-02-01 12:00:00 AM +1200",
        "Fri Jan 31 2025 17:30:00 GMT+0530 (India Standard Time)",
      ],
      250: [
        "1738324800.25",
        "1738324800,25",
        "1.73832480025e9",
        "1738324800250",
        "1738324800250000",
        "1738324800250000000",
        "1738324800.25 s",
        "20250131120000250",
        "2025-01-31 12:00:00,250",
        "2025/01/31 12:00:00.250000",
        "2025-01-31 13:00:00.25 +0100 CET m=+0.000120001",
        "2025-01-31T13:00:00.250+01:00[Europe/Paris]",
        "01/31/2025 12:00:00.250",
        "31/01/2025 12:00:00.250",
        "31.01.2025 12:00:00,25",
        "31.1.25 12:00:00:250",
        "31-Jan-2025 12:00:00.250",
      ],
    };
    for (const [ms, times] of Object.entries(forms))
      for (const time of times)
        expect(timesOf([time]), time).toMatchObject({ at: [noon + Number(ms)], notes: [] });
  });

  it.each([
    [
      ["Jan  9 23:59:59", "Jan 10 00:00:01"],
      [0, 2_000],
    ],
    [
      ["Feb 28 12:00:00", "Feb 29 12:00:00"],
      [0, 86_400_000],
    ],
    [
      ["I0131 12:00:00.000000", "W0131 12:00:00.001500"],
      [0, 1.5],
    ],
    [
      ["01-31 12:00:00.100", "01-31 12:00:01.100"],
      [0, 1_000],
    ],
    [
      ["11:59:59 AM", "12:00:01 PM"],
      [0, 2_000],
    ],
    [
      ["12/01/2025 23:59:59", "13/01/2025 00:00:01"],
      [0, 2_000],
    ],
    [
      ["01.02.2025 23:59:59", "02.02.2025 00:00:01"],
      [0, 2_000],
    ],
    [
      ["03/03/2025 12:00:00", "03/03/2025 12:00:01"],
      [0, 1_000],
    ],
    [
      ["09:00:00", "b|22:00:00"],
      [0, 13 * 3_600_000],
    ],
    [
      ["0", "2.5", "40"],
      [0, 2.5, 40],
    ],
    [
      ["1500us", "2 s"],
      [0, 1_998.5],
    ],
  ])("%j need no guess", (times, since) => expect(timesOf(times)).toMatchObject({ since, notes: [] }));

  it.each([
    [["23:59:59", "00:00:01"], [0, 2_000], /line 2,.* in the next day/],
    [["23:59:59", "b|00:00:01"], [0, 2_000], /line 2,.* in the next day/],
    [
      ["20:00:00", "09:00:00", "08:00:00 PM", "01:00:00"],
      [0, 13, 24, 29].map((hours) => hours * 3_600_000),
      /line 2, .* and 1 more/,
    ],
    [["Dec 31 23:59:59", "Jan  1 00:00:01"], [0, 2_000], /line 2,.* in the next year/],
    [
      ["01/02/2025 12:00:00", "01/02/2025 12:00:05"],
      [0, 5_000],
      /line 1,.* 01\/02\/2025 was read with the month first, but may begin with the day: to remove the ambiguity/,
    ],
    [["01/02/2025 23:59:59", "02/02/2025 00:00:01"], [0, 2_000], /was read with the day first/],
    [["25/01/30 23:59:59", "25/01/31 00:00:01"], [0, 2_000], /was read with the year first/],
    [["2025-01-31 12:00:00 UTC", "2025-01-31 12:00:01 IST"], [0, 1_000], /line 2,.* no known zone/],
    [["999999999", "1000000001"], [0, 2], /line 2,.* read as milliseconds/],
  ])("%j are read with a note about the guess", (times, since, note) =>
    expect(timesOf(times)).toMatchObject({ since, notes: [expect.stringMatching(note)] }),
  );

  it.each([
    "yesterday",
    "2025-02-30 12:00:00",
    "2025-13-01 12:00:00",
    "2025-01-31 25:00:00",
    "31 janvier 2025 12:00",
    "12:00:05",
    "-5",
  ])("%s is named with its line, and its event is kept", (time) =>
    expect(timesOf(["2025-01-31 12:00:00", time])).toMatchObject({
      since: [0, 0],
      notes: [
        expect.stringMatching(`line 2, .*: the time "${time}" was not understood.* write all times like`),
      ],
    }),
  );
});

it.each([
  ["american-dates.log", noon],
  ["time-of-day.log", 12 * 3_600_000],
  ["seconds-since-1970.jsonl", 1_735_732_800_250],
])("%s has an answer after five seconds", (name, at) =>
  expect(read(sample(name))).toMatchObject({ events: [{ at }, { at: at + 5_000 }], notes: [] }),
);

it.each([
  [String.raw`(?<date>(?<day>\d+).*)`, Date.UTC(2025, 1, 1, 12)],
  [String.raw`(?<date>(?<month>\d+)/(?<day>\d+)\S+) (?<time>.*)`, Date.UTC(2025, 0, 2, 12)],
  [String.raw`(?<date>(?<month>\d+)\S+) (?<timestamp>.*)`, Date.UTC(2025, 0, 2, 12)],
])("the groups in %s tell the order of a date", (groups, at) =>
  expect(
    read(logOf(["01/02/2025 12:00:00"]), { pattern: pattern.replace("(?<date>.*)", groups) }),
  ).toMatchObject({ events: [{ at }], notes: [] }),
);

it("keeps the milliseconds of an exported event, whatever their size", () => {
  const event = { id: 1, node: "a", life: 1, seq: 1, op: "internal", name: "Late", at: 2e9 };
  expect(read(JSON.stringify(event)).events[0]!.at).toBe(2e9);
});
