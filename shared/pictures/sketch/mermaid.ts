/**
 * Reads the lines of Mermaid's `sequenceDiagram` that the notation of sketches does not have itself. A note at one
 * participant is an event, and a note across several is a caption. What only changes the look is skipped.
 */
import { mistake, namesIn, remark, type Statement, statementsOf, unquoted } from "./notation.ts";
import type { Breakable } from "./types.ts";

const named: ReadonlyMap<string, string> = new Map(
  Object.entries({
    quot: '"',
    amp: "&",
    lt: "<",
    gt: ">",
    nbsp: " ",
    semi: ";",
    num: "#",
    hearts: "♥",
    infin: "∞",
  }),
);

const lineBreak = / ?<br ?\/?> ?/gi;

/** Mermaid writes a sign as `#59;` or `#amp;`, and a new line as `<br>`. */
const decoded = (text: string): string =>
  text
    .replace(/^(no)?wrap: ?/, "")
    .replaceAll(lineBreak, " ")
    .replaceAll(/#(\w+);/g, (written, code: string) => {
      const isSign = /^\d+$/.test(code) && Number(code) >= 32 && Number(code) <= 0x10_ff_ff;
      return isSign ? String.fromCodePoint(Number(code)) : (named.get(code) ?? written);
    });

function breaksIn(text: string): Breakable {
  const lines = text
    .split(lineBreak)
    .map(decoded)
    .filter((line) => line !== "");
  return lines.length > 1 ? { lines } : {};
}

const looks =
  /^(sequenceDiagram|end|(autonumber|activate|deactivate|rect|box)( [^:]*)?|(links?|properties|details) [^:>]+:.*|acc(Title|Descr) ?:.*)$/i;

const once = "A sketch shows one run, so the lines of this block are drawn once.";
const inTurn =
  "A sketch shows one run, so all branches are drawn one after the other. Delete those that do not happen.";
const inOrder =
  'The parallel parts are drawn one after the other. To let messages cross, end one with "..." and let it arrive later.';
const blocks: ReadonlyMap<string, string | null> = new Map(
  Object.entries({
    loop: once,
    opt: once,
    break: once,
    critical: once,
    alt: inTurn,
    else: null,
    option: inTurn,
    par: inOrder,
    par_over: inOrder,
    and: null,
  }),
);

/** The statements of a line behind `sequenceDiagram`. The notation of sketches works there too. */
export function mermaidStatementsOf(line: string): Statement[] {
  const own = statementsOf(line);
  if (own.length === 0 || own[0]!.kind === "blank") return own;
  if (own[0]!.kind === "setting") return own.map(withSigns);
  return line
    .split(/(?<!#\w{1,8});/)
    .map((part) => part.trim())
    .filter((part) => part !== "")
    .flatMap((part) => keywordOf(part) ?? statementsOf(part))
    .map(withSigns);
}

function withSigns(statement: Statement): Statement {
  if (statement.kind === "lane")
    return { ...statement, name: decoded(statement.name), ...breaksIn(statement.name) };
  if (!("text" in statement)) return statement;
  // The lab's own export adds this word.
  const isLost = statement.kind === "message" && statement.way === "lost";
  const text = isLost ? statement.text.replace(/ ?\(lost\)$/, "") : statement.text;
  return { ...statement, text: decoded(text), ...breaksIn(text) };
}

function keywordOf(line: string): Statement[] | null {
  const declared = /^(?:create )?(?:participant|actor) (.+?)(?: ?@\{(.*)\})?(?: as (.+))?$/i.exec(line);
  if (declared !== null) {
    const [, lane = "", options = "", alias = /alias"? ?: ?"([^"]+)"/.exec(options)?.[1] ?? lane] = declared;
    return [{ kind: "lane", lane: unquoted(lane), name: unquoted(alias) }];
  }
  const [, over, text = ""] = /^note (?:over|left of|right of) ([^:]+): ?(.*)$/i.exec(line) ?? [];
  if (over !== undefined) {
    const [lane, ...others] = new Set(namesIn(over));
    return [
      lane === undefined || others.length > 0
        ? { kind: "setting", name: "caption", text }
        : { kind: "local", lane, text },
    ];
  }
  const [first = "", second = ""] = line.split(" ");
  // A lane may be called "box" or "loop" too.
  if (/^[-<→]/.test(second)) return null;
  const word = first.toLowerCase();
  if (looks.test(line)) return [];
  if (word === "title") return [{ kind: "setting", name: "title", text: line.slice(first.length).trim() }];
  if (word === "destroy")
    return [remark(`"destroy" is skipped. To end the lane, write "${second} crashes" after its last event.`)];
  const sentence = blocks.get(word);
  return sentence === undefined
    ? null
    : sentence === null
      ? []
      : [remark(`"${word}" has no meaning here. ${sentence}`)];
}

/** The first line of a diagram of another kind. */
export function otherDiagram(line: string): Statement | null {
  const [, kind] =
    /^((?:flowchart|graph)(?= (?:TD|TB|BT|LR|RL)\b)|\w+Diagram(?=(?:-v2)?$)|gantt$|gitGraph$)/.exec(line) ??
    [];
  return kind === undefined || kind === "sequenceDiagram"
    ? null
    : mistake(`Mermaid's "${kind}" cannot be read. Only a "sequenceDiagram" can be pasted.`);
}

/** The last line of a block that begins with `line` and has settings for Mermaid; null for any other line. */
export function endOfSettings(line: string, isFirst: boolean): RegExp | null {
  if (line === "---" && isFirst) return /^---$/;
  if (line.startsWith("%%{") && !line.endsWith("}%%")) return /\}%%$/;
  return /^accDescr ?\{[^}]*$/.test(line) ? /\}$/ : null;
}
