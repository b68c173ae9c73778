/** The keys of the list of records. Arrows go from line to line and on to other pages, and choose the records they meet. */
import { type KeyboardEvent, type RefObject, useEffect, useRef } from "react";
import type { NodeStorage } from "../../shared/contract/storage.ts";
import { idOf } from "./describe.ts";
import type { Line } from "./lines.ts";
import { hasNewer, hasOlder } from "./pager.ts";
import type { Records } from "./use-records.ts";

export const elementOf = (list: HTMLElement | null, id: string) =>
  list?.querySelector<HTMLElement>(`[data-line="${CSS.escape(id)}"]`);

const ends: Readonly<Record<string, number>> = { Home: 0, PageUp: 0, End: -1, PageDown: -1 };

/** `stops`: the lines that take the focus. */
export function useListKeys(
  list: RefObject<HTMLElement | null>,
  view: NodeStorage,
  { shown, pager, chosen, choose, ofKey }: Records,
  stops: readonly Line[],
): (stroke: KeyboardEvent, line: Line) => void {
  const { records } = shown.page;
  /** While a page is turned: the page that is left, and the index of the record that gets the focus on the next. */
  const turning = useRef<{ readonly from: typeof records; readonly index: 0 | -1 } | null>(null);
  useEffect(() => {
    if (turning.current === null || turning.current.from === records) return;
    const record = records.at(turning.current.index) ?? null;
    // It may lie in a fold, which opens only once it is chosen.
    if (record !== chosen) return choose(record);
    turning.current = null;
    if (record !== null) elementOf(list.current, idOf(record))?.focus();
  }, [list, records, chosen, choose]);

  function turn(to: "older" | "newer" | "toStart" | "toEnd", index: 0 | -1) {
    turning.current = { from: records, index };
    void pager[to]();
  }

  return (stroke, line) => {
    const { key } = stroke;
    const step = key === "ArrowDown" ? 1 : key === "ArrowUp" ? -1 : 0;
    // The records of one key are a single page.
    const end = ofKey === null ? undefined : ends[key];
    const next =
      end !== undefined ? stops.at(end) : step === 0 ? undefined : stops[stops.indexOf(line) + step];
    if (next !== undefined) {
      if (next.kind === "record") choose(next.record);
      elementOf(list.current, next.id)?.focus();
    } else if (step === -1 || key === "PageUp") {
      if (ofKey !== null) ofKey.showOlder?.();
      else if (hasOlder(shown, view)) turn("older", -1);
    } else if (step === 1 || key === "PageDown") {
      if (ofKey === null && hasNewer(shown, view)) turn("newer", 0);
    } else if (key === "Home") turn("toStart", 0);
    else if (key === "End") turn("toEnd", -1);
    else return;
    stroke.preventDefault();
    stroke.stopPropagation();
  };
}
