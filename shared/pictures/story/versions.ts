/**
 * Where a story shows the numbers of its versions: a version vector, a tag, a timestamp, or a term and an index. A value
 * shows them on the band where it first appears, which is where it was written, and again where siblings meet.
 */
import { bandText, idsOf, versionIdOf } from "./lanes.ts";
import type { Interval, Mark, Story, Value, ValueBand } from "./types.ts";

/** For each value on these bands that has numbers, by `versionIdOf`. */
export function numbersOfValues(
  bands: readonly ValueBand[],
  numbersOf: (value: Value) => string | null,
): ReadonlyMap<string, string> {
  const values = new Map(
    bands.flatMap((band) => band.values.map((value) => [versionIdOf(value), value] as const)),
  );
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
    .filter(({ values }) => values.some((value) => numbers.has(versionIdOf(value))))
    .sort((a, b) => a.since - b.since);
  return [...Map.groupBy(numbered, ({ values }) => idsOf(values)).values()].map(([first]) => first!);
}

/** "milk {node-1: 2}", or null for a value without numbers. */
export function versionText({ numbers }: Story, value: Value): string | null {
  const own = numbers?.get(versionIdOf(value));
  return own === undefined ? null : `${bandText(value)} ${own}`;
}

/** The versions that first appear or meet near the end. A picture of fixed width keeps room for them behind its last mark. */
export const lastVersions = (story: Story): string[] =>
  firstBands(story, story.bands)
    .filter(({ from, to }) => to === null && from >= (story.columns.at(-1)?.x ?? 0) * 0.75)
    .flatMap(({ values }) => values.flatMap((value) => versionText(story, value) ?? []));

/** The versions that a mark is about: those that its node holds from there on, or else the one that it writes or reads. */
export function versionsAt(story: Story, { node, x, value }: Mark): string[] {
  const bands = story.bands.filter((band) => band.node === node && isWithin(band, x));
  const held = (story.keys === undefined ? bands.slice(0, 1) : bands)
    .flatMap((band) => band.values)
    .filter(({ keyName }) => value === null || keyName === value.keyName);
  const values = value === null || held.some(({ id }) => id === value.id) ? held : [value];
  return values.flatMap((each) => versionText(story, each) ?? []);
}

const isWithin = ({ from, to }: Interval, x: number): boolean => from <= x && x < (to ?? Infinity);
