/** The explanation of a failure below its headline: the sentences, a picture if there is one, and the list of steps. */
import type { ReactNode } from "react";
import type { Explanation } from "../../shared/explain/explanation.ts";
import styles from "./explanation.module.css";
import { type ListProps, StepListView } from "./step-list.tsx";

interface ExplanationProps extends Omit<ListProps, "list"> {
  readonly explanation: Explanation;
  readonly picture?: ReactNode;
}

export function ExplanationView({ explanation: { sentences, list }, picture, ...rest }: ExplanationProps) {
  return (
    <div className={styles["explanation"]}>
      {sentences.length > 0 && (
        <div className={styles["sentences"]}>
          {sentences.map(({ words }, index) => (
            <p key={index}>{words}</p>
          ))}
        </div>
      )}
      {picture}
      {list !== undefined && list.steps.length > 0 && (
        <>
          <p className={styles["rule"]}>{list.rule}</p>
          <StepListView list={list} {...rest} />
        </>
      )}
    </div>
  );
}
