/** A row of the outline: its time, its title and its outcome. Long texts wrap, so that no value is cut. */
import { ChevronRight } from "lucide-react";
import { memo } from "react";
import type { OutlineRow } from "../../shared/trace/outline/types.ts";
import { minutesText } from "../base/format.ts";
import { useHasTimes } from "../base/session/imported.ts";
import { labStore } from "../base/store.ts";
import { WholeNames } from "../base/ui/whole-names.tsx";
import { filters } from "./lines.ts";
import styles from "./outline.module.css";

export const RowHead = memo(({ row }: { readonly row: OutlineRow }) => {
  const { at, title, outcome, rows = [] } = row;
  return (
    <div className={styles["head"]}>
      {useHasTimes() && (
        <span className={styles["time"]}>{minutesText(at - labStore.getState().eventLog.first)} </span>
      )}
      <span className={styles["words"]}>
        <span className={styles["title"]}>
          {rows.length > 0 && <ChevronRight aria-hidden />}
          <WholeNames text={title} />
        </span>{" "}
        {outcome !== undefined && (
          <span className={styles["outcome"]} data-failed={filters.failed(row) || rows.some(filters.failed)}>
            {outcome}
          </span>
        )}
      </span>
    </div>
  );
});
