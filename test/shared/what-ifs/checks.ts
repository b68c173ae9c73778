/** The checks of a what-if, by name. Each returns its findings as "rule: what was found". */
import { tableIsDifference } from "./difference.ts";
import { diagramsTellResult } from "./extent.ts";
import type { Tried } from "./offers.ts";
import { checkPictures } from "./picture-checks.ts";
import { commitsAreShown, majorityElects, reachesEnd } from "./protocol.ts";
import { reasonFollowsRule } from "./reasons.ts";
import { linksOpen, slidesShowRows } from "./slides.ts";

export const checks: Readonly<Record<string, (tried: Tried) => string[]>> = {
  table: tableIsDifference,
  slides: slidesShowRows,
  // Some lessons have a row for each of many keys.
  links: (tried) => linksOpen(tried, 6),
  end: reachesEnd,
  commits: commitsAreShown,
  leader: majorityElects,
  reason: reasonFollowsRule,
  extent: diagramsTellResult,
  pictures: checkPictures,
};
