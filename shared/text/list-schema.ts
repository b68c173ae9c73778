/**
 * Validates a client's list that has no maximum length. Zod describes every wrong element, and each description takes
 * hundreds of bytes, so a megabyte of wrong elements would fill a small heap.
 */
import { z } from "zod";

/** Accepts the same lists, with the same first error. A list is validated only up to its first wrong element. */
export function untilFirstError<Item>(list: z.ZodArray<z.ZodType<Item>>): z.ZodType<Item[]> {
  return z.preprocess((given) => {
    if (!Array.isArray(given)) return given;
    const wrong = given.findIndex((item) => !list.element.safeParse(item).success);
    return wrong === -1 ? given : given.slice(0, wrong + 1);
  }, list);
}
