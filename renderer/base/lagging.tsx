/**
 * Lets views follow the window's state a moment later than the timeline. A click or a move of the cursor is then
 * painted there first, and a stream of changes reaches the views only a few times a second.
 */
import { type ReactNode, useEffect, useState } from "react";
import { createStore } from "zustand/vanilla";
import { beforeNextFrame } from "./next-frame.ts";
import { labStore, ShownStore } from "./store.ts";

import { useComingPart } from "./stretches.ts";

const restMs = 100;

export function Lagging({ children }: { readonly children: ReactNode }) {
  const [store] = useState(() => createStore(() => labStore.getState()));
  useEffect(() => {
    let [isWaiting, isOver, restsUntil] = [false, false, 0];
    const copy = () => {
      // What is shown now is about to be replaced by another part of the session.
      if (!isOver && useComingPart.getState().cancel !== null) return void setTimeout(copy, restMs);
      [isWaiting, restsUntil] = [false, performance.now() + restMs];
      if (!isOver) store.setState(labStore.getState(), true);
    };
    copy();
    const unsubscribe = labStore.subscribe((now, before) => {
      // Nodes and links are selected in the views themselves, where a delay would be felt.
      const isChosen =
        now.selection !== before.selection && now.selection !== null && now.selection.kind !== "event";
      if (isChosen || now.session !== before.session) return copy();
      if (isWaiting) return;
      isWaiting = true;
      beforeNextFrame(() => setTimeout(copy, Math.max(0, restsUntil - performance.now())));
    });
    return () => {
      isOver = true;
      unsubscribe();
    };
  }, [store]);
  return <ShownStore value={store}>{children}</ShownStore>;
}
