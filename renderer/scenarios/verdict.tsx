import { useState } from "react";
import { Check, ChevronDown, ChevronRight, CircleHelp, type LucideIcon, X } from "lucide-react";
import type { ExpectationResult, RunVerdict } from "../../shared/scenario/run.types.ts";
import { useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { plural } from "../base/format.ts";
import { openSession, pointAt } from "./open.ts";
import styles from "./verdict.module.css";
import { verdictTitles, describeVerdict } from "./describe.ts";
import { explainVerdict } from "../../shared/explain/causes/verdict.ts";
import { inquiryOf, showExplanation } from "../causes/asking.ts";

const icons: Record<ExpectationResult["verdict"], LucideIcon> = {
  holds: Check,
  violated: X,
  unknown: CircleHelp,
};

/**
 * Each expectation with the result, folded under an answer in plain words. A click goes to the events that prove it,
 * one after the other.
 */
export function Verdict(props: {
  readonly verdict: RunVerdict;
  readonly session: string | null;
  readonly isFolded: boolean;
}) {
  const { verdict, session } = props;
  const [isOpen, setOpen] = useState(false);
  const toggle = () => setOpen(!isOpen);
  return (
    <>
      <output className={styles["whole"]} data-verdict={verdict.verdict}>
        {props.isFolded ? (
          <Button icon={isOpen ? ChevronDown : ChevronRight} aria-expanded={isOpen} onClick={toggle}>
            {describeVerdict(verdict)}
          </Button>
        ) : (
          describeVerdict(verdict)
        )}
      </output>
      {(isOpen || !props.isFolded) && (
        <ul className={styles["list"]} aria-label="Expectations">
          {verdict.results.map((result, index) => (
            <li key={index}>
              <Result result={result} session={session} />
              {session !== null && result.proof.length > 0 && (
                <Button variant="quiet" onClick={() => explain(session, result, index)}>
                  Why?
                </Button>
              )}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

const explain = (session: string, result: ExpectationResult, index: number): void =>
  void openSession(session, () => showExplanation(explainVerdict(inquiryOf(), result, { result: index })));

function Result(props: { readonly result: ExpectationResult; readonly session: string | null }) {
  const { result, session } = props;
  const { proof } = result;
  const place = useLab(({ selection, marked }) =>
    selection?.kind === "event" && isMarked(marked, proof) ? proof.indexOf(selection.id) : -1,
  );
  const [first] = proof;
  if (first === undefined || session === null) {
    return (
      <div className={styles["result"]} data-verdict={result.verdict}>
        <ResultSummary result={result} />
      </div>
    );
  }
  const show = () => {
    const selected = proof[(place + 1) % proof.length] ?? first;
    void openSession(session, () => pointAt(proof, selected));
  };
  return (
    <button
      type="button"
      className={styles["result"]}
      data-verdict={result.verdict}
      aria-pressed={place !== -1}
      title={
        proof.length === 1 ? "Show the event that proves it" : "Show the events that prove it, one by one"
      }
      onClick={show}
    >
      <ResultSummary result={result} />
      <span className={styles["proof"]}>
        {place === -1 ? plural(proof.length, "event") : `event ${place + 1} of ${proof.length}`}
      </span>
    </button>
  );
}

/** Whether the timeline marks exactly these events. */
const isMarked = (marked: ReadonlySet<number>, proof: readonly number[]) =>
  marked.size === new Set(proof).size && proof.every((id) => marked.has(id));

function ResultSummary({
  result: { verdict, words, found, notes = [] },
}: {
  readonly result: ExpectationResult;
}) {
  const Icon = icons[verdict];
  return (
    <>
      <Icon className={styles["icon"]} aria-hidden />
      <span className={styles["what"]}>
        <span className={styles["text"]}>
          <b>{verdictTitles[verdict]}</b> {words}
        </span>
        <span className={styles["found"]}>{found}</span>
        {notes.map((note) => (
          <span key={note} className={styles["found"]}>
            Note: {note}
          </span>
        ))}
      </span>
    </>
  );
}
