/** What needs attention in the top bar: conflicts, lost writes, a view that lags. Empty while all is well. */
import { GitFork, Hourglass } from "lucide-react";
import { behindText } from "../base/past.ts";
import { labStore, useLab } from "../base/store.ts";
import { useSteadyModel } from "../base/use-steady-model.ts";
import { plural } from "../base/words.ts";
import styles from "./notices.module.css";

export function Notices() {
  const { conflicts, losses } = useSteadyModel(500);
  const behind = useLab((state) => (state.connected === "open" ? behindText(state) : null));
  const damage = [
    ...(conflicts.size > 0 ? [plural(conflicts.size, "conflict")] : []),
    ...(losses.size > 0 ? [plural(losses.size, "lost write")] : []),
  ].join(", ");
  return (
    <div className={styles["notices"]}>
      <output>
        {damage !== "" && (
          <button
            type="button"
            className={styles["notice"]}
            title="Show the keys"
            onClick={() => labStore.getState().openView("keys")}
          >
            <GitFork aria-hidden />
            {damage}
          </button>
        )}
      </output>
      {behind !== null && (
        <span className={styles["notice"]} title="Events arrive faster than the window can read them">
          <Hourglass aria-hidden />
          {behind} behind
        </span>
      )}
    </div>
  );
}
