/** Recognises the questions whose answers can be computed: how two events are related, and whether the cut is consistent. */
import type { Relation } from "../../trace/order/causality.ts";
import { itemCalled } from "./names.ts";
import type { Item, Topic } from "./types.ts";

const opening = "(?:(?:is|was|does|did|has) )?";
const happen = "(?:(?:happens?|happened|comes?|occurs?|causally)[ -])?";

/** Each with the relation for which its answer is yes. */
const forms: readonly (readonly [string, Relation | null])[] = [
  [`${opening}(.+?) ${happen}before (.+)`, "before"],
  [`${opening}(.+?) ${happen}after (.+)`, "after"],
  [`${opening}(.+?) ?(?:->|→) ?(.+?)(?: hold| true)?`, "before"],
  ["(?:can|could) (.+?) (?:have )?(?:caused?|influenced?|affect(?:ed)?) (.+)", "before"],
  [`${opening}(.+?) (?:concurrent (?:with|to)|\\|\\||∥) (.+)`, "concurrent"],
  ["(?:are|were) (.+?) and (.+) concurrent", "concurrent"],
  ["(?:how )?are (.+?) and (.+?) (?:causally )?(?:related|ordered)", null],
  ["how (?:is|does) (.+?) (?:related|relate) to (.+)", null],
  ["what is the (?:order|relation|relationship) (?:of|between) (.+?) and (.+)", null],
  ["(?:which|what) (?:\\w+ ){1,2}first[,:] (.+?) or (.+)", null],
];
const patterns = forms.map(([form, claim]) => [new RegExp(`^${form}$`, "i"), claim] as const);

/** A sentence instead, if the question has a known form but the sketch does not have what it names. */
export function topicOf(question: string, items: readonly Item[], hasCut: boolean): Topic | string {
  const phrase = question.replace(/ ?[?？.]$/, "");
  const [asked, claim] =
    /^is (?:(?:the|this) cut|(?:it|this) an?) (consistent|inconsistent)(?: cut)?( or .+)?$/i
      .exec(phrase)
      ?.slice(1) ?? [];
  if (asked !== undefined) {
    if (!hasCut) return 'The sketch has no cut. Add one, as in "cut: a, send m1".';
    return {
      kind: "cut",
      claim: claim === undefined ? (asked.toLowerCase() as "consistent" | "inconsistent") : null,
    };
  }
  return orderIn(phrase, items);
}

function orderIn(phrase: string, items: readonly Item[]): Topic | string {
  for (const [pattern, claim] of patterns) {
    const names = pattern.exec(phrase)?.slice(1);
    // A question that only has such a word in it, like "What happens before a?", is an open one.
    if (names === undefined || /^(what|which|why|who|when|where|how|can|could|must)\b/i.test(names[0]!))
      continue;
    const [first, second] = names.map((name) => itemCalled(name, items, "send")) as [
      Item | string,
      Item | string,
    ];
    if (typeof first === "string") return first;
    if (typeof second === "string") return second;
    return first === second
      ? "The question names the same event twice."
      : { kind: "order", pair: [first, second], claim };
  }
  return { kind: "open" };
}
