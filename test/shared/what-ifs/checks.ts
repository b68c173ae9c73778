/** The checks of a what-if, by name. Each returns its findings as "rule: what was found". */
import type { Tried } from "./offers.ts";
import { checkPictures } from "./picture-checks.ts";
import { commitsAreShown, majorityElects } from "./protocol.ts";

export const checks: Readonly<Record<string, (tried: Tried) => string[]>> = {
  commits: commitsAreShown,
  leader: majorityElects,
  pictures: checkPictures,
};
