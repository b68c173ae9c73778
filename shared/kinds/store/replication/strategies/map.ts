/**
 * A map: clients read and write a JSON object. Fields are merged one by one. If a field has concurrent values, readers
 * see the one with the highest stamp, and the next write of a client that has read it replaces the others.
 */
import { compareTimes } from "../../../../clock/hybrid.ts";
import { ofItems } from "./items.ts";
import { canonicalText, compareText } from "../../../../text/canonical.ts";
import { parseValue } from "./json.ts";
import { compareTags, type Item } from "./observed.ts";

/** The value as canonical JSON, and the stamp of the write. */
type Field = readonly [name: string, value: string, at: number, tick: number];

export const map = ofItems<Field>({
  name: "A map",
  itemsName: "fields",
  isPayload: (payload) => Array.isArray(payload) && payload.length === 4,

  change(shown, value, { at, tick = 0 }) {
    const object = parseValue(value);
    if (typeof object !== "object" || object === null || Array.isArray(object)) {
      return `A map takes a JSON object like {"milk": 2}.`;
    }
    if (Object.keys(object).some((name) => !name.isWellFormed())) {
      return "A field of a map has a name of well-formed Unicode.";
    }
    const winners = new Map(shownFields(shown).map((item) => [item[3][0], item]));
    const kept: Item<Field>[] = [];
    const added: Field[] = [];
    for (const [name, field] of Object.entries(object).sort(([a], [b]) => (a < b ? -1 : 1))) {
      const text = canonicalText(field);
      const winner = winners.get(name);
      if (winner?.[3][1] === text) kept.push(winner);
      else added.push([name, text, at, tick]);
    }
    return { kept, added };
  },

  nameOf: ([name, value]) => `${JSON.stringify(name)}:${value}`,

  show(items) {
    const fields = shownFields(items).map(([, , , [name, value]]) => `${JSON.stringify(name)}:${value}`);
    return `{${fields.join(",")}}`;
  },
});

/** The visible item of each field, by name. */
function shownFields(items: readonly Item<Field>[]): Item<Field>[] {
  const winners = new Map<string, Item<Field>>();
  for (const item of items) {
    const other = winners.get(item[3][0]);
    if (other === undefined || compareItems(item, other) > 0) winners.set(item[3][0], item);
  }
  return [...winners.values()].sort(([, , , [a]], [, , , [b]]) => compareText(a, b));
}

function compareItems(a: Item<Field>, b: Item<Field>): number {
  const [aAt, aTick, bAt, bTick] = [a[3][2], a[3][3], b[3][2], b[3][3]];
  return compareTimes({ at: aAt, tick: aTick }, { at: bAt, tick: bTick }) || compareTags(a, b);
}
