import { expect, it } from "vitest";
import {
  cutInside,
  cutSooner,
  withLongestBroken,
} from "../../../../shared/pictures/story/picture/shorter-labels.ts";

const linesOf = (...texts: string[]) =>
  texts.map((text) => ({ text, fill: "text", font: { size: 20, weight: 500 } }));
const cut = (...texts: string[]) =>
  cutSooner([{ lines: linesOf(...texts) }], 18)[0]!.lines.map(({ text }) => text);

it("cuts a line sooner that has lost its end", () => {
  expect(cut("output: The meeting is in the great…")).toEqual(["output: The meeti…"]);
});

it.each([
  ["whole words", ["restarted without its disk"]],
  ["the fate of a message", ["“news The meeting is in the gre…” to A: lost"]],
  ["the letters that tell a key from another", ["read customers/europe…1: The meeting is in…"]],
  [
    "two lines that would look the same",
    ["output: The meeting is on Monday a…", "output: The meeting is off"],
  ],
])("keeps %s", (_, texts) => expect(cut(...texts)).toEqual(texts));

it("breaks only the longest line, near its middle", () => {
  const broken = withLongestBroken(linesOf("ok", "write customers/europe…1 = green tea and milk"));
  expect(broken.map(({ text }) => text)).toEqual(["ok", "write customers/europe…1", "= green tea and milk"]);
  expect(withLongestBroken(linesOf("customers/europe…1"))).toEqual(linesOf("customers/europe…1"));
});

const inside = (...texts: string[]) =>
  cutInside([{ lines: linesOf(...texts) }])[0]!.lines.map(({ text }) => text);

it("shortens the stem of an abbreviated key, unless another key would look the same", () => {
  expect(inside("write customers/europe…1 = The meeting…224…", "read customers/europe…2")).toEqual([
    "write cust…1 = The meet…224…",
    "read cust…2",
  ]);
  const similar = ["write customers/europe…1 = a", "read customers/asia…1"];
  expect(inside(...similar)).toEqual(similar);
});
