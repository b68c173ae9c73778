/** Narrower labels for a crowded slide. They are tried before a label is dropped. */
import { ellipsise } from "../../../text/abbreviate.ts";
import type { TextRun } from "../../drawing/text.ts";

/** An ellipsis before the end stands in a key or a value whose further letters tell it from another. */
const hasLostOnlyItsEnd = (text: string): boolean => /^[^…]*…$/u.test(text);

/** Cuts the lines sooner that have lost their end already. Two that would look the same stay as they are. */
export function cutSooner<Label extends { readonly lines: readonly TextRun[] }>(
  labels: readonly Label[],
  lettersMax: number,
): Label[] {
  const texts = new Set(labels.flatMap(({ lines }) => lines.map(({ text }) => text)));
  const byForm = Map.groupBy(texts, (text) => ellipsise(text, lettersMax));
  const cut = (line: TextRun): TextRun => {
    const form = ellipsise(line.text, lettersMax);
    return hasLostOnlyItsEnd(line.text) && byForm.get(form)!.length === 1 ? { ...line, text: form } : line;
  };
  return labels.map((label) => ({ ...label, lines: label.lines.map(cut) }));
}

/** The part of a word before an ellipsis that further letters follow. */
const stem = /[^\s…]+(?=…[^\s…])/gu;
const stemLettersMax = 4;

const formOf = (whole: string): string => Array.from(whole).slice(0, stemLettersMax).join("");

/** Shortens the stems, and keeps the letters after them. Two stems that would look the same stay as they are. */
export function cutInside<Label extends { readonly lines: readonly TextRun[] }>(
  labels: readonly Label[],
): Label[] {
  const stems = new Set(labels.flatMap(({ lines }) => lines.flatMap(({ text }) => text.match(stem) ?? [])));
  const byForm = Map.groupBy(stems, formOf);
  const cut = (line: TextRun): TextRun => ({
    ...line,
    text: line.text.replaceAll(stem, (whole) =>
      byForm.get(formOf(whole))!.length === 1 ? formOf(whole) : whole,
    ),
  });
  return labels.map((label) => ({ ...label, lines: label.lines.map(cut) }));
}

/** Breaks the longest line at the space nearest to its middle. */
export function withLongestBroken(lines: readonly TextRun[]): readonly TextRun[] {
  const longest = lines.toSorted((a, b) => b.text.length - a.text.length)[0]!;
  const { text } = longest;
  const offCentre = (place: number): number => Math.abs(place - text.length / 2);
  const [space] = [...text.matchAll(/ /g)]
    .map(({ index }) => index)
    .sort((a, b) => offCentre(a) - offCentre(b));
  if (space === undefined) return lines;
  const halves = [text.slice(0, space), text.slice(space + 1)].map((half) => ({ ...longest, text: half }));
  return lines.toSpliced(lines.indexOf(longest), 1, ...halves);
}
