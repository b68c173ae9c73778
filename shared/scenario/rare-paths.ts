/** Decides whether a simulation of a scenario takes rare paths of the code. */
import type { Scenario } from "./schema.ts";

/** For a single run. A lesson must always give the same result. */
export const takesRarePaths = ({ rarePaths, lesson }: Scenario): boolean => rarePaths ?? lesson === undefined;

/** A hunt looks for rare events, in lessons too. */
export const huntsRarePaths = ({ rarePaths }: Scenario): boolean => rarePaths ?? true;
