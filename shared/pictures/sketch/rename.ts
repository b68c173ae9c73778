/**
 * Names the events of a sketch for somebody who draws with the mouse. A message with a named end is written anew, with a
 * line for each end. An edit that would change anything but names is refused.
 */
import { type Edit, indentOf, joined, outlineOf, takenNames } from "./edit.ts";
import { ownName } from "./names.ts";
import { inQuotes, settings, spelled } from "./notation.ts";
import { isError, parseSketch } from "./parse.ts";
import { linesOf, tidied } from "./read.ts";
import type { Item, Send, Sketch } from "./types.ts";

/** Names the item with this index. An empty name takes its name away. */
export function withName(text: string, index: number, written: string): Edit {
  const { sketch } = parseSketch(text);
  const item = sketch.items[index];
  const name = tidied(written);
  if (item === undefined || item.kind === "crash" || item.kind === "restart")
    return { refusal: "Only a local event, a send or a receive can have a name." };
  if (name === ownName(item)) return { text, line: item.line };
  if (name !== "" && takenNames(sketch).includes(name))
    return { refusal: `The sketch already has the name "${name}". Choose another one.` };
  return renamed(text, sketch, new Map([[item, name]]));
}

/**
 * Names sends and receives as Lamport does: q2 is the second event of Q. Those that have a name keep it. `line`: only
 * the ends of the message that is sent there.
 */
export function withNamedEnds(text: string, line?: number): Edit {
  const { sketch } = parseSketch(text);
  const taken = new Set(takenNames(sketch));
  const names = new Map<Item, string>();
  const events = sketch.items.filter(({ kind }) => kind !== "crash");
  for (const [{ word }, own] of Map.groupBy(events, ({ lane }) => lane)) {
    const prefix = word.toLowerCase().replace(/\d$/, "$&.");
    for (const [index, item] of own.entries()) {
      const send = sendOf(item);
      if (send === null || item.name !== undefined || (line !== undefined && send.line !== line)) continue;
      let number = index + 1;
      while (taken.has(prefix + number)) number += 1;
      taken.add(prefix + number);
      names.set(item, prefix + number);
    }
  }
  return renamed(text, sketch, names);
}

const sendOf = (item: Item): Send | null =>
  item.kind === "send" ? item : item.kind === "receive" ? item.send : null;

const keywords = new RegExp(`^(sends|receives|to|as|all|crash(es)?|restarts?|${settings.join("|")})$`, "i");

/** A name as a sentence must write it. */
const word = (name: string): string =>
  /^([\p{L}\p{N}_$']|\b\.\b)*$/u.test(name) && !keywords.test(name) ? name : inQuotes(name);

const sentence = (words: readonly string[], name = ""): string =>
  [...words, name && `as ${word(name)}`].filter((each) => each !== "").join(" ");

type Rewritten = readonly [line: number, text: string];

/** The lines of a message: its send, and then how it ends for each receiver. */
function linesOfMessage({ items }: Sketch, send: Send, nameOf: (item: Item) => string): Rewritten[] {
  const called = word(nameOf(send) || send.text);
  const receivers = send.copies.map(({ to }) => word(to.word)).join(", ");
  const ends = send.copies.flatMap(({ to, endLine }): Rewritten[] => {
    if (endLine === undefined) return [];
    const receive = items.find((item) => item.lane === to && sendOf(item) === send);
    return receive === undefined
      ? [[endLine, sentence(["-x", called, "at", word(to.word)])]]
      : [[endLine, sentence([word(to.word), "receives", called], nameOf(receive))]];
  });
  return [
    [
      send.line,
      sentence(
        [word(send.lane.word), "sends", word(send.lines?.join("<br>") ?? send.text), "to", receivers],
        nameOf(send),
      ),
    ],
    ...ends,
  ];
}

/** The events that the cut and the question speak of. */
function subjectsOf({ items, cut, question }: Sketch): string {
  const pair = question?.topic.kind === "order" ? question.topic.pair : [];
  return [...(cut?.last ?? []), ...pair].map((item) => items.indexOf(item)).join();
}

function renamed(text: string, sketch: Sketch, names: ReadonlyMap<Item, string>): Edit {
  const mistake = parseSketch(text).problems.find(isError);
  if (mistake !== undefined) return { refusal: `Line ${mistake.line} has a mistake. Correct it first.` };
  const nameOf = (item: Item) => names.get(item) ?? ownName(item);
  const changed = [...new Set(names.keys().map((item) => sendOf(item) ?? item))];
  const rewritten = changed.flatMap((item): Rewritten[] =>
    item.kind === "send"
      ? linesOfMessage(sketch, item, nameOf)
      : [[item.line, sentence([`${spelled(item.lane.word)}:`, word(nameOf(item))])]],
  );
  const byLine = Map.groupBy(rewritten, ([line]) => line);
  const lines = linesOf(text).flatMap(
    (old, index) => byLine.get(index + 1)?.map(([, line]) => indentOf(old) + line) ?? old,
  );
  const edit = { text: joined(text, lines), line: changed[0]?.line ?? 1 };
  const after = parseSketch(edit.text).sketch;
  if (
    outlineOf(after) !== outlineOf(sketch) ||
    after.lanes.some(({ id }, index) => id !== sketch.lanes[index]?.id) ||
    after.items.some((item, index) => ownName(item) !== nameOf(sketch.items[index]!))
  )
    return {
      refusal: 'That would change more than a name. Write it in the text, as in "P sends m to Q as p1".',
    };
  return subjectsOf(sketch) === "" || subjectsOf(after) === subjectsOf(sketch)
    ? edit
    : { refusal: "The cut or the question uses the old name. Change it in the text, in each place." };
}
