/** The proof of a failure in the window: in the place of the timeline, or in the panel Why beside it. */
import type { ReactNode } from "react";
import type { Explanation } from "../../shared/explain/explanation.ts";
import { showProof, useIsProofShown, useProof } from "../base/shown-proof.ts";
import { selectedId, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { ExplanationView } from "../proof/explanation-view.tsx";
import type { TimelineLink } from "../proof/step-view.tsx";
import { openInTimeline } from "./asking.ts";
import styles from "./proof-panel.module.css";

const timelineLink: TimelineLink = (step, words) => (
  <button type="button" data-control onClick={() => openInTimeline(step)}>
    {words}
  </button>
);

export function SessionProof({ explanation }: { readonly explanation: Explanation }) {
  const nodes = useLab((state) => state.eventLog.lanes);
  const selected = useLab(selectedId);
  return <ExplanationView key={explanation.answer} {...{ explanation, nodes, selected, timelineLink }} />;
}

/** The timeline stays laid out below the proof, so that it can go to a step at once, and be exported. */
export function WithProof({ children }: { readonly children: ReactNode }) {
  const { explanation } = useProof();
  const isShown = useIsProofShown();
  // The headline would give away what a run with a question has not shown yet.
  const isHeldBack = useLab((state) => state.unfolding) && !isShown;
  return (
    <div className={styles["room"]}>
      {explanation !== null && !isHeldBack && (
        <section className={styles["proof"]} aria-label="Why the run failed" data-large={isShown}>
          <header>
            <p>{explanation.answer}</p>
            <Button onClick={() => (isShown ? openInTimeline() : showProof())}>
              {isShown ? "Show the whole run" : "Show the proof"}
            </Button>
          </header>
          {isShown && <SessionProof explanation={explanation} />}
        </section>
      )}
      <div className={styles["timeline"]} inert={isShown}>
        {children}
      </div>
    </div>
  );
}
