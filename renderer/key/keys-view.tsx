/** All keys, those in conflict first, and the chosen one on its replicas. */
import { ConflictAlerts } from "../data/conflicts.tsx";
import { DataPanel } from "../data/data-panel.tsx";
import { KeyPanel } from "./key-panel.tsx";
import styles from "./keys-view.module.css";

export function KeysView() {
  return (
    <div className={styles["view"]}>
      <div className={styles["list"]}>
        <ConflictAlerts />
        <DataPanel />
      </div>
      <div className={styles["key"]}>
        <KeyPanel />
      </div>
    </div>
  );
}
