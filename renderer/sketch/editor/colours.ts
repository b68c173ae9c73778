/** Colours the settings, comments, arrows and faults of a sketch. Names stay plain. */
import { Decoration, MatchDecorator, ViewPlugin, type ViewUpdate } from "@codemirror/view";
import { settings } from "../../../shared/pictures/sketch/notation.ts";

const beforeColon = "(?<=^[^:]*)";

/** By the classes of theme.ts. */
const patterns = {
  comment: String.raw`^\s*(?:#|%%|//).*`,
  setting: String.raw`^\s*(?:(?:${settings.join("|")})\s*:.*|sequenceDiagram\b|participant\b)`,
  sign: String.raw`${beforeColon}(?:--?>>?|<-|→)|^\s*(?:\.{3}|…)|(?:\.{3}|…)\s*$`,
  fault: String.raw`${beforeColon}(?<!\S)--?x(?!\S)|\b(?:crash(?:es)?|restarts?)\s*$`,
};

const matcher = new MatchDecorator({
  regexp: new RegExp(
    Object.entries(patterns)
      .map(([name, pattern]) => `(?<${name}>${pattern})`)
      .join("|"),
    "gi",
  ),
  decoration: ({ groups }) =>
    Decoration.mark({ class: Object.keys(patterns).find((name) => groups![name] !== undefined)! }),
});

export const colours = ViewPlugin.define(
  (view) => ({
    marks: matcher.createDeco(view),
    update(update: ViewUpdate) {
      this.marks = matcher.updateDeco(update, this.marks);
    },
  }),
  { decorations: ({ marks }) => marks },
);
