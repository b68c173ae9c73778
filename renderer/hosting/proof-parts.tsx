/** The words of a proof: its headline above the timeline, and its sentences and steps in the inspector. */
import { useMemo } from "react";
import { sentenceOf } from "../../shared/trace/sentences.ts";
import { kindIn } from "../base/kind-views.ts";
import { showEvent } from "../base/show-event.ts";
import { type Proved, showProof, showWholeRun, useProof, useShownProof } from "../base/shown-proof.ts";
import { labStore, selectEvent } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Link, Section } from "../base/ui/event-parts.tsx";
import inspector from "../base/ui/inspector.module.css";
import { elapsed } from "../base/format.ts";
import styles from "./proof.module.css";

/** It leads from the proof to the whole run, and back. */
export function ProofHeadline() {
  const [{ proved }, isShown] = [useProof(), useShownProof() !== null];
  if (proved === null) return null;
  const { proof, eventLog } = proved;
  return (
    <section className={styles["headline"]} aria-label="Why the run failed" data-large={isShown}>
      <p>{proof.headline}</p>
      {isShown ? (
        <Button onClick={showWholeRun}>Show the whole run</Button>
      ) : (
        proof.steps.some(({ event }) => eventLog.event(event)) && (
          <Button onClick={showProof}>Show the proof</Button>
        )
      )}
    </section>
  );
}

function go(id: number): void {
  if (labStore.getState().eventLog.event(id) === undefined) void showEvent(id);
  else selectEvent(id);
}

/** Without the headline, which stands above the timeline. */
const sentencesOf = ({ text, headline }: Proved["proof"]): string[] =>
  text
    .split(/(?<=\.)\s+(?=[A-Z]|n?\d)/)
    .filter((sentence, index, all) => index > 0 || all.length === 1 || sentence !== `${headline}.`);

export function ProofOverview({ proof, eventLog }: Proved) {
  const told = useMemo(
    () => kindIn(eventLog).hosting?.explainProof?.(eventLog, proof) ?? null,
    [eventLog, proof],
  );
  const ids =
    told?.sentences.flatMap(({ events }) => events.slice(-1)) ?? proof.steps.map(({ event }) => event);
  const steps = ids.flatMap((id) => {
    const [event, role] = [eventLog.event(id), proof.steps.find((step) => step.event === id)?.role];
    return event === undefined ? [] : [{ event, role }];
  });
  return (
    <article className={inspector["inspector"]} aria-label="Proof">
      <header>
        <h2 className={styles["alarm"]}>{told === null ? "The run failed" : "What the check found"}</h2>
        {sentencesOf({ ...proof, text: told?.answer ?? proof.text }).map((sentence, index) => (
          <p key={index} className={styles["sentence"]}>
            {sentence}
          </p>
        ))}
      </header>
      {steps.length > 0 && (
        <Section title={steps.length === 1 ? "The step that shows it" : "The steps that show it"}>
          <ol className={styles["steps"]}>
            {steps.map(({ event, role }, index) => (
              <li key={index} data-role={role}>
                <span className={inspector["quiet"]}>{elapsed(event.at - eventLog.first, 1)}</span>
                <Link onClick={() => go(event.id)}>{sentenceOf(event, eventLog)}</Link>
              </li>
            ))}
          </ol>
        </Section>
      )}
    </article>
  );
}
