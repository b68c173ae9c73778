import { useLab } from "../base/store.ts";
import styles from "./panel.module.css";
import { scenarioFolder } from "./describe.ts";

/** Explains where to put own scenarios, and how to run them from a terminal. */
export function OwnFiles() {
  const folder = useLab(({ lab }) => (lab === null ? null : scenarioFolder(lab.session.path)));
  const isSite = useLab((state) => state.isSite);
  if (isSite)
    return (
      <div className={styles["teach"]}>
        <p>
          Drop a scenario file on this page to play it. To run one on real processes or over many seeds,
          install Lightcone on your computer.
        </p>
      </div>
    );
  return (
    <div className={styles["teach"]}>
      <p>
        Your own scenarios are YAML files in{" "}
        <code>{folder ?? "the scenarios folder of the data directory"}</code>. You can also run them from a
        terminal:
      </p>
      <ul>
        <li>
          <code>lightcone simulate mine.yaml --seed 7</code> on virtual time
        </li>
        <li>
          <code>lightcone run mine.yaml</code> on real processes
        </li>
        <li>
          <code>lightcone hunt mine.yaml --seeds 1..1000</code> over many seeds
        </li>
      </ul>
    </div>
  );
}
