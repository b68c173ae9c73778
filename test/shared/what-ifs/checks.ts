/** The checks of a what-if, by name. Each returns its findings as "rule: what was found". */
import { checkCompleteness } from "./completeness.ts";
import type { Tried } from "./offers.ts";
import { checkPictures } from "./picture-checks.ts";
import { commitsAreShown, majorityElects, sameIsTrue, speaksOfNodes } from "./protocol.ts";

export const checks: Readonly<Record<string, (tried: Tried) => string[]>> = {
  commits: commitsAreShown,
  complete: checkCompleteness,
  leader: majorityElects,
  pictures: checkPictures,
  same: sameIsTrue,
  words: speaksOfNodes,
};
