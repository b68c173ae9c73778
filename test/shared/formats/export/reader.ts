/** Reads a sequence diagram from its text as a person reads the picture: down the lanes and along the arrows. */
import { tikzPages } from "../../pictures/handouts/reader.ts";
import type { DiagramFormat, SequenceFormat } from "./sessions.ts";

/** A place on a lane. A greater `y` is further down. */
export interface Spot {
  readonly lane: string;
  readonly y: number;
}

export interface Reading {
  readonly lanes: string[];
  /** `head` is null for a message that is lost or under way. The tail of a numbered arrow is its note. */
  readonly arrows: { tail: Spot; head: Spot | null; words: string }[];
  /** Words that are not at one lane have the lane "". */
  readonly notes: (Spot & { words: string })[];
}

export const read = (format: SequenceFormat, text: string): Reading => readSequence(languages[format], text);

/** All the words of a diagram, without spaces: a line may be broken anywhere. */
export function lettersOf(format: DiagramFormat, text: string): string {
  if (format === "tikz")
    return unspaced(
      tikzPages(text)
        .flatMap(({ words }) => words.map((word) => word.text))
        .join(""),
    );
  const { notes, arrows } = read(format, text);
  return unspaced([...notes, ...arrows].map(({ words }) => words).join("|"));
}

export const unspaced = (words: string): string => words.replaceAll(/\s/g, "");

const languages = {
  mermaid: {
    lane: /^ +participant (?<id>\w+) as (?<words>.*)$/,
    note: /^ +Note over (?<id>[\w,]+): (?<words>.*)$/,
    arrow: /^ +(?<id>\w+)(?<dashed>-)?-(?:>>|(?<lost>x))(?<to>\w+): (?<words>.*)$/,
    shown: (text: string) =>
      text.replaceAll("<br/>", "\n").replaceAll(/#(\d+);/g, (_, code) => String.fromCodePoint(Number(code))),
  },
  plantuml: {
    lane: /^ +participant "(?<words>.*)" as (?<id>\w+)$/,
    note: /^ +rnote over (?<id>\w+(?:, \w+)?)(?: #\w+)? : (?<words>.*)$/,
    arrow: /^ +(?<id>\w+) -(?:\[#\w+\])?(?<dashed>-)?>(?<lost>x)? (?<to>\w+)(?: : (?<words>.*))?$/,
    shown: (text: string) =>
      text
        .replaceAll("\\n", "\n")
        .replaceAll(/<U\+(\w{4})>/g, (_, code) => String.fromCodePoint(Number(`0x${code}`))),
  },
};

function readSequence(language: (typeof languages)["mermaid"], text: string): Reading {
  const reading: Reading = { lanes: [], arrows: [], notes: [] };
  const [names, numbered] = [new Map<string, string>(), new Map<string, Spot>()];
  for (const [y, line] of text.split("\n").entries()) {
    const [lane, note, arrow] = [language.lane, language.note, language.arrow].map(
      (each) => each.exec(line)?.groups,
    );
    const { id = "", words: written = "" } = lane ?? note ?? arrow ?? {};
    const [words, here] = [language.shown(written), { lane: names.get(id) ?? "", y }];
    if (lane) names.set(id, words);
    if (note) {
      reading.notes.push({ ...here, words });
      for (const [, number] of words.matchAll(/^\((\d+)\) sends/gm)) numbered.set(number!, here);
      if (words.startsWith("(in flight)")) reading.arrows.push({ tail: here, head: null, words });
    }
    if (!arrow) continue;
    const tail = arrow["dashed"] ? numbered.get(/^\((\d+)\)/.exec(words)![1]!) : here;
    if (tail?.lane !== here.lane) throw new Error(`No note above tells where this arrow begins: ${line}`);
    // A message to oneself leaves above its head.
    const head = arrow["lost"] ? null : { lane: names.get(arrow["to"]!)!, y: y + 0.5 };
    reading.arrows.push({ tail, head, words });
  }
  return { ...reading, lanes: [...names.values()] };
}
