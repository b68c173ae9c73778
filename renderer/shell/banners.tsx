import { CircleOff, Unplug } from "lucide-react";
import { kinds } from "../base/kind-views.ts";
import { lacksCluster, useLab } from "../base/store.ts";
import styles from "../base/ui/banner.module.css";

/** Notes about the picture: it is old, it is not being recorded, or some events are still missing. */
export function Banners() {
  const connected = useLab((state) => state.connected);
  const mode = useLab((state) => state.mode);
  const loading = useLab((state) => state.loading);
  const trouble = useLab(({ lab }) =>
    lab?.session.recording === false && !lacksCluster({ lab })
      ? (lab.session.note ?? "Nothing is being recorded.")
      : null,
  );
  return (
    <>
      {connected === "lost" && (
        <div className={styles["lost"]} role="alert">
          <Unplug aria-hidden />
          <span>
            <b>The connection to the lab was lost.</b> Trying to reach it again; what you see is from before.
            If the lab was ended, start it again.
          </span>
        </div>
      )}
      {connected === "refused" && (
        <div className={styles["lost"]} role="alert">
          <Unplug aria-hidden />
          <span>
            <b>The lab was restarted.</b> Open the address that it printed; it can be pasted into this tab.
          </span>
        </div>
      )}
      {trouble !== null && connected === "open" && (
        <div className={styles["lost"]} role="alert">
          <CircleOff aria-hidden />
          <span>{trouble}</span>
        </div>
      )}
      {kinds.map(({ feature, Banner }) => Banner && <Banner key={feature} />)}
      {mode.kind === "recorded" && loading !== null && loading.last > 0 && (
        <progress
          className={styles["loading"]}
          aria-label="Reading the session"
          value={loading.loaded}
          max={loading.last}
        />
      )}
    </>
  );
}
