/** The words by which a cut, a question or a sentence refers to one item: "a", "send m1", "receive m1 at Q". */
import { suggestion } from "../../text/names.ts";
import { unquoted } from "./notation.ts";
import type { Item, Send } from "./types.ts";

/** The name that was written for the event itself, and not for its message. It may be empty. */
export const ownName = ({ kind, text, name = "" }: Item): string => (kind === "local" ? text : name);

/** A message without a name goes by that of its send. It may be empty. */
export const messageName = ({ text, name = "" }: Send): string => text || name;

/** " at p1" in a sentence about a send or receive that has a name. */
export const atEvent = ({ name }: Item): string => (name === undefined ? "" : ` at ${name}`);

/** The shortest words that `itemCalled` understands. */
export function nameOf(item: Item): string {
  const { kind, text, lane, name } = item;
  if (name !== undefined) return name;
  if (kind === "local") return text === "" ? `the event at ${lane.name}` : text;
  if (kind === "crash" || kind === "restart") return `the ${kind} of ${lane.name}`;
  if (text === "") return `the ${kind} at ${lane.name}`;
  return item.kind === "receive" && item.send.copies.length > 1
    ? `receive(${text}) at ${lane.name}`
    : `${kind}(${text})`;
}

const guessedLengthMax = 40;

/** The end of a sentence about a name that is not known: a similar one, or only the full stop. */
export const guessed = (written: string, names: readonly string[]): string =>
  (written.length <= guessedLengthMax && suggestion(written, names)) || ".";

const verbs = [
  ["send", /^(?:send|sending|sent|broadcast)(?: of | ?\((?=.*\)$)| )(.+?)\)?$|^(.+) (?:is )?sent$/i],
  [
    "receive",
    /^(?:receive|receiving|received|receipt|recv|arrival|deliver|delivery)(?: of | ?\((?=.*\)$)| )(.+?)\)?$|^(.+) (?:is )?(?:received|arrives|arrived)$/i,
  ],
] as const;

const isOn = ({ lane }: Item, name = "") => [lane.word, lane.name].includes(unquoted(name));

/** "receive p1" is the other end of the send p1. */
const namesAt = (item: Item) => [item.text, item.name, item.kind === "receive" ? item.send.name : undefined];

function fitting(phrase: string, items: readonly Item[]): readonly Item[] {
  if (items.some(({ name }) => name === unquoted(phrase)))
    return items.filter((item) => ownName(item) === unquoted(phrase));
  const exact = items.filter(({ text, kind }) => text === unquoted(phrase) && kind !== "crash");
  if (exact.length > 0) return exact;
  const [, what, where] = /^(.+) (?:at|on) (.+)$/.exec(phrase) ?? [];
  const onLane = items.filter((item) => isOn(item, where));
  if (what !== undefined && onLane.length > 0) return fitting(what, onLane);
  const plain = phrase.replace(/^(the )?(event |message )?/i, "");
  if (plain !== phrase) return fitting(plain, items);
  const [, restarted] = /^restart (?:of )?(.+)$/.exec(phrase) ?? [];
  if (restarted !== undefined)
    return items.filter((item) => item.kind === "restart" && isOn(item, restarted));
  return verbs.flatMap(([kind, pattern]) => {
    const [, behind, before] = pattern.exec(phrase) ?? [];
    const name = behind ?? before;
    return name === undefined
      ? []
      : items.filter((item) => item.kind === kind && namesAt(item).includes(unquoted(name)));
  });
}

/** The item, or a sentence that says why there is none. `bare`: what the name of a message means by itself. */
export function itemCalled(phrase: string, items: readonly Item[], bare: "send" | "neither"): Item | string {
  const all = fitting(phrase, items);
  const sends = all.filter(({ kind, name }) => kind !== "receive" || name === unquoted(phrase));
  const [first, second] = bare === "send" && sends.length > 0 ? sends : all;
  if (first === undefined) {
    const names = items.flatMap(({ text, name = "" }) => [text, name]).filter((text) => text !== "");
    return `No event is called "${phrase}"${guessed(phrase, names)}`;
  }
  if (second === undefined) return first;
  if (second.kind === "receive" && second.send === first && second.name !== unquoted(phrase))
    return `"${phrase}" is a message. Write "send ${first.text}" or "receive ${first.text}".`;
  return first.lane === second.lane
    ? `"${phrase}" fits the events in lines ${first.line} and ${second.line}. Give them different names.`
    : `"${phrase}" fits events on several lanes. Add the lane, as in "${phrase} at ${first.lane.word}".`;
}
