/** The dot of a key that moves. Its shape says how far the key has come. */
import type { KeyStage } from "../../../../shared/kinds/store/trace/ring/progress.ts";
import type { Disc } from "../../../cluster/labels.ts";
import styles from "./ring-drawing.module.css";

export function KeyDot(props: Disc & { readonly stage: KeyStage; readonly colour: string }) {
  const { x, y, radius, stage, colour } = props;
  return (
    <g data-stage={stage} style={{ color: colour }} strokeWidth={radius * 0.25}>
      <circle className={styles[stage]} cx={x} cy={y} r={radius * 0.9} />
      {stage === "copied" && <circle className={styles["moved"]} cx={x} cy={y} r={radius * 0.45} />}
    </g>
  );
}
