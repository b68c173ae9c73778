/** The explanation of a failure below its headline: the sentences, a figure if there is one, and the list of steps. */
import type { Explanation } from "../../shared/explain/explanation.ts";
import styles from "./explanation.module.css";
import { FigureView } from "./figure-view.tsx";
import { type ListProps, StepListView } from "./step-list.tsx";

interface ExplanationProps extends Omit<ListProps, "list"> {
  readonly explanation: Explanation;
}

/** Longer reasoning would push the steps out of sight, so it follows them. */
const leadLettersMax = 600;

export function ExplanationView({ explanation: { sentences, list, figure }, ...rest }: ExplanationProps) {
  const isBrief = sentences.reduce((sum, { words }) => sum + words.length, 0) <= leadLettersMax;
  const reasoning = sentences.length > 0 && (
    <div className={styles["sentences"]} data-brief={isBrief}>
      {sentences.map(({ words }, index) => (
        <p key={index}>{words}</p>
      ))}
    </div>
  );
  return (
    <div className={styles["explanation"]}>
      {isBrief && reasoning}
      {figure && <FigureView {...figure} />}
      {list !== undefined && list.steps.length > 0 && (
        <>
          <p className={styles["rule"]}>{list.rule}</p>
          <StepListView list={list} {...rest} />
        </>
      )}
      {!isBrief && reasoning}
    </div>
  );
}
