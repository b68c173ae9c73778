import type { OpenedHunt } from "../../shared/contract/studio.ts";
import { plural } from "../base/format.ts";
import styles from "./hunt.module.css";
import panel from "./panel.module.css";

/** The seeds that no shard has run, each with the command that runs them. */
export function HuntGaps({ opened }: { readonly opened: OpenedHunt }) {
  const { gaps, shardsWithGaps, version } = opened;
  if (gaps.length === 0) return null;
  return (
    <>
      <ul className={styles["failures"]} aria-label="Gaps">
        {gaps.map(({ shard, missing, seeds, command }) => (
          <li key={shard.index} className={styles["gap"]}>
            <b>
              Shard {shard.index}/{shard.of} lacks {plural(missing, "seed")}
            </b>
            <span className={styles["found"]}>{seeds}</span>
            <code>{command}</code>
          </li>
        ))}
      </ul>
      <p className={panel["note"]}>
        {shardsWithGaps > gaps.length && `The first ${gaps.length} of ${shardsWithGaps} gaps are shown. `}
        Run these commands with Lightcone {version}, and merge again.
      </p>
    </>
  );
}
