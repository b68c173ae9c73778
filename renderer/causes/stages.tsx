/** The numbered stages of an explanation, such as those of a recovery. The title of each says how it went. */
import type { Stage } from "../../shared/explain/explanation.ts";
import { LessonLink } from "../base/lesson-link.tsx";
import { WholeNames } from "../base/ui/whole-names.tsx";
import { ComparedTable } from "./compared-table.tsx";
import styles from "./stages.module.css";

export function Stages({ stages }: { readonly stages: readonly Stage[] }) {
  return (
    <ol className={styles["stages"]} data-part="stages">
      {stages.map(({ title, text, table, lesson, isTrouble }, index) => (
        <li key={index} data-trouble={isTrouble}>
          <span className={styles["number"]} aria-hidden>
            {index + 1}
          </span>
          <strong>{title}</strong>
          <p>
            <WholeNames text={text} />
          </p>
          {lesson && (
            <p>
              <LessonLink {...lesson} />
            </p>
          )}
          {table && (
            <ComparedTable compared={table} about={undefined} columnsMax={5} className={styles["table"]} />
          )}
        </li>
      ))}
    </ol>
  );
}
