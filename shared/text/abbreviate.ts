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
const keptOf = (letters: readonly string[], kept: ReadonlySet<number>): string[] =>
  letters.flatMap((letter, place) =>
    kept.has(place) ? letter : place === 0 || kept.has(place - 1) ? "…" : [],
  );

/** At most `most` letters of the name: its beginning, and the places where it differs from the others. */
export function abbreviate(name: string, others: readonly string[], most: number): string {
  const letters = Array.from(name);
  const room = Math.max(5, most);
  if (letters.length <= room) return name;
  // The most similar name matters most.
  const places = [...new Set([0, ...branchPoints(letters, others).toReversed()])];
  const kept = new Set<number>();
  const keep = (place: number): boolean => {
    if (place < 0 || place >= letters.length || kept.has(place)) return false;
    if (keptOf(letters, kept.add(place)).length <= room) return true;
    return !kept.delete(place);
  };
  // Each piece grows to the right, and one that has reached the end grows to the left.
  const pieces = places.filter(keep).map((place) => ({ from: place, to: place }));
  for (let hasGrown = true; hasGrown;) {
    hasGrown = false;
    for (const piece of pieces) {
      if (keep(piece.to + 1)) piece.to += 1;
      else if (piece.to === letters.length - 1 && keep(piece.from - 1)) piece.from -= 1;
      else continue;
      hasGrown = true;
    }
  }
  return keptOf(letters, kept).join("");
}

/**
 * The short form of each of these texts. Different texts get different forms, which keep a part where they differ.
 * A form has more than `most` letters only if fewer would not tell it from another.
 */
export function abbreviateAll(texts: Iterable<string>, most: number): Map<string, string> {
  const forms = new Map([...new Set(texts)].map((text) => [text, abbreviate(text, [], most)]));
  for (let room = most; new Set(forms.values()).size < forms.size; room++)
    for (const alike of Map.groupBy(forms.keys(), (text) => forms.get(text)).values())
      if (alike.length > 1) for (const text of alike) forms.set(text, abbreviate(text, alike, room));
  return forms;
}

/** The width of a name in Latin letters. Those of East Asian scripts are twice as wide. */
export const lettersWide = (name: string): number =>
  Array.from(name).length +
  (name.match(/[\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}\p{sc=Katakana}]/gu)?.length ?? 0);
