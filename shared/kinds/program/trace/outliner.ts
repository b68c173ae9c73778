/** The outline of programs. Only a check of the whole run can judge their answers. */
import type { Outliner } from "../../../trace/outline/kind.ts";
import { outcomeText, requestText } from "./words.ts";
import { definiteErrorNames } from "../errors.ts";

export const programOutliner: Outliner = {
  title: requestText,
  outcome: outcomeText,
  definiteErrors: definiteErrorNames,
  // Only the lab can reach a program, and it records each call by hand.
  isOfLoad: (_asked, hadLoad) => hadLoad,
  names: new Set(),
  watchers: () => [],
};
