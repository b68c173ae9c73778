/** In a demonstration of Raft, the logs stand beside the timeline, so that the waiting messages have the whole width. */
import type { ReactNode } from "react";
import { showsDemonstration } from "../base/demonstration.ts";
import { useLab } from "../base/store.ts";
import type { View } from "../base/view.ts";
import { useContents } from "./contents.ts";
import styles from "./logs-beside.module.css";
import { usualViews } from "./views.ts";

function useLogsBeside(): View | undefined {
  const views = usualViews(useContents());
  const isShown = useLab((state) => showsDemonstration(state) && state.enlarged === null);
  return isShown ? views.find(({ replacesMapByHand }) => replacesMapByHand) : undefined;
}

export function LogsBeside({ children }: { readonly children: ReactNode }) {
  const view = useLogsBeside();
  const isOpenBelow = useLab((state) => state.view === view?.id);
  return (
    <div className={styles["pair"]}>
      {children}
      {view?.Content && !isOpenBelow && (
        <section className={styles["logs"]} aria-label={view.title} data-part={view.id}>
          <view.Content />
        </section>
      )}
    </div>
  );
}
