/** What a message of a comparison carried, as places in the two trees. */
import type { RecordedEvent } from "../../../../events/event.ts";
import { typed } from "../../../../events/typed.ts";
import type { Key } from "../../../../ids.ts";
import type { Placement } from "./placement.ts";
import { placeOfKey, type TreePlace } from "./tree-diff.ts";

export interface Carried {
  /** Null for the root. */
  readonly place: TreePlace | null;
  /** The beginning of the sender's hash. Null if the message carried the state of a key instead. */
  readonly hash: string | null;
}

const ofSubtrees = (hashes: Readonly<Record<string, string>> = {}, level = 0, range = ""): Carried[] =>
  Object.entries(hashes).map(([subtree, hash]) => ({
    place: level === 0 ? null : level === 1 ? { range: subtree, digits: "" } : { range, digits: subtree },
    hash,
  }));

export function carriedBy(send: RecordedEvent, placement: Placement): Carried[] {
  const { name, detail } = typed(send);
  const ofKey = (key: string, hash: string | null): Carried => ({
    place: placeOfKey(placement.of(key as Key)),
    hash,
  });
  switch (name) {
    case "COMPARE":
      return ofSubtrees(detail.asked, detail.level, detail.range);
    case "COMPARED":
      return ofSubtrees(detail.differ, detail.level, detail.range);
    case "COMPARE_KEYS":
      return Object.entries(detail.keys ?? {}).map(([key, digest]) => ofKey(key, digest));
    case "COMPARED_KEYS":
      return Object.entries(detail.differ ?? {}).map(([key, [, own]]) => ofKey(key, own));
    case "REPAIR":
    case "REPAIRED":
      return (detail.keys ?? []).map((key) => ofKey(key, null));
    default:
      return [];
  }
}

export const isSamePlace = (a: TreePlace | null, b: TreePlace | null): boolean =>
  a?.key === b?.key && (a?.key !== undefined || (a?.range === b?.range && a?.digits === b?.digits));
