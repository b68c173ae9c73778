/** Checks that the picture of each row of the outline is true. */
import type { Check } from "../checks.ts";
import { picturesOf, type RowPicture } from "../picture.ts";
import { downtimeRules } from "./downtimes.ts";
import { faultRules } from "./faults.ts";
import { Truth } from "./truth.ts";
import { valueRules } from "./values.ts";

const rules = [...faultRules, ...valueRules, ...downtimeRules];

export const flawsOf = (drawn: RowPicture, truth: Truth): string[] =>
  rules.flatMap((rule) => [...new Set(rule(drawn, truth))]).map((flaw) => `${flaw} (${drawn.row.id})`);

export const check: Check = (session) => {
  const truth = new Truth(session.events);
  return picturesOf(session).flatMap((drawn) => flawsOf(drawn, truth));
};
