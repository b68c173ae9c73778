/** Stacks bars in rows, in the window and on paper. Each named client has its own row, and more where its bars touch. */
import { namedClients } from "../clients.ts";
import type { Bar, Story } from "../types.ts";

export interface StackedBars<Place> {
  readonly bars: ReadonlyMap<Bar, Place & { readonly row: number }>;
  /** What stands at the left of the rows. */
  readonly names: readonly { readonly name: string; readonly row: number }[];
  readonly count: number;
}

/** A bar takes the room `from` `to` with its words. It is left out if its client has no free row among `rowsMax`. */
export function stackBars<Place>(
  story: Story,
  wanted: readonly { readonly bar: Bar; readonly from: number; readonly to: number; readonly place: Place }[],
  rowsMax: number,
): StackedBars<Place> {
  const named = namedClients(story);
  const groups = Map.groupBy(wanted, ({ bar }) => named.find((name) => name === bar.client));
  const bars = new Map<Bar, Place & { row: number }>();
  const names: { name: string; row: number }[] = [];
  let count = 0;
  for (const client of groups.has(undefined) ? [...named, undefined] : named) {
    const ends = [-Infinity];
    for (const { bar, from, to, place } of groups.get(client) ?? []) {
      const free = ends.findIndex((end) => end < from);
      const row = free === -1 ? ends.length : free;
      if (row >= rowsMax) continue;
      ends[row] = to;
      bars.set(bar, { ...place, row: count + row });
    }
    names.push({ name: client ?? (named.length === 0 ? "clients" : "others"), row: count });
    count += ends.length;
  }
  return { bars, names, count };
}
