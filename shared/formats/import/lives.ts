/**
 * Finds the restarts of a process in its log. A process that restarts counts its events from the beginning again, or
 * from a count that it had saved. Lines may also be in any order, or in the log twice. So a count that is used again
 * shows a restart only if it stands for another event.
 */

export interface Counting<Entry> {
  readonly countOf: (entry: Entry) => number;
  /** Equal for an entry and its copy. */
  readonly contentOf: (entry: Entry) => string;
}

/** Divides the entries of one process, given in the order of the file, into its lives. Copies join their originals. */
export function livesOf<Entry>(
  entries: readonly Entry[],
  { countOf, contentOf }: Counting<Entry>,
): Entry[][] {
  const stretches = stretchesOf(entries, countOf);
  if (stretches.length === 1) return stretches;
  const lives: Entry[][] = [];
  const homes = new Map<string, Entry[]>();
  let latest = new Map<number, string>();
  for (const stretch of stretches) {
    const contents = stretch.map(contentOf);
    if (contents.every((content) => homes.has(content))) {
      for (const [index, entry] of stretch.entries()) homes.get(contents[index]!)!.push(entry);
      continue;
    }
    const differs = (entry: Entry, index: number) =>
      (latest.get(countOf(entry)) ?? contents[index]) !== contents[index];
    if (lives.length === 0 || stretch.some(differs)) {
      lives.push([]);
      latest = new Map();
    }
    for (const [index, entry] of stretch.entries()) {
      lives.at(-1)!.push(entry);
      homes.set(contents[index]!, lives.at(-1)!);
      latest.set(countOf(entry), contents[index]!);
    }
  }
  return lives;
}

/** Cuts the entries where the count falls and then repeats a number. */
function stretchesOf<Entry>(entries: readonly Entry[], countOf: (entry: Entry) => number): Entry[][] {
  const starts = [0];
  let used = new Set<number>();
  let fall = 0;
  for (const [index, entry] of entries.entries()) {
    const [count, start] = [countOf(entry), starts.at(-1)!];
    const before = index === 0 ? -Infinity : countOf(entries[index - 1]!);
    // Further on in a life, the same count twice in a row comes from threads that share a clock.
    if (count === before && index > start + 1) continue;
    if (count <= before) fall = index;
    if (used.has(count) && fall > start) {
      starts.push(fall);
      used = new Set(entries.slice(fall, index).map(countOf));
    }
    used.add(count);
  }
  return starts.map((start, index) => entries.slice(start, starts[index + 1]));
}
