/** Sets, maps and texts: values whose items are added and removed one by one (see ./observed). */
import type { Version } from "../../../../clock/dotted.ts";
import { emptyClock } from "../../../../clock/vector-clock.ts";
import type { Behaviour, Refusal } from "./behaviour.ts";
import { merged } from "./merged.ts";
import { duplicatesSeen, countedOnce, withCopies } from "./duplicates.ts";
import { type Facts, factsOf, type Item, itemsMax, itemsSeen, joined, withDeparted } from "./observed.ts";

/** The changes that a client made to the items that it had read. */
export interface Change<Payload> {
  readonly kept: readonly Item<Payload>[];
  readonly added: readonly Payload[];
}

/** Converts a plain value to items and back. */
export interface ItemKind<Payload> {
  /** For the beginning of a sentence: "A set". */
  readonly name: string;
  readonly itemsName: string;
  /** Must be true only for payloads of this kind, and not for those of other kinds. */
  isPayload(payload: unknown): boolean;
  /**
   * Compares a plain value with the items that were shown. Returns a sentence when the value is not valid for this
   * kind.
   */
  change(shown: readonly Item<Payload>[], value: string, version: Version): Change<Payload> | string;
  show(items: readonly Item<Payload>[]): string;
  /** Payloads with the same name are the same item, even if several coordinators carried out the request. */
  readonly nameOf: (payload: Payload) => string;
}

const contextTooOld: Refusal = {
  code: "bad_context",
  message:
    "The context is older than what this key remembers of its past: read the key again and write with the context you get.",
};

/** One sentence. */
export const tooMany = ({ name, itemsName }: Pick<ItemKind<unknown>, "name" | "itemsName">, count: number) =>
  `${name} has at most ${itemsMax} ${itemsName}; this one has ${count}.`;

export function ofItems<Payload>(kind: ItemKind<Payload>): Behaviour {
  return merged<Facts<Payload>>({
    known(version) {
      if (hasFacts(kind, version)) return version.facts;
      const bare = { seen: emptyClock, items: [], removed: [], horizon: emptyClock };
      if (version.value === null) return bare;
      const change = kind.change([], version.value, version);
      return typeof change === "string" ? null : factsOf([], version, emptyClock, [], [], change.added);
    },

    write(all, version, context, known) {
      const seen = withDeparted(context, known.context, all);
      const there = itemsSeen(all, seen);
      if (there === null) return contextTooOld;
      const seenDuplicates = duplicatesSeen(known.duplicates, seen);
      const shown = countedOnce(there, seenDuplicates, kind.nameOf);
      const none: Change<Payload> = { kept: [], added: [] };
      const change = version.value === null ? none : kind.change(shown, version.value, version);
      if (typeof change === "string") return { code: "bad_value", message: change };
      const kept = withCopies(change.kept, there, seenDuplicates, kind.nameOf);
      const facts = factsOf(all, version, seen, there, kept, change.added);
      if (facts.items.length > itemsMax) {
        return { code: "bad_value", message: tooMany(kind, facts.items.length) };
      }
      if (version.value === null) return { ...version, facts };
      return { ...version, value: kind.show(countedOnce(facts.items, known.duplicates, kind.nameOf)), facts };
    },

    read(all, isDeleted, duplicates) {
      const items = countedOnce(joined(all), duplicates, kind.nameOf);
      return items.length === 0 && isDeleted ? null : kind.show(items);
    },
  });
}

/** False for a version that was written under another strategy. All items of a version are of one kind. */
function hasFacts<Payload>(
  kind: ItemKind<Payload>,
  version: Version,
): version is Version & { readonly facts: Facts<Payload> } {
  const { items, removed } = (version.facts ?? {}) as Partial<Facts<unknown>>;
  if (!Array.isArray(items) || !Array.isArray(removed)) return false;
  return [items[0], removed[0]?.[0]].every((item) => item === undefined || kind.isPayload(item[3]));
}
