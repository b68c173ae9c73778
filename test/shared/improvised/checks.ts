/** The checks of an improvised session. Each reads the truth from the plain events and from the user's log. */
import { check as causes } from "./causes/check.ts";
import { check as clocks } from "./clocks/check.ts";
import { check as episodes } from "./episodes/check.ts";
import { check as keys } from "./keys/check.ts";
import { check as labels } from "./labels/check.ts";
import { check as outline } from "./outline/check.ts";
import { check as story } from "./story/check.ts";
import { check as views } from "./views/check.ts";
import type { Session } from "./session.ts";

/** Returns what is wrong, each as "rule: details". */
export type Check = (session: Session) => string[] | Promise<string[]>;

export const checks: Record<string, Check> = {
  outline,
  story,
  clocks,
  labels,
  keys,
  views,
  causes,
  episodes,
};
