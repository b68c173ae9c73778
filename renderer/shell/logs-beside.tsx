/** In a demonstration of Raft, the logs stand beside the timeline, so that the waiting messages have the whole width. */
import type { ReactNode } from "react";
import { showsDemonstration } from "../base/demonstration.ts";
import { useLab } from "../base/store.ts";
import { useContents } from "./contents.ts";
import styles from "./logs-beside.module.css";
import { usualViews } from "./views.ts";

export function LogsBeside({ children }: { readonly children: ReactNode }) {
  const isShown = useLab(
    (state) => showsDemonstration(state) && state.enlarged === null && state.view === null,
  );
  const view = usualViews(useContents()).find(({ replacesMapByHand }) => isShown && replacesMapByHand);
  return (
    <div className={styles["pair"]}>
      {children}
      {view?.Content && (
        <section className={styles["logs"]} aria-label={view.title} data-part={view.id}>
          <view.Content />
        </section>
      )}
    </div>
  );
}
