/** What a node has decided, and why. It stands beside the last step by hand, and in the inspector of a mark. */
import { ChevronLeft, ChevronRight } from "lucide-react";
import { useState } from "react";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { capitalised } from "../../shared/text/phrases.ts";
import type { Decision } from "../../shared/trace/decisions/decision.ts";
import { byWeight, decisionsAt } from "../../shared/trace/decisions/decisions.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { laneName } from "../../shared/trace/imported/sketched.ts";
import { showDecision, useStepDecisions } from "../base/step-decisions.ts";
import { useLab } from "../base/store.ts";
import { IconButton } from "../base/ui/button.tsx";
import { useScrollFocus } from "../base/ui/use-scroll-focus.ts";
import { WholeNames } from "../base/ui/whole-names.tsx";
import { ComparedTable } from "../causes/compared-table.tsx";
import styles from "./decision.module.css";

interface Props {
  readonly all: readonly Decision[];
  /** The index of the one that is shown. */
  readonly place: number;
  readonly onTurn: (place: number) => void;
  /** The sentence that stands above it. A reason that it has already is not repeated. */
  readonly said?: string;
}

/** It goes round, so that no button loses the focus at an end. */
function Pager({ all: { length }, place, onTurn }: Props) {
  const turn = (by: number) => onTurn((place + by + length) % length);
  return (
    <div className={styles["pager"]}>
      <IconButton icon={ChevronLeft} label="Previous decision" onClick={() => turn(-1)} />
      {place + 1} of {length}
      <IconButton icon={ChevronRight} label="Next decision" onClick={() => turn(1)} />
    </div>
  );
}

/** A reason that begins with the name of a node keeps its case. */
function asSentence(eventLog: EventLog, reason: string): string {
  const [first] = /^[\w-]*/.exec(reason)!;
  const isName = eventLog.lanes.some((node) => laneName(eventLog, node) === first);
  return `${isName ? reason : capitalised(reason)}.`;
}

function DecisionView(props: Props) {
  const { all, place, said = "" } = props;
  const eventLog = useLab((state) => state.eventLog);
  const decision = all[place];
  return (
    <div className={styles["decision"]}>
      <div className={styles["words"]} aria-live="polite" aria-atomic>
        {decision !== undefined && !said.includes(decision.reason) && (
          <>
            <h3>
              <WholeNames text={`${laneName(eventLog, decision.event.node)} ${decision.action}`} />
            </h3>{" "}
            <p>
              <WholeNames text={asSentence(eventLog, decision.reason)} />
            </p>
          </>
        )}
      </div>
      {decision?.compared && (
        <ComparedTable
          compared={decision.compared}
          about={decision.event.key}
          className={styles["compared"]}
        />
      )}
      {all.length > 1 && <Pager {...props} />}
    </div>
  );
}

/** Its size does not depend on the step, so that nothing moves around it. A strip lies below a timeline. */
export function StepDecision({ form }: { readonly form: "panel" | "low panel" | "strip" | "low strip" }) {
  const { all, shown } = useStepDecisions();
  return (
    <section
      ref={useScrollFocus<HTMLElement>()}
      className={styles["step"]}
      aria-label="Decision"
      data-part="decision"
      data-form={form}
      data-empty={all.length === 0}
    >
      <DecisionView
        all={all}
        place={shown === null ? 0 : all.indexOf(shown)}
        onTurn={(place) => showDecision(all[place]!)}
      />
    </section>
  );
}

/** The decisions in the step of a selected event. `said` is that event's own sentence. */
export function EventDecision(props: {
  readonly eventLog: EventLog;
  readonly event: RecordedEvent;
  readonly said: string;
}) {
  const { eventLog, event, said } = props;
  const [chosen, setChosen] = useState<number | null>(null);
  const all = decisionsAt(eventLog, event).filter(
    ({ reason, compared }) => compared !== undefined || !said.includes(reason),
  );
  if (all.length === 0) return null;
  const place = Math.min(chosen ?? all.indexOf(byWeight(all)[0]!), all.length - 1);
  return (
    <section aria-label="Decision of this step">
      <DecisionView all={all} place={place} onTurn={setChosen} said={said} />
    </section>
  );
}
