/** One row of a list of steps. A click or Enter shows its details. */
import { clientOfRow } from "../../shared/explain/steps/words.ts";
import { memo, type ReactNode, useEffect, useLayoutEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import type { Step } from "../../shared/explain/steps/types.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { laneStyle, type Layout, percentAt } from "./layout.ts";
import type { StepRow } from "./rows.ts";
import styles from "./step-list.module.css";

/** Makes the link or button that shows a step in the timeline. */
export type TimelineLink = (step: Step, words: string) => ReactNode;

interface StepProps {
  readonly row: StepRow;
  readonly layout: Layout;
  readonly dot: number | undefined;
  readonly transaction: string | undefined;
  readonly isHidden: boolean;
  readonly isSelected: boolean;
  readonly isTabStop: boolean;
  readonly unfold: (fold: string) => void;
  readonly timelineLink: TimelineLink | undefined;
}

/** Hides a row so that the browser's search still finds its text, and then opens its fold. */
function useFolding({ row: { fold }, isHidden, unfold }: StepProps) {
  const item = useRef<HTMLLIElement>(null);
  // React knows `hidden` only as true or false.
  useLayoutEffect(() => {
    if (isHidden) item.current!.setAttribute("hidden", "until-found");
    else item.current!.removeAttribute("hidden");
  }, [isHidden]);
  useEffect(() => {
    if (fold === undefined) return undefined;
    const element = item.current!;
    // The browser scrolls to the match next, so the rows above it must be there.
    const found = () => flushSync(() => unfold(fold));
    element.addEventListener("beforematch", found);
    return () => element.removeEventListener("beforematch", found);
  }, [fold, unfold]);
  return item;
}

export const StepView = memo(function StepView(props: StepProps) {
  const { row, layout, dot, isHidden, isSelected, isTabStop, timelineLink } = props;
  const { step } = row;
  const item = useFolding(props);
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    if (isSelected) item.current!.scrollIntoView({ block: "nearest" });
  }, [isSelected, item]);
  const hasLink = step.events.length > 0 && timelineLink !== undefined;
  const hasDetails = hasLink || (step.details ?? []).length > 0;
  const at = layout.position(step);
  return (
    <li
      ref={item}
      className={styles["step"]}
      style={laneStyle(layout, step.lane)}
      data-kind={step.kind}
      data-minor={step.isMinor}
      data-unfinished={step.openUntil !== undefined || undefined}
      data-judged={step.verdict}
      data-fold={step.fold}
      aria-hidden={isHidden}
      aria-current={isSelected}
    >
      <div
        className={styles["row"]}
        role="presentation"
        // The keys click the button, with a count of 0. A drag that has selected text is not a click.
        onClick={({ detail }) => (detail === 0 || getSelection()?.isCollapsed !== false) && setOpen(!isOpen)}
      >
        <button
          type="button"
          className={styles["at"]}
          data-stop
          tabIndex={isTabStop ? 0 : -1}
          aria-label={[at, step.lane, step.text, step.fields, step.answer, step.verdict]
            .filter(Boolean)
            .join(", ")}
          aria-expanded={hasDetails ? isOpen : undefined}
        >
          {at}
        </button>
        <span className={styles["graph"]}>
          {dot !== undefined && step.fold !== "undelivered" && (
            <i data-dot style={{ left: percentAt(layout, dot) }} />
          )}
        </span>
        <div className={styles["cells"]}>
          <b className={styles["who"]}>{step.lane}</b> <Text {...props} />
          {(layout.hasAnswers || isHidden) && <Answer step={step} />}
          {(isHidden ? [null] : layout.stateColumns).map((lane) => (
            <States key={lane} lane={lane} row={row} layout={layout} />
          ))}
          {step.notes?.map((note, index) => (
            <small key={index} className={styles["note"]}>
              {note}
            </small>
          ))}
        </div>
      </div>
      {isOpen && hasDetails && (
        <div className={styles["details"]}>
          {step.details?.map(([label, text], index) => (
            <dl key={index}>
              <dt>{label}</dt>
              <dd>{text}</dd>
            </dl>
          ))}
          {hasLink && timelineLink(step, "Open this step in the timeline")}
        </div>
      )}
    </li>
  );
});

function Text({ row: { step }, layout, transaction }: StepProps) {
  const { text, fields, effects, arrow, lane } = step;
  const route = arrow && (arrow.from === lane ? ` to ${arrow.to}` : ` from ${arrow.from}`);
  return (
    <div className={styles["text"]}>
      <span className={styles["name"]}>{step.kind === "log" ? `log: ${text}` : text}</span>
      {fields && <span className={styles["fields"]}> {fields}</span>}
      {clientOfRow(step) && <small> by&nbsp;{step.client}</small>}
      {route && (layout.lanes.length > 0 ? <Aloud>{route}</Aloud> : <small>{route}</small>)}
      {transaction !== undefined && <small> {transaction.replace(" ", "\u00A0")}</small>}
      {arrow?.lost && <span className={styles["loss"]}> {arrow.lost}&nbsp;lost</span>}
      {effects?.map((effect, index) => (
        <p key={index}>{effect}</p>
      ))}
    </div>
  );
}

function Answer({ step: { answer, verdict } }: { readonly step: Step }) {
  return (
    <div className={styles["answer"]}>
      {[answer, verdict === "last right" && "the last correct response"].filter(Boolean).join(", ")}
    </div>
  );
}

/** `lane` is null in the column that all lanes share. */
function States({ lane, row, layout }: Pick<StepProps, "row" | "layout"> & { readonly lane: string | null }) {
  const states = [...row.states].filter(([node]) => lane === null || node === lane);
  return (
    <div className={styles["states"]}>
      {states.map(([node, state]) => {
        const tone = layout.stateTone(state);
        return (
          <p key={node} style={{ color: `var(--lc-${tone})`, background: `var(--lc-${tone}-soft)` }}>
            {states.length > 1 || (lane === null && node !== row.step.lane) ? (
              `${node}: `
            ) : (
              <Aloud>{node} is now </Aloud>
            )}
            {state}
          </p>
        );
      })}
    </div>
  );
}
