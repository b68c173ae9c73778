/**
 * Finds names in the different ways in which people write them: `hint_lifetime`, `Hint-Lifetime` and `HINTLIFETIME` all
 * mean the setting `hintLifetime`. Files, flags and commands all use this module, so they accept the same spellings.
 */
import { Cache } from "../memoise.ts";

/** Synonyms that are accepted for a name, without separators and in small letters. */
const synonyms: Readonly<Record<string, string>> = {
  vectorclock: "siblings",
  conflicts: "conflictresolution",
  conflictresolution: "conflicts",
  clockstore: "clocks",
  clocks: "clockstore",
  retry: "retries",
};

/** A field of a file is compared with every alternative of its schema, so the same names come again and again. */
const plainNames = new Cache<string>(2_000);

/** The name in small letters and without separators. */
const plain = (name: string) => plainNames.of(name, () => name.toLowerCase().replaceAll(/[\s_-]/g, ""));

/**
 * Returns the matching name in `names`: one that is written the same, or else one that differs only in letter
 * case, separators or by a synonym. Undefined when there is no such name.
 */
export function matchName(written: string, names: readonly string[]): string | undefined {
  if (names.includes(written)) return written;
  const wanted = plain(written);
  const found = names.find((name) => plain(name) === wanted);
  return found ?? names.find((name) => plain(name) === synonyms[wanted]);
}

/** Returns `: did you mean "kill"?` when one of the names is close to `written`, and "" otherwise. */
export function suggestion(written: string, names: readonly string[]): string {
  const [closest] = names
    .map((name) => ({ name, distance: distanceBetween(plain(written), plain(name)) }))
    .filter(({ name, distance }) => distance <= mistakesIn(name))
    .sort((a, b) => a.distance - b.distance);
  return closest === undefined ? "" : `: did you mean "${closest.name}"?`;
}

/** Most mistakes with which a name is still recognised. */
const mistakesIn = (name: string) => (name.length < 3 ? 0 : Math.max(1, Math.floor(name.length / 3)));

/**
 * Number of letters left out, inserted, replaced, or swapped with their neighbour (Damerau 1964; each place changed
 * once).
 */
function distanceBetween(a: string, b: string): number {
  if (Math.abs(a.length - b.length) > 8) return Infinity;
  let [before, row]: [number[], number[]] = [[], Array.from({ length: b.length + 1 }, (_, i) => i)];
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const replaced = row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      const isSwapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const swapped = isSwapped ? before[j - 2]! + 1 : Infinity;
      next.push(Math.min(replaced, swapped, row[j]! + 1, next[j - 1]! + 1));
    }
    [before, row] = [row, next];
  }
  return row[b.length]!;
}
