import { expect, it } from "vitest";
import { foundIn } from "../../../../renderer/shell/search/passages.ts";

const passages = [
  { heading: "Scattered", text: "The last node got the write." },
  { heading: "In the text", text: "It uses last-write-wins." },
  { heading: "In the summary", summary: "When the last write is lost" },
  { heading: "Last write wins" },
  { heading: "Linearizability", text: "Each key is a register, such as the cart." },
].map((passage) => ({ chapter: "", summary: "", text: "", ...passage }));

const headingsFor = (typed: string) => foundIn(passages, typed).map(({ heading }) => heading);

it("ranks a heading before a summary, a text, and scattered words", () => {
  expect(headingsFor("last write")).toEqual([
    "Last write wins",
    "In the summary",
    "In the text",
    "Scattered",
  ]);
});

it.each(["linearizable", "LINEAR", "registers", "(register"])("finds a word by “%s”", (typed) => {
  expect(headingsFor(typed)).toEqual(["Linearizability"]);
});

it.each(["", "la", "***", "izab", "last register", "key:cart"])("finds nothing for “%s”", (typed) => {
  expect(headingsFor(typed)).toEqual([]);
});
