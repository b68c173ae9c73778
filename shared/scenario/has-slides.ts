/** Tells lessons with slides from scenarios that get a default deck. */
import type { Scenario } from "./schema.ts";

export const hasSlides = ({ proof, steps }: Scenario): boolean =>
  proof !== undefined || steps.some(({ caption }) => caption !== undefined);
