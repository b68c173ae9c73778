/** A set: clients read and write a JSON array. An element is any JSON value, and duplicates count once. */
import { ofItems } from "./items.ts";
import { canonicalText } from "../../../../text/canonical.ts";
import { parseValue } from "./json.ts";

export const set = ofItems<string>({
  name: "A set",
  itemsName: "elements",
  isPayload: (payload) => typeof payload === "string",

  change(shown, value) {
    const elements = parseValue(value);
    if (!Array.isArray(elements)) return `A set takes a JSON array like ["milk", "eggs"].`;
    const wanted = new Set(elements.map(canonicalText));
    const kept = shown.filter(([, , , element]) => wanted.has(element));
    for (const [, , , element] of kept) wanted.delete(element);
    return { kept, added: [...wanted].sort() };
  },

  nameOf: (element) => element,

  show: (items) => `[${[...new Set(items.map(([, , , element]) => element))].sort().join(",")}]`,
});
