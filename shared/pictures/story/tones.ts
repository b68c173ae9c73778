/**
 * The colours of nodes and values, as names of the window's tokens. All views use these rules, so that a node and a
 * value each have one colour everywhere.
 */
import { isService } from "../../trace/imported/node-ids.ts";
import type { KeyCopies } from "../../trace/keys/versions.ts";

export const nodeTones = [
  "node-1",
  "node-2",
  "node-3",
  "node-4",
  "node-5",
  "node-6",
  "node-7",
  "node-8",
] as const;
export type NodeTone = (typeof nodeTones)[number];

const newTones = ["value-1", "value-2", "value-3", "value-4"] as const;
/** Only the labels of algorithms, and versions by hand, use more than four. */
export const allValueTones = [...newTones, "value-5", "value-6", "value-old", "danger"] as const;
export type ValueTone = (typeof allValueTones)[number];

/** A name that ends in a number keeps its colour when other nodes come and go. Others go by their place in `lanes`. */
export function nodeTone(node: string, lanes: readonly string[]): NodeTone {
  const number = Number(/^node-(\d+)$/.exec(node)?.[1] ?? 0);
  // The lane of a service appears late, and sorts before the programs n0, n1 and so on.
  const services = lanes.filter(isService);
  const inOrder = services.length === 0 ? lanes : [...lanes.filter((lane) => !isService(lane)), ...services];
  const index = number > 0 ? number - 1 : Math.max(0, inOrder.indexOf(node));
  return nodeTones[index % nodeTones.length]!;
}

/** The order in which each key uses the colours. Successive keys begin with different ones, and share others late. */
const palettes = ["123456", "456321", "365214", "625143", "251634", "514362"];

/** The colour that stands for this one in a key's palette. */
export function inPalette(palette: number, tone: ValueTone): ValueTone {
  const number = palettes[palette % palettes.length]![allValueTones.indexOf(tone)];
  return number === undefined ? tone : (`value-${number}` as ValueTone);
}

/**
 * The colour of each version of a key, by its dot. The newest versions have a colour each, in the order of their
 * writes, and so have the versions that last-write-wins discarded for them. Replaced versions are grey, and so are
 * the earlier ones where there are more versions than colours. By hand, each version keeps its colour.
 */
export function valueTones(copies: KeyCopies): (dot: string) => ValueTone {
  const toneOf = firstPaletteTones(copies);
  return (dot) => inPalette(copies.palette ?? 0, toneOf(dot));
}

function firstPaletteTones({
  writes,
  newest,
  losses,
  copies,
  isByHand,
}: KeyCopies): (dot: string) => ValueTone {
  if (isByHand) return tonesByHand([...writes.keys()]);
  const discarded = losses.filter(({ by }) => newest.includes(by)).map(({ dot }) => dot);
  // The write that replaced all others may have been lost with its disk.
  const lost = newest.length === 0 ? [...writes.values()].slice(-1).filter(({ op }) => op === "put") : [];
  const held = copies.map(({ versions }) => versions.map(({ dot }) => dot));
  // Then the latest version that a node still holds counts again, with its siblings.
  const latest =
    lost.length === 0
      ? undefined
      : [...writes.keys()].findLast((dot) => held.some((dots) => dots.includes(dot)));
  const survivors = held.filter((dots) => dots.some((dot) => dot === latest)).flat();
  const loud = [...new Set([...newest, ...survivors, ...lost.map(({ dot }) => dot), ...discarded])]
    .sort((a, b) => (writes.get(a)?.at ?? 0) - (writes.get(b)?.at ?? 0))
    .slice(-newTones.length);
  return (dot) => (loud.includes(dot) ? newTones[loud.indexOf(dot)]! : "value-old");
}

/** These versions get the colours one after the other, and all others are old. */
export const tonesInTurn =
  (ids: readonly string[], colours = 4) =>
  (id: string): ValueTone =>
    ids.includes(id) ? (`value-${(ids.indexOf(id) % colours) + 1}` as ValueTone) : "value-old";

export const tonesByHand = (ids: readonly string[]): ((id: string) => ValueTone) => tonesInTurn(ids, 6);
