/** Computes the answer to a sketch's question, and the verdict on its cut, and puts them into words. */
import { compare } from "../../clock/vector-clock.ts";
import { listed } from "../../text/listed.ts";
import { type Stamp, stampsOf, stampText } from "./clocks.ts";
import { atEvent, nameOf } from "./names.ts";
import type { CutLine, Item, Receive, Sketch, Topic } from "./types.ts";

export interface Answer {
  readonly choices: readonly string[];
  /** The index of the right choice. */
  readonly right: number;
  readonly sentence: string;
  /** The items that prove it. */
  readonly proof: readonly Item[];
  /** What the sketch's clocks say about it. */
  readonly why: string | null;
}

/** Null when the sketch has no question whose answer can be computed. */
export function answerOf(sketch: Sketch): Answer | null {
  const topic = sketch.question?.topic;
  if (topic?.kind === "order") return orderAnswer(sketch, topic);
  if (topic?.kind !== "cut") return null;
  const { isConsistent, sentence, proof } = verdictOf(sketch, sketch.cut!);
  const claimed = topic.claim === null ? null : isConsistent === (topic.claim === "consistent");
  const choices = ["consistent", "inconsistent"];
  return { choices, right: isConsistent ? 0 : 1, sentence: yesOrNo(claimed) + sentence, proof, why: null };
}

const yesOrNo = (isSo: boolean | null): string => (isSo === null ? "" : isSo ? "Yes: " : "No: ");

/** A cut is consistent unless a message is received before it and sent behind it. The sentence begins in lower case. */
export function verdictOf(
  { items }: Sketch,
  { last }: CutLine,
): { isConsistent: boolean; sentence: string; proof: readonly Item[] } {
  const isBefore = (item: Item) =>
    last.some((end) => end.lane === item.lane && items.indexOf(item) <= items.indexOf(end));
  const orphan = items.find(
    (item): item is Receive => item.kind === "receive" && isBefore(item) && !isBefore(item.send),
  );
  if (orphan === undefined)
    return {
      isConsistent: true,
      sentence:
        "the cut is consistent. Each message that is received before the cut is also sent before the cut.",
      proof: [],
    };
  const sentence = `the cut is inconsistent. ${orphan.lane.name} receives ${orphan.text || "a message"}${atEvent(orphan)} before the cut, but ${orphan.send.lane.name} sends it${atEvent(orphan.send)} after the cut.`;
  return { isConsistent: false, sentence, proof: [orphan.send, orphan] };
}

function orderAnswer(sketch: Sketch, { pair, claim }: Extract<Topic, { kind: "order" }>): Answer {
  const stamps = stampsOf(sketch);
  const relation = compare(stamps.get(pair[0])!.vector, stamps.get(pair[1])!.vector);
  const [a, b] = pair.map(nameOf);
  const choices = [`${a} before ${b}`, `${b} before ${a}`, "concurrent"];
  const claims = [`${a} happened before ${b}`, `${b} happened before ${a}`, `${a} and ${b} are concurrent`];
  const right = ["before", "after", "concurrent"].indexOf(relation);
  const [first, last] = relation === "after" ? [pair[1], pair[0]] : pair;
  const isOrdered = relation !== "concurrent";
  const reason = isOrdered
    ? describePath(sketch, stamps, first, last)
    : ". No chain of messages leads from one to the other.";
  const sentence = yesOrNo(claim === null ? null : claim === relation) + claims[right]! + reason;
  return {
    choices,
    right,
    sentence,
    proof: pair,
    why: describeClocks(sketch, stamps, [first, last], isOrdered),
  };
}

const namesMax = 4;

function describePath({ items }: Sketch, stamps: ReadonlyMap<Item, Stamp>, first: Item, last: Item): string {
  const knows = (item: Item) =>
    (stamps.get(item)!.vector[first.lane.id] ?? 0) >= stamps.get(first)!.vector[first.lane.id]!;
  const names: string[] = [];
  for (let end = last; end.lane !== first.lane;) {
    const { lane } = end;
    const receive = items.find(
      (item): item is Receive => item.kind === "receive" && item.lane === lane && knows(item),
    )!;
    end = receive.send;
    names.unshift(end.text || (end.name && receive.name ? `${end.name} → ${receive.name}` : ""));
  }
  if (names.length === 0) return `, because ${first.lane.name} does them in this order.`;
  if (names.length <= namesMax && !names.includes("")) return `, by way of ${listed(names)}.`;
  return `, by way of ${names.length === 1 ? "a message" : `${names.length} messages`}.`;
}

function describeClocks(
  sketch: Sketch,
  stamps: ReadonlyMap<Item, Stamp>,
  pair: readonly Item[],
  isOrdered: boolean,
): string | null {
  const { clocks } = sketch;
  if (clocks === "none") return null;
  const [a, b] = pair.map((item) => stampText(sketch, stamps.get(item)!, clocks));
  const both = `${nameOf(pair[0]!)} has ${a}, and ${nameOf(pair[1]!)} has ${b}`;
  if (clocks === "vector")
    return `Vector clocks: ${both}. ${isOrdered ? "No entry of the first clock is greater than in the second." : "Each clock is greater than the other in some entry."}`;
  const tells = isOrdered
    ? "That agrees with the order, but does not prove it."
    : a === b
      ? "Events with equal clocks are concurrent."
      : "A smaller clock does not mean “happened before”.";
  return `Lamport clocks: ${both}. ${tells}`;
}
