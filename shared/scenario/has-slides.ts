/** Tells lessons with slides from scenarios that are played step by step in the lab. */
import type { Scenario } from "./schema.ts";

export const hasSlides = ({ proof, steps }: Scenario): boolean =>
  proof !== undefined || steps.some(({ caption }) => caption !== undefined);
