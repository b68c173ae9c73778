/** The figures that the kinds of node add to slides, by their names in a lesson's file. */
import { storeFigures } from "./store/slides/figures.ts";

export const kindFigures = { ...storeFigures };
