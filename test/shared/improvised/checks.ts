/** The checks of an improvised session. Each reads the truth from the plain events and from the user's log. */
import type { Session } from "./session.ts";

/** Returns what is wrong, each as "rule: details". */
export type Check = (session: Session) => string[] | Promise<string[]>;

export const checkNames = ["outline", "story", "labels", "views", "causes"] as const;

export const loadCheck = async (name: string): Promise<Check> =>
  ((await import(`./${name}/check.ts`)) as { check: Check }).check;
