/**
 * Duplicates: items that one request has added several times, because coordinators that had not heard of each other
 * carried it out, each with its own dot.
 *
 * Readers see one copy of each item. When one copy has been removed, they see none, because the client that removed it
 * meant the item. The copies stay in the state, so a removal of one copy also counts where all of them meet. A client
 * that keeps the copy that it has read keeps the others too.
 */
import { isSeen, type IdempotencyRecord, sameDot } from "../../../../clock/dotted.ts";
import type { VectorClock } from "../../../../clock/vector-clock.ts";
import type { DuplicateWrites } from "./merged.ts";
import { dotOf, type Item } from "./observed.ts";

type NameOf<Payload> = (payload: Payload) => string;

/** The repeated requests, limited to the writes that a client with `context` has seen. */
export const duplicatesSeen = (duplicates: DuplicateWrites, context: VectorClock): DuplicateWrites =>
  duplicates
    .map((marks) => marks.filter(({ dot }) => isSeen(dot, context)))
    .filter(({ length }) => length > 1);

/** The items that readers see. */
export function countedOnce<Payload>(
  items: readonly Item<Payload>[],
  duplicates: DuplicateWrites,
  nameOf: NameOf<Payload>,
): readonly Item<Payload>[] {
  if (duplicates.length === 0) return items;
  const hidden = new Set<Item<Payload>>();
  for (const marks of duplicates) {
    for (const copies of copiesBy(marks, items, nameOf).values()) {
      const isWhole = marks.every((mark) => copies.some((item) => isOf(mark, item)));
      for (const item of copies) if (!isWhole || !isOf(marks[0]!, item)) hidden.add(item);
    }
  }
  return items.filter((item) => !hidden.has(item));
}

/** The items that were kept, together with all other copies of them in `there`. */
export function withCopies<Payload>(
  kept: readonly Item<Payload>[],
  there: readonly Item<Payload>[],
  duplicates: DuplicateWrites,
  nameOf: NameOf<Payload>,
): readonly Item<Payload>[] {
  if (duplicates.length === 0) return kept;
  const all = new Set(kept);
  for (const marks of duplicates) {
    for (const copies of copiesBy(marks, there, nameOf).values()) {
      if (copies.some((item) => all.has(item)))
        for (const item of copies) if (!isOf(marks[0]!, item)) all.add(item);
    }
  }
  return [...all];
}

const isOf = ({ dot }: IdempotencyRecord, item: Item<unknown>) => sameDot(dot, dotOf(item));

/** The items that one request has added, grouped by name. */
const copiesBy = <Payload>(
  marks: readonly IdempotencyRecord[],
  items: readonly Item<Payload>[],
  nameOf: NameOf<Payload>,
) =>
  Map.groupBy(
    items.filter((item) => marks.some((mark) => isOf(mark, item))),
    ([, , , payload]) => nameOf(payload),
  );
