import { labStore, useLab } from "../base/store.ts";
import { Tooltip } from "../base/ui/tooltip.tsx";
import styles from "./lab-bar.module.css";

/** With nothing selected, the inspector describes the joined cluster. */
function showAbout(): void {
  labStore.getState().select(null);
  labStore.setState(({ hidden }) => ({ isAsking: false, hidden: { ...hidden, inspector: false } }));
}

/** Says that the nodes are not the lab's own, and where they are. */
export function JoinedSign() {
  const address = useLab(({ lab }) => lab?.joined?.addresses[0]);
  if (address === undefined) return null;
  return (
    <Tooltip text="The lab did not start these nodes. Click to see what it may do with them.">
      <button type="button" className={styles["sign"]} onClick={showAbout}>
        Joined {address}
      </button>
    </Tooltip>
  );
}
