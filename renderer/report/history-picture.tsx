/** The picture of what the clients saw: the bars of a linearizability proof, or a cycle of transactions. */
import { useMemo } from "react";
import { historyProofSheet } from "../../shared/pictures/history/proof.ts";
import type { Refuted } from "../../shared/report/types.ts";
import { useMeasure } from "../slides/use-measure.ts";
import { Shapes } from "../timeline/story/shapes.tsx";
import styles from "./report.module.css";

const width = 1024;

export function HistoryPicture({ refuted }: { readonly refuted: Refuted }) {
  const measure = useMeasure();
  const sheet = useMemo(() => measure && historyProofSheet(refuted, measure), [measure, refuted]);
  return (
    <div className={styles["picture"]} data-idle={measure !== null}>
      {sheet && (
        // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role
        <svg viewBox={`0 0 ${width} ${sheet.height}`} role="img" aria-label={sheet.caption}>
          <Shapes layers={sheet.shapes.map((shape) => [shape])} />
        </svg>
      )}
    </div>
  );
}
