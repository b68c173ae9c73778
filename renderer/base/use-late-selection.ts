import { useEffect, useState } from "react";
import { beforeNextFrame } from "./next-frame.ts";
import { labStore, type Selection } from "./store.ts";

/** The selection, for panels that take long to draw. A selected event reaches them after its light cone is painted. */
export function useLateSelection(): Selection | null {
  const [selection, setSelection] = useState(labStore.getState().selection);
  useEffect(() => {
    const update = () => setSelection(labStore.getState().selection);
    update();
    return labStore.subscribe((now, before) => {
      if (now.selection === before.selection) return;
      if (now.selection?.kind === "event") beforeNextFrame(() => setTimeout(update));
      else update();
    });
  }, []);
  return selection;
}
