import { CircleOff, Unplug } from "lucide-react";
import { useEffect, useState } from "react";
import { kinds } from "../base/kind-views.ts";
import { scheduleInWindow } from "../base/schedule.ts";
import { lacksCluster, useLab } from "../base/store.ts";
import styles from "../base/ui/banner.module.css";

/** The top bar tells of a short standstill. A banner would move the picture for it. */
const shortStandstillMs = 10_000;

/** Says what to do about a lab that does not answer. A window that has no picture yet says it at once. */
function NoAnswer({ hasPicture }: { readonly hasPicture: boolean }) {
  const [isLong, setIsLong] = useState(false);
  useEffect(() => scheduleInWindow(shortStandstillMs, () => setIsLong(true)), []);
  if (hasPicture && !isLong) return null;
  return (
    <div className={styles["lost"]} role="alert">
      <Unplug aria-hidden />
      <span>
        <b>Waiting for the lab.</b> This window keeps retrying, and will continue automatically. If you
        stopped the lab with Ctrl+Z, type “fg” in its terminal. If it has ended, start it again.
      </span>
    </div>
  );
}

/** Notes about the picture: it is old, it is not being recorded, or some events are still missing. */
export function Banners() {
  const connected = useLab((state) => state.connected);
  const isLabFrozen = useLab((state) => state.isLabFrozen);
  const mode = useLab((state) => state.mode);
  const loading = useLab((state) => state.loading);
  const trouble = useLab(({ lab }) =>
    lab?.session.recording === false && !lacksCluster({ lab })
      ? (lab.session.note ?? "Nothing is being recorded.")
      : null,
  );
  return (
    <>
      {isLabFrozen && (connected === "connecting" || connected === "open") && (
        <NoAnswer hasPicture={connected === "open"} />
      )}
      {connected === "lost" && (
        <div className={styles["lost"]} role="alert">
          <Unplug aria-hidden />
          <span>
            <b>The connection to the lab was lost.</b> Trying to reach it again; what you see may be out of
            date. If the lab was ended, start it again.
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
          aria-label="Reading the recording"
          value={loading.loaded}
          max={loading.last}
        />
      )}
    </>
  );
}
