/** Reads a diagram from its text as a person reads the picture: down the lanes and along the arrows. */
import type { DiagramFormat } from "./sessions.ts";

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

export const read = (format: DiagramFormat, text: string): Reading =>
  format === "tikz" ? readFigure(text) : readSequence(languages[format], text);

/** All its words, without spaces: a line may be broken anywhere. */
export const lettersOf = ({ notes, arrows }: Reading): string =>
  unspaced([...notes, ...arrows].map(({ words }) => words).join("|"));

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
      if (words.startsWith("(under way)")) reading.arrows.push({ tail: here, head: null, words });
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

const pointsIn = (line: string): [number, number][] =>
  [...line.matchAll(/(?<!\+)\((-?[\d.]+),(-?[\d.]+)\)/g)].map(([, x, y]) => [Number(x), Number(y)]);

/** Undoes the commands for ASCII, and leaves those for other letters. */
const printed = (tex: string): string =>
  tex
    .replace(/^\\(bfseries|slshape) /, "")
    .replaceAll(/\$\{?([<>|])\}?\$|\\([&#%_])|(-)\{\}/g, "$1$2$3")
    .replaceAll("\\texttt{\\char34}", '"');

/** The pictures of a long figure have the same coordinates. A message goes on where the picture before has left it. */
function readFigure(text: string): Reading {
  const reading: Reading = { lanes: [], arrows: [], notes: [] };
  const names = new Map<number, string>();
  const spotAt = ([x, y]: readonly [number, number]): Spot => ({ lane: names.get(x) ?? "", y });
  let leaving: { end: string; tail: Spot }[] = [];
  for (const picture of text.split("\\begin{tikzpicture}").slice(1)) {
    const lines = picture.split("\n").map((line) => line.trim());
    const bottom = pointsIn(lines.find((line) => line.startsWith("\\draw[lane]"))!)[1]![1];
    const entering = leaving;
    leaving = [];
    let label: { y: number; words: string[] } | null = null;
    const endLabel = (at: Spot | null) => {
      if (label === null) return;
      // Words belong to the mark at the height of their first line.
      const spot = at !== null && Math.abs(at.y - label.y) < 3 ? at : { lane: "", y: label.y };
      reading.notes.push({ ...spot, words: label.words.join("\n") });
      label = null;
    };
    for (const line of lines) {
      const [first, second] = pointsIn(line);
      const words = /^\\node.*?\) \{(.*)\};$/.exec(line)?.[1];
      if (words?.startsWith("\\bfseries")) names.set(first![0], printed(words));
      else if (words !== undefined) {
        const y = first![1] - 2.1;
        if (label !== null && Math.abs(y - label.y - label.words.length * 8.4) > 0.3) endLabel(null);
        (label ??= { y, words: [] }).words.push(printed(words));
      } else endLabel(line.startsWith("\\pic") ? spotAt(first!) : null);
      if (!/^\\draw\[(message|lost|under way),/.test(line)) continue;
      const place = entering.findIndex(({ end }) => end === String(first));
      const tail = place < 0 ? spotAt(first!) : entering.splice(place, 1)[0]!.tail;
      if (second![1] === bottom) leaving.push({ end: String(second), tail });
      else reading.arrows.push({ tail, head: names.has(second![0]) ? spotAt(second!) : null, words: "" });
    }
    endLabel(null);
  }
  return { ...reading, lanes: [...names.values()] };
}
