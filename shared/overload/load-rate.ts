import { z } from "zod";

/** Operations a second of the lab's load. */
export const loadRate: z.ZodNumber = z.number().min(0.1).max(1000);
