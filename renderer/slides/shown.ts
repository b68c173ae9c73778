/** The slide that the audience sees, for saving it. */
import type { RefObject } from "react";
import type { Sheet } from "../../shared/pictures/handouts/sheet.ts";
import type { Drawn } from "../../shared/pictures/slides/types.ts";

export const shownSlide: RefObject<(Omit<Sheet, "shapes"> & Drawn) | null> = { current: null };
