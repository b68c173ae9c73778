/**
 * Lets views follow the window's state a moment later than the timeline. A click or a move of the cursor is then
 * painted there first, and a stream of changes reaches the views only a few times a second.
 */
import { type ReactNode, useEffect, useState } from "react";
import { createStore } from "zustand/vanilla";
import { beforeNextFrame } from "./next-frame.ts";
import { hasSituationChanged } from "./present.ts";
import { labStore, ShownStore } from "./store.ts";

import { useComingPart } from "./session/session-pager.ts";

const restMs = 100;

/** A store keeps its initial state for ever, so that must have no events. */
function copyOfStore(): typeof labStore {
  const store = createStore(labStore.getInitialState);
  store.setState(labStore.getState(), true);
  return store;
}

export function Lagging({ children }: { readonly children: ReactNode }) {
  const [store] = useState(copyOfStore);
  useEffect(() => {
    let [isWaiting, isOver, restsUntil] = [false, false, 0];
    const copy = () => {
      restsUntil = performance.now() + restMs;
      store.setState(labStore.getState(), true);
    };
    const copyWhenRested = () => {
      if (isOver) return;
      // While a part of the session is being read, what is shown is about to be replaced.
      const waitMs = useComingPart.getState().cancel === null ? restsUntil - performance.now() : restMs;
      isWaiting = waitMs > 0;
      if (isWaiting) setTimeout(copyWhenRested, waitMs);
      else copy();
    };
    copy();
    const unsubscribe = labStore.subscribe((now, before) => {
      // Nodes and links are selected in the views themselves, where a delay would be felt.
      const isChosen =
        now.selection !== before.selection && now.selection !== null && now.selection.kind !== "event";
      if (isChosen || now.session !== before.session || hasSituationChanged(now, before)) return copy();
      // The timeline needs more than one frame to show another part.
      if (now.eventLog !== before.eventLog) restsUntil = performance.now() + restMs;
      if (isWaiting) return;
      isWaiting = true;
      beforeNextFrame(() => setTimeout(copyWhenRested));
    });
    return () => {
      isOver = true;
      unsubscribe();
    };
  }, [store]);
  return <ShownStore value={store}>{children}</ShownStore>;
}
