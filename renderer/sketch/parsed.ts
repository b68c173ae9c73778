/** What the text says now, and the sketch that the picture shows. */
import { create } from "zustand";
import { isError, parseSketch } from "../../shared/pictures/sketch/parse.ts";
import type { Item, Problem } from "../../shared/pictures/sketch/types.ts";
import { runOf, type SketchRun } from "../../shared/pictures/slides/sketch/diagram.ts";
import { useSketch } from "./store.ts";

interface Parsed {
  readonly problems: readonly Problem[];
  readonly run: SketchRun;
  /**
   * "last good": the text has errors, and `run` is that of an earlier text. "partial": it has errors and there was no
   * good picture before, so `run` is that of its other lines.
   */
  readonly shows: "text" | "last good" | "partial";
  /** One item for its cone, or two for their relation. */
  readonly selected: readonly Item[];
}

function parsedOf(text: string, before: Parsed | null): Parsed {
  const { sketch, problems } = parseSketch(text);
  const isGood = !problems.some(isError);
  if (!isGood && before !== null && before.shows !== "partial" && before.run.sketch.lanes.length > 0)
    return { problems, run: before.run, shows: "last good", selected: [] };
  return { problems, run: runOf(sketch), shows: isGood ? "text" : "partial", selected: [] };
}

export const useParsed = create<Parsed>()(() => parsedOf(useSketch.getState().text, null));

useSketch.subscribe(({ text, opened }, before) => {
  if (text === before.text) return;
  useParsed.setState((parsed) => parsedOf(text, opened === before.opened ? parsed : null));
});

/** A second click on the only selected item lets go of it. */
export function select(item: Item, isSecond: boolean): void {
  useParsed.setState(({ run, selected: [first, second] }) => {
    // The picture of a long sketch may still be that of the text before.
    if (!run.ofItem.has(item)) return {};
    if (first === item) return { selected: second === undefined ? [] : [item] };
    return { selected: isSecond && first !== undefined ? [first, item] : [item] };
  });
}

export const clearSelection = (): void => useParsed.setState({ selected: [] });
