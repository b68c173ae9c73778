/** What kinds of node add to the lab inside the site. It is apart from index.ts, because only the site can build it. */
import type { SiteLab, SitePart } from "../site/lab.ts";
import { algorithmsOf } from "./algorithm/site/jobs.ts";

export const kindParts = (lab: SiteLab): SitePart[] => [algorithmsOf(lab)];
