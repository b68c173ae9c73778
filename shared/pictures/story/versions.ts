/**
 * Where a story shows the numbers of its versions: a version vector, a tag, a timestamp, or a term and an index. A value
 * shows them on the band where it first appears, which is where it was written, and again where siblings meet.
 */
import { idsOf } from "./lanes.ts";
import type { Interval, Mark, Story, Value, ValueBand } from "./types.ts";

/** By the id of each value on these bands that has numbers. */
export function numbersOfValues(
  bands: readonly ValueBand[],
  numbersOf: (value: Value) => string | null,
): ReadonlyMap<string, string> {
  const values = new Map(bands.flatMap((band) => band.values.map((value) => [value.id, value] as const)));
  const numbers = new Map<string, string>();
  for (const [id, value] of values) {
    const text = numbersOf(value);
    if (text !== null) numbers.set(id, text);
  }
  return numbers;
}

/** Of these bands, oldest first: each that is the first with its value, or with its set of siblings. */
export function firstBands({ numbers }: Story, bands: readonly ValueBand[]): ValueBand[] {
  if (numbers === undefined) return [];
  const numbered = bands
    .filter(({ values }) => values.some(({ id }) => numbers.has(id)))
    .sort((a, b) => a.since - b.since);
  return [...Map.groupBy(numbered, ({ values }) => idsOf(values)).values()].map(([first]) => first!);
}

/** "milk {node-1: 2}", or null for a value without numbers. */
export function versionText({ numbers }: Story, { id, text }: Value): string | null {
  const own = numbers?.get(id);
  return own === undefined ? null : `${text} ${own}`;
}

/** The versions that first appear or meet near the end. A picture of fixed width keeps room for them behind its last mark. */
export const lastVersions = (story: Story): string[] =>
  firstBands(story, story.bands)
    .filter(({ from, to }) => to === null && from >= (story.columns.at(-1)?.x ?? 0) * 0.75)
    .flatMap(({ values }) => values.flatMap((value) => versionText(story, value) ?? []));

/** The versions that a mark is about: those that its node holds from there on, or else the one that it writes or reads. */
export function versionsAt(story: Story, { node, x, value }: Mark): string[] {
  const held = story.bands.find((band) => band.node === node && isWithin(band, x))?.values ?? [];
  const values = value === null || held.some(({ id }) => id === value.id) ? held : [value];
  return values.flatMap((each) => versionText(story, each) ?? []);
}

const isWithin = ({ from, to }: Interval, x: number): boolean => from <= x && x < (to ?? Infinity);
