/**
 * The common part of all mergeable values. In the store, they are siblings like any others, kept by dotted version
 * vectors. Readers see one value that is made of all siblings, and the next write of a client that has read it replaces
 * them.
 *
 * So a mergeable key loses nothing that siblings would keep, and copies are merged as usual. A key may also change its
 * strategy. A version of another strategy is read from its plain value. If that is not possible, it is shown unchanged
 * beside the merged value.
 *
 * To understand a write, the coordinator must know everything that the client had seen. Otherwise it cannot distinguish
 * a new item from an old one, and it refuses the write instead of guessing.
 */
import {
  type KeyState,
  findDuplicates,
  deduplicatedVersions,
  sync,
  type Version,
  write,
} from "../../../../clock/dotted.ts";
import { descends, type VectorClock } from "../../../../clock/vector-clock.ts";
import { memoise } from "../../../../memoise.ts";
import type { Behaviour, Refusal } from "./behaviour.ts";

/** One kind of value. `Known` is the content of a version. */
export interface Kind<Known> {
  /** Returns null when the version's value is not of this kind. */
  known(version: Version): Known | null;
  /** Returns the version as it is stored, with its value and facts. */
  write(known: readonly Known[], version: Version, seen: VectorClock, state: Replicated): Version | Refusal;
  /** Returns null when nothing is left. At least one version was not deleted. `isDeleted`: another one was. */
  read(known: readonly Known[], isDeleted: boolean, duplicates: DuplicateWrites): string | null;
}

/** See {@link findDuplicates}. Such a request counts once, or not at all when one of its writes was deleted. */
export type DuplicateWrites = ReturnType<typeof findDuplicates>;

/** The state that the coordinator knows of the key besides its versions. */
interface Replicated {
  readonly context: VectorClock;
  readonly duplicates: DuplicateWrites;
}

const notYet: Refusal = {
  code: "not_yet",
  message:
    "This node does not have all versions that the context covers, so it cannot tell what is new: read the key again and write with the context you get.",
};

export function merged<Known>(kind: Kind<Known>): Behaviour {
  return {
    write(known, version, context) {
      if (!descends(known.context, context)) return notYet;
      const parts = known.versions.map((version) => kind.known(version)).filter(isKnown);
      const duplicates = findDuplicates(known.marks);
      const written = kind.write(parts, version, context, { context: known.context, duplicates });
      return "code" in written ? written : write(known, written, context);
    },

    merge: sync,

    // One state is shown for its conflicts, its reply and its line in the log of operations.
    values: memoise((state: KeyState) => {
      const readable: Version[] = [];
      const parts: Known[] = [];
      const others: Version[] = [];
      for (const version of state.versions) {
        const known = kind.known(version);
        if (known === null) others.push(version);
        else {
          readable.push(version);
          parts.push(known);
        }
      }
      const distinct = new Set(others.length === 0 ? others : deduplicatedVersions(state));
      const asTheyAre = others.filter((version) => distinct.has(version)).map(({ value }) => value!);
      if (readable.every(({ value }) => value === null)) return asTheyAre;
      const isDeleted = readable.some(({ value }) => value === null);
      const value = kind.read(parts, isDeleted, findDuplicates(state.marks));
      return value === null ? asTheyAre : [value, ...asTheyAre];
    }),
  };
}

const isKnown = <Known>(known: Known | null): known is Known => known !== null;
