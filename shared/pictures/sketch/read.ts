/** Splits the text of a sketch into lines, and reads each one in the notation of sketches or in Mermaid's. */
import { escapeLine } from "../../text/escape.ts";
import { endOfSettings, mermaidStatementsOf, otherDiagram } from "./mermaid.ts";
import { mistake, type Statement, statementsOf, unquoted, withSender } from "./notation.ts";

export type Numbered<Each = Statement> = Each & { readonly line: number };

const lineLengthMax = 500;

export const linesOf = (text: string): string[] => text.split(/\r\n|\n|\r/);

/** Word processors and right-to-left keyboards add signs that nobody sees. They would make two lanes of one name. */
export const tidied = (line: string): string =>
  line
    .replaceAll(/[\u061C\u200B\u200E\u200F\uFEFF]/g, "")
    .replaceAll(/\s+/g, " ")
    .trim()
    .normalize("NFC");

const isFence = (line: string): boolean => /^(```|~~~)/.test(line);

export function readLines(text: string): Numbered[] {
  if (text.includes("\0")) {
    const line = linesOf(text.slice(0, text.indexOf("\0"))).length;
    return [{ ...mistake("This is not plain text. Save the file as UTF-8, and open it again."), line }];
  }
  const lines = linesOf(text).map(tidied);
  const isMermaid = lines.some((line) => /^(sequenceDiagram\b|participant [^:]+$)/i.test(line));
  const first = lines.findIndex((line) => line !== "" && !isFence(line));
  const read: Numbered[] = [];
  let end: RegExp | null = null;
  for (const [index, written] of lines.entries()) {
    const line = index + 1;
    const other = otherDiagram(written);
    if (other !== null) return [...read, { ...other, line }];
    if (written.length > lineLengthMax) {
      read.push({ ...mistake(`This line is too long: a line can have ${lineLengthMax} characters.`), line });
    } else if (end !== null) {
      if (written.startsWith("title:"))
        read.push({ kind: "setting", name: "title", text: unquoted(written.slice(6)), line });
      if (end.test(written)) end = null;
    } else if (
      !isFence(written) &&
      (end = isMermaid ? endOfSettings(written, index === first) : null) === null
    ) {
      for (const statement of (isMermaid ? mermaidStatementsOf : statementsOf)(escapeLine(written)))
        read.push({ ...statement, line });
    }
  }
  return isMermaid ? withNumberedSends(withDotsAsText(read)) : read;
}

/** In Mermaid, "Loading..." is only text. The dots leave a message under way only if a line ends its way. */
function withDotsAsText(read: readonly Numbered[]): Numbered[] {
  const ended = new Set(
    read.flatMap((each) =>
      each.kind === "arrival" || each.kind === "loss" || each.kind === "receipt"
        ? [each.text, each.text.replace(/(^| )at .*/, ""), withSender(each.text)[0]]
        : [],
    ),
  );
  return read.map((each) =>
    each.kind === "message" && each.way === "later" && each.name === undefined && !ended.has(each.text)
      ? {
          ...each,
          way: "at once",
          text: `${each.text}…`,
          lines: each.lines?.with(-1, `${each.lines.at(-1)}…`),
        }
      : each,
  );
}

const numberedSends = /\s?\(\d+\)\ssends\s.*/s;

/** In the lab's own export, the arrow "(1) m" was sent at the note "(1) sends …" on its sender's lane. */
function withNumberedSends(read: readonly Numbered[]): Numbered[] {
  const notes = new Map<string, Numbered[]>();
  const groups = read.map((each): Numbered[] => {
    if (each.kind === "local") {
      const group: Numbered[] = [each];
      for (const [, number] of each.text.matchAll(/(\(\d+\)) sends /g))
        notes.set(`${number} ${each.lane}`, group);
      return group;
    }
    if (each.kind !== "message" || each.way === "later" || each.to[0] === each.from) return [each];
    const note = notes.get(`${/^\(\d+\)/.exec(each.text)?.[0]} ${each.from}`);
    if (note === undefined) return [each];
    note.push({ ...each, way: "later", line: note[0]!.line });
    return [{ kind: each.way === "lost" ? "loss" : "arrival", text: each.text, line: each.line }];
  });
  return groups.flatMap(([first, ...sends]) => {
    if (first?.kind !== "local" || sends.length === 0) return first!;
    const text = first.text.replace(numberedSends, "");
    const lines = first.lines?.join("\n").replace(numberedSends, "").split("\n");
    return text === "" ? sends : [{ ...first, text, lines }, ...sends];
  });
}
