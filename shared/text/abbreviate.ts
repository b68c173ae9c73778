/** Shortens names so that they can still be told apart. The names of replicas differ only near their ends. */

function sharedLetters(a: readonly string[], b: readonly string[]): number {
  const differs = a.findIndex((letter, index) => letter !== b[index]);
  return differs === -1 ? a.length : differs;
}

/** The indexes at which a name first differs from each of the others, from left to right. */
const branchPoints = (letters: readonly string[], others: readonly string[]): number[] =>
  [...new Set(others.map((other) => sharedLetters(letters, Array.from(other))))]
    .filter((place) => place < letters.length)
    .sort((a, b) => a - b);

/** The letters at these places, with an ellipsis for each run that is left out. */
const keptOf = (letters: readonly string[], kept: ReadonlySet<number>): string =>
  letters.reduce(
    (text, letter, place) =>
      text + (kept.has(place) ? letter : place === 0 || kept.has(place - 1) ? "…" : ""),
    "",
  );

const isInWord = (letter = ""): boolean => /[\p{L}\p{N}_-]/u.test(letter);

/** A beginning may end with a word, or with a part of one such as "checkout-service". */
const mayEndAt = (letters: readonly string[], place: number): boolean =>
  isInWord(letters[place]) && !/[\p{L}\p{N}]/u.test(letters[place + 1] ?? "");

/** The places from the beginning of a word up to this one. */
function wordUpTo(letters: readonly string[], place: number): number[] {
  const from = letters.slice(0, place).findLastIndex((letter) => !isInWord(letter)) + 1;
  return Array.from({ length: place - from + 1 }, (_, index) => from + index);
}

/** The words that differ, and then as many whole words of the beginning as fit. Null when the differences do not fit. */
function byWords(letters: readonly string[], points: readonly number[], room: number): string | null {
  const kept = points.flatMap((place) => wordUpTo(letters, place));
  const fits = (more: readonly number[]): boolean =>
    Array.from(keptOf(letters, new Set([...kept, ...more]))).length <= room;
  // The first letters tell the name from the others, so it only loses its end.
  if (points.every((place) => place < room - 1 && wordUpTo(letters, place)[0] === 0) || !fits([]))
    return null;
  for (const point of points.toReversed())
    for (let place = point + 1; isInWord(letters[place]) && fits([place]); place++) kept.push(place);
  // A beginning such as that of JSON says nothing.
  const beginning = isInWord(letters[0]) ? [...letters.slice(0, room).keys()] : [];
  const last = beginning.findLastIndex(
    (place) => mayEndAt(letters, place) && fits(beginning.slice(0, place + 1)),
  );
  return keptOf(letters, new Set([...kept, ...beginning.slice(0, last + 1)]));
}

/** At most `most` letters of the name: the places where it differs from the others, and its beginning. */
export function abbreviate(name: string, others: readonly string[], most: number): string {
  const letters = Array.from(name);
  const room = Math.max(5, most);
  if (letters.length <= room) return name;
  const points = branchPoints(letters, others);
  return byWords(letters, points, room) ?? byLetters(letters, points, room);
}

function byLetters(letters: readonly string[], points: readonly number[], room: number): string {
  // The most similar name matters most.
  const places = [...new Set([0, ...points.toReversed()])];
  const kept = new Set<number>();
  const isLeftOut = (place: number): boolean => place >= 0 && place < letters.length && !kept.has(place);
  let length = 1;
  const keep = (place: number): boolean => {
    // The letter replaces an ellipsis, and needs one on each side where something is still left out.
    const longer = length + Number(isLeftOut(place - 1)) + Number(isLeftOut(place + 1));
    if (!isLeftOut(place) || longer > room) return false;
    length = longer;
    kept.add(place);
    return true;
  };
  // The beginning grows to the right. Each other piece grows to the end of its word, and then to the left.
  const pieces = places.filter(keep).map((place) => ({ from: place, to: place }));
  for (let hasGrown = true; hasGrown;) {
    hasGrown = false;
    for (const piece of pieces.toReversed()) {
      if ((piece.from === 0 || isInWord(letters[piece.to + 1])) && keep(piece.to + 1)) piece.to += 1;
      else if (keep(piece.from - 1)) piece.from -= 1;
      else continue;
      hasGrown = true;
    }
  }
  return keptOf(letters, kept);
}

/**
 * The short forms of a growing set of texts. Different texts get different forms, which keep a part where they differ.
 * A form has more than `most` letters only if fewer would not tell it from another.
 */
export class Abbreviations {
  readonly #most: number;
  readonly #forms = new Map<string, string>();
  /** By each form that was ever given, the text that had it first. */
  readonly #owners = new Map<string, string>();

  constructor(most: number) {
    this.#most = most;
  }

  /** Adds the text if it is new. That changes the form of an earlier text that would look the same. */
  of(text: string): string {
    return this.#forms.get(text) ?? this.#name(text, []);
  }

  #name(text: string, alike: string[]): string {
    this.#forms.delete(text);
    for (let room = this.#most; ;) {
      const form = abbreviate(text, alike, room);
      const owner = this.#owners.get(form);
      if (owner !== undefined && owner !== form && this.#forms.get(owner) === form)
        this.#name(owner, [...alike, text]);
      if (owner === undefined || form === text) {
        this.#owners.set(form, text);
        this.#forms.set(text, form);
        return form;
      }
      if (alike.includes(owner)) room += 1;
      else alike.push(owner);
    }
  }
}

/** The short form of each of these texts. See `Abbreviations`. */
export function abbreviateAll(texts: Iterable<string>, most: number): Map<string, string> {
  const [all, forms] = [[...texts], new Abbreviations(most)];
  for (const text of all) forms.of(text);
  return new Map(all.map((text) => [text, forms.of(text)]));
}

/** Cuts off the end of a text, so that it has at most `most` letters with its ellipsis. */
export function ellipsise(text: string, most: number): string {
  if (text.length <= most) return text;
  const letters = Array.from(text.slice(0, 2 * most + 2));
  return letters.length <= most ? text : `${letters.slice(0, most - 1).join("")}…`;
}

/** The width of a name in Latin letters. Those of East Asian scripts are twice as wide. */
export const lettersWide = (name: string): number =>
  Array.from(name).length +
  (name.match(/[\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}\p{sc=Katakana}]/gu)?.length ?? 0);
