/** Checks the clock that a student has written for an event. For a wrong one it names the rule, but never the answer. */
import { stampsOf } from "./clocks.ts";
import type { Item, Receive, Sketch } from "./types.ts";

export type Checked =
  | { readonly verdict: "empty" | "right" }
  | { readonly verdict: "unreadable" | "wrong"; readonly hint: string };

/** `item` is not a crash. Brackets, spaces and a leading "L =" do not matter. */
export function checkClock(sketch: Sketch, item: Item, kind: "lamport" | "vector", written: string): Checked {
  const label = written
    .normalize("NFKC")
    .replace(/^\s*\w+\s*=/, "")
    .split(/[\s,;<>()[\]{}⟨⟩〈〉‹›]+/)
    .filter((word) => word !== "");
  if (label.length === 0) return { verdict: "empty" };
  const { lamport, vector } = stampsOf(sketch).get(item)!;
  const right = kind === "lamport" ? [lamport] : sketch.lanes.map(({ id }) => vector[id] ?? 0);
  if (label.length !== right.length || !label.every((word) => /^\d+$/.test(word))) {
    const order = sketch.lanes.map(({ name }) => name).join(", ");
    const hint =
      kind === "lamport"
        ? "A Lamport clock is one whole number."
        : `A vector clock has one whole number for each lane, in the order ${order}.`;
    return { verdict: "unreadable", hint };
  }
  const wrong = right.flatMap((entry, index) => (entry === Number(label[index]) ? [] : [index]));
  if (wrong.length === 0) return { verdict: "right" };
  const isOwnOnly = wrong.every((index) => sketch.lanes[index] === item.lane);
  const isFirst = sketch.items.find((other) => other.lane === item.lane && other.kind !== "crash") === item;
  const start = !isFirst
    ? ""
    : kind === "lamport"
      ? "Each clock starts at zero. "
      : "Each entry starts at zero. ";
  return {
    verdict: "wrong",
    hint: start + (kind === "lamport" ? lamportRule(item) : vectorRule(item, isOwnOnly)),
  };
}

const nouns = { local: "local event", send: "send", receive: "receive", restart: "restart", crash: "crash" };

const sentWith = ({ text, send }: Receive): string =>
  `the clock at ${send.name ?? `the send of ${text || "the message"}`}`;

function lamportRule(item: Item): string {
  const { name } = item.lane;
  return item.kind === "receive"
    ? `A receive takes the larger of ${name}'s last clock and ${sentWith(item)}, and then adds one.`
    : `A ${nouns[item.kind]} adds one to ${name}'s last clock.`;
}

function vectorRule(item: Item, isOwnOnly: boolean): string {
  const { name } = item.lane;
  if (isOwnOnly)
    return `A ${nouns[item.kind]} is an event of ${name}, so it adds one to ${name}'s own entry.`;
  return item.kind === "receive"
    ? `A receive takes, entry by entry, the larger of ${name}'s last clock and ${sentWith(item)}. Then it adds one to ${name}'s own entry.`
    : `A ${nouns[item.kind]} changes only ${name}'s own entry. ${name} learns about other lanes only when it receives a message.`;
}
