/** Back and Forward, and the line that says from where the next choice continues. */
import { ChevronLeft, ChevronRight } from "lucide-react";
import type { ReactNode } from "react";
import { cancelContinuing, useContinuation } from "../actions/continuing.ts";
import { runCommand } from "../base/commands.ts";
import { choiceProblem, useSteps, useStepShown } from "../base/demonstration.ts";
import { useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Tooltip } from "../base/ui/tooltip.tsx";
import { useFirstRun } from "./step-commands.ts";
import styles from "./step-bar.module.css";

export function ContinuingProgress() {
  const continuing = useLab(({ lab }) => lab?.continuing);
  const { step = 0, of = 0 } = continuing ?? {};
  return (
    <span className={styles["progress"]}>
      <output>{step === 0 ? "Starting a new cluster…" : `Repeating step ${step} of ${of}…`}</output>
      <progress aria-label="Steps repeated" {...(step > 0 && { value: step - 1, max: of })} />
    </span>
  );
}

function usePlace(): { readonly place: string; readonly consequence: string } {
  const [number, count] = [useStepShown(), useSteps().length];
  const consequence = useLab((state) => {
    const { mode, step, isPage, lecture } = state;
    const problem = choiceProblem(state);
    if (problem !== null) return `You can only look. ${problem}`;
    if (mode.kind === "recorded")
      return isPage ? "" : "If you make a choice, the run continues from here, in a new live cluster.";
    if (step === null) return "";
    const continues = "Another choice branches the run here.";
    return lecture === "off" ? `${continues} The first run stays under Recordings.` : continues;
  });
  const place =
    number > 0 ? `After step ${number} of ${count}.` : count > 0 ? "Before step 1." : "No steps yet.";
  return { place, consequence };
}

function Move(props: { readonly id: string; readonly isPossible: boolean; readonly children: ReactNode }) {
  const isBack = props.id === "waiting.back";
  return (
    <Tooltip
      text={`Look at the ${isBack ? "step before" : "next step"}`}
      keys={isBack ? "PageUp" : "PageDown"}
    >
      {/* `disabled` would take the focus away at either end. */}
      <Button aria-disabled={!props.isPossible} onClick={() => runCommand(props.id)}>
        {props.children}
      </Button>
    </Tooltip>
  );
}

export function StepBar() {
  const [number, count] = [useStepShown(), useSteps().length];
  const { place, consequence } = usePlace();
  const { underWay, failure } = useContinuation();
  const isPast = useLab(({ step, mode }) => step !== null || mode.kind !== "live");
  const hasFirstRun = useFirstRun() !== null;
  const isFree = underWay === null;
  return (
    <section className={styles["bar"]} aria-label="Steps">
      <Move id="waiting.back" isPossible={isFree && number > 0}>
        <ChevronLeft aria-hidden /> Back
      </Move>
      <Move id="waiting.forward" isPossible={isFree && number < count}>
        Forward <ChevronRight aria-hidden />
      </Move>
      {isFree ? (
        <output className={styles["words"]}>
          <b>{place}</b> {failure === null && consequence}
          {failure !== null && <span role="alert">{failure}</span>}
        </output>
      ) : (
        <>
          <ContinuingProgress />
          <Button onClick={cancelContinuing}>Cancel</Button>
        </>
      )}
      {isFree && !isPast && hasFirstRun && (
        <Button variant="quiet" onClick={() => runCommand("waiting.first-run")}>
          Show the first run
        </Button>
      )}
    </section>
  );
}

/** The bar as a row of the lab. */
export const StepRow = () => (
  <div className={styles["row"]}>
    <StepBar />
  </div>
);
