/** Reads one line of a sketch, without regard to the other lines. */
import { suggestion } from "../../text/names.ts";
import type { Breakable, Problem } from "./types.ts";

export const settings = ["title", "lanes", "clocks", "caption", "cut", "ask", "answer"] as const;
export type Setting = (typeof settings)[number];

export interface Message extends Breakable {
  readonly kind: "message";
  readonly from: string;
  readonly to: readonly string[] | "all";
  readonly text: string;
  readonly way: "at once" | "later" | "lost";
  /** The name of its send. */
  readonly name?: string | undefined;
}

/** "Q receives m as q2". `text` is the name of the message or of its send. */
export interface Receipt {
  readonly kind: "receipt";
  readonly lane: string;
  readonly text: string;
  readonly name: string | undefined;
}

/** What a line says. Lanes are still the words that were written. */
export type Statement =
  | { readonly kind: "setting"; readonly name: Setting; readonly text: string }
  | ({ readonly kind: "lane"; readonly lane: string; readonly name: string } & Breakable)
  | ({
      readonly kind: "local" | "crash" | "restart";
      readonly lane: string;
      readonly text: string;
    } & Breakable)
  | Message
  | Receipt
  /** The end of a message that was left under way. */
  | { readonly kind: "arrival" | "loss"; readonly text: string }
  | { readonly kind: "blank" }
  | ({ readonly kind: "problem" } & Omit<Problem, "line">);

export const mistake = (message: string): Statement => ({ kind: "problem", level: "error", message });
export const remark = (message: string): Statement => ({ kind: "problem", level: "warning", message });

/** The same text with `_` for everything in quotes, so that no separator is found there. */
const masked = (text: string): string =>
  text.replaceAll(/"[^"]*"|“[^”]*”/g, ({ length }) => "_".repeat(length));

export const unquoted = (text: string): string =>
  text
    .trim()
    .replace(/^"([^"]*)"$|^“([^”]*)”$/, "$1$2")
    .trim();

/** The parts before and behind the first separator that is not in quotes, and the separator. */
function splitAt(text: string, separator: RegExp): readonly [string, string, string] | null {
  const found = separator.exec(masked(text));
  return (
    found && [text.slice(0, found.index).trim(), text.slice(found.index + found[0].length).trim(), found[0]]
  );
}

/** The names in a list with commas. */
export const namesIn = (list: string): string[] =>
  [...masked(list).matchAll(/[^,，、]+/g)]
    .map(({ index, 0: { length } }) => unquoted(list.slice(index, index + length)))
    .filter((name) => name !== "");

/** All arrows of Mermaid are understood. A word processor may have made a dash of the hyphens. */
const arrows = {
  both: /<<?--?>>?/,
  forward: /[-–—]{1,2}>>?|→|--?(?:\)|\|[\\/]|\\\\|\/\/)/,
  backward: /<--?(?!-)|←|(?:[\\/]\||\\\\|\/\/)--?/,
  lost: /(?<= )[-–—]{1,2}x(?= |$)/i,
  tightLost: /--?x(?=.)/,
} as const;

const faults: ReadonlyMap<string, "crash" | "restart"> = new Map([
  ["crash", "crash"],
  ["crashes", "crash"],
  ["restart", "restart"],
  ["restarts", "restart"],
]);

const forms = 'Write "P: a" for an event, or "P -> Q: m" for a message.';

const mixedForms =
  'These words are read as the name of a lane. A line that names a send or receive has no colon and no arrow: "P sends m to Q as p1".';

/** `line` has no space at its ends, and no two spaces in a row. */
export function statementsOf(line: string): Statement[] {
  if (line === "") return [{ kind: "blank" }];
  if (/^(#|%%|\/\/)/.test(line)) return [];
  const [, sign, name = ""] = /^(\.{3}|…|-x(?= |$)) ?(.*)$/.exec(line) ?? [];
  if (sign !== undefined) return [{ kind: sign === "-x" ? "loss" : "arrival", text: name }];
  const [head, text] = splitAt(line, /[:：]/) ?? [line, null];
  const setting = settings.find((each) => each === head.toLowerCase());
  if (setting !== undefined) return [{ kind: "setting", name: setting, text: text ?? "" }];
  const messages = messagesOf(head, text);
  if (messages === null && text === null) return [withoutColon(line)];
  const statements = messages ?? [onLane(head, text!)];
  return / (sends|receives|as) /.test(masked(head)) ? [...statements, remark(mixedForms)] : statements;
}

function onLane(head: string, text: string): Statement {
  const lane = unquoted(head);
  if (lane === "") return mistake(`The name of a lane is missing before the colon. ${forms}`);
  const [arrow] = /[=~]+>+|(?<= )>+(?= )/.exec(masked(head)) ?? [];
  if (arrow !== undefined) return mistake(`"${arrow}" is not an arrow. ${forms}`);
  const [before, behind] = [faults.get(head), faults.get(text)];
  if (before !== undefined && text !== "") return { kind: before, lane: unquoted(text), text: "" };
  return behind === undefined
    ? { kind: "local", lane, text: unquoted(text) }
    : { kind: behind, lane, text: "" };
}

function withoutColon(line: string): Statement {
  const [first = "", ...rest] = line.split(" ");
  const last = rest.at(-1) ?? "";
  const [before, behind] = [faults.get(first), faults.get(last)];
  const lane = unquoted(behind === undefined ? rest.join(" ") : line.slice(0, -last.length));
  const kind = behind ?? before;
  if (kind !== undefined && lane !== "") return { kind, lane, text: "" };
  if (settings.some((each) => each === first.toLowerCase()))
    return mistake(`A colon is missing after "${first}".`);
  const sentence = splitAt(line, / (sends|receives)(?= |$)/i);
  if (sentence !== null) return endOf(...sentence);
  const intended = last.length > 4 ? suggestion(last, ["crashes", "restarts"]) : "";
  return mistake(
    intended === "" ? `This line is not understood. ${forms}` : `This line is not understood${intended}`,
  );
}

/** One end of a message: "P sends m to Q as p1" or "Q receives m as q2". Beside an arrow, any word is part of a lane. */
function endOf(lane: string, rest: string, verb: string): Statement {
  const [object, written] = splitAt(rest, /(?<=^| )as(?= |$)(?!.* as )/i) ?? [rest];
  const name = written && unquoted(written.replace(dots, ""));
  if (name === "") return mistake('The name of the event is missing after "as".');
  if (unquoted(lane) === "") return mistake(`The name of a lane is missing before "${verb.trim()}".`);
  if (/receives/i.test(verb)) return { kind: "receipt", lane: unquoted(lane), text: unquoted(object), name };
  const [text, receivers] = splitAt(object, /(?<=^| )to (?!.* to )/i) ?? ["", ""];
  const message = messageOf(lane, receivers, null, false);
  return message.kind === "message"
    ? { ...message, text: unquoted(text), way: "later", name }
    : mistake('The receiver of this message is missing. Write it as in "P sends m to Q as p1".');
}

/** Splits "m from P". The sender is empty if none is named. */
export function withSender(written: string): readonly [text: string, sender: string] {
  const [text, sender] = splitAt(written, /(?<=^| )from (?!.* from )/i) ?? [written, ""];
  return [unquoted(text), unquoted(sender)];
}

/** Null when there is no arrow in `head`. */
function messagesOf(head: string, label: string | null): Statement[] | null {
  for (const [direction, arrow] of Object.entries(arrows)) {
    const parts = splitAt(head, arrow);
    if (parts === null) continue;
    // Mermaid has signs beside an arrow for the bars and dots that it draws on a lane.
    const [left, right] = [parts[0].replace(/ ?\(\)$/, ""), parts[1].replace(/^(\(\)|[+-])/, "")];
    if (
      Object.values(arrows)
        .slice(0, 4)
        .some((other) => other.test(masked(right)))
    )
      return [mistake("A line can have only one arrow. Write each message in a line of its own.")];
    const isLost = direction === "lost" || direction === "tightLost";
    if (direction !== "both")
      return [
        direction === "backward"
          ? messageOf(right, left, label, isLost)
          : messageOf(left, right, label, isLost),
      ];
    const note = remark("An arrow with two heads is drawn as two messages, one after the other.");
    return [messageOf(left, right, label, false), messageOf(right, left, label, false), note];
  }
  return null;
}

const dots = / ?(\.{3}|…)$/;

function messageOf(sender: string, receivers: string, label: string | null, isLost: boolean): Statement {
  const isLater = dots.test(label ?? receivers);
  const list = label === null ? receivers.replace(dots, "") : receivers;
  const [from, to, text] = [unquoted(sender), namesIn(list), unquoted(label?.replace(dots, "") ?? "")];
  if (from === "" || to.length === 0)
    return mistake(
      `The ${from === "" ? "sender" : "receiver"} of this message is missing. Write it as in "P -> Q: m".`,
    );
  const way = isLost ? "lost" : isLater ? "later" : "at once";
  return { kind: "message", from, to: list === "*" || list === "all" ? "all" : to, text, way };
}

/** A lane as a line must write it: in quotes, if it could be read as something else. */
export function spelled(word: string): string {
  const [first] = statementsOf(`${word}: a`);
  const isPlain =
    first?.kind === "local" && first.lane === word && !/[,，、;]|^(\*|all)$|^[+-]|[.…)]$/.test(word);
  return isPlain ? word : inQuotes(word);
}

export const inQuotes = (word: string): string => (word.includes('"') ? `“${word}”` : `"${word}"`);
