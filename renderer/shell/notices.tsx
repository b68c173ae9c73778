/** Announces a frozen lab, conflicts, and the warnings about a program or a server in the top bar. Empty while there are none. */
import { GitFork, Unplug } from "lucide-react";
import { openKey } from "../base/chosen-key.ts";
import { useLab } from "../base/store.ts";
import { useSubject } from "../base/subject.ts";
import { useSteadyModel } from "../base/use-steady-model.ts";
import { plural } from "../base/format.ts";
import { WarningsNotice } from "../hosting/overview-parts.tsx";
import styles from "./notices.module.css";

export function Notices() {
  const { conflicts } = useSteadyModel(500);
  const { key } = useSubject();
  const isLabFrozen = useLab((state) => state.isLabFrozen);
  return (
    <output>
      {isLabFrozen && (
        <span
          className={styles["notice"]}
          title="Its process is paused or very busy. What you see may be out of date."
        >
          <Unplug aria-hidden />
          The lab is not responding
        </span>
      )}
      {!isLabFrozen && conflicts.size > 0 && (
        <button
          type="button"
          className={styles["notice"]}
          title={`Show the ${conflicts.size === 1 ? "key that has" : `${conflicts.size} keys that have`} siblings`}
          onClick={() =>
            openKey(key !== null && conflicts.has(key) ? key : [...conflicts.keys()].at(-1)!, false)
          }
        >
          <GitFork aria-hidden />
          {plural(conflicts.size, "conflict")}
        </button>
      )}
      <WarningsNotice className={styles["notice"]} />
    </output>
  );
}
