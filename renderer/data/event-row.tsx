import type { KeyboardEvent } from "react";
import { abbreviate } from "../../shared/text/abbreviate.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { failureOf, guessesOf, isWritten } from "../../shared/trace/imported/imported.ts";
import { sentenceOf } from "../../shared/trace/words/sentences.ts";
import { laneName } from "../../shared/trace/imported/sketched.ts";
import { describeTime } from "../../shared/trace/imported/times.ts";
import { writtenHappening, writtenRemarks } from "../../shared/trace/imported/written.ts";
import { labStore } from "../base/store.ts";
import { cx } from "../base/ui/cx.ts";
import { FailedSign } from "../base/ui/failed-sign.tsx";
import { Sign } from "../base/ui/sign.tsx";
import styles from "./event-log.module.css";
import { neighboursOf } from "../../shared/explain/causes/walk.ts";

/** The words of another program are all that it says, so no sentence repeats them. */
export const columnTitlesOf = (isImport: boolean, hasTimes: boolean): string[] => [
  "Event",
  hasTimes ? "Time" : "No times",
  "Node",
  ...(isImport ? ["What happened", "Message"] : ["Name", "What happened"]),
  "Follows",
  "Leads to",
];

export const laneLettersMax = 34;

export function EventRow(props: {
  readonly event: RecordedEvent;
  /** Position among all rows of the table, from 0. */
  readonly place: number;
  readonly height: number;
  /** The names of all lanes. */
  readonly lanes: readonly string[];
  readonly isSelected: boolean;
  /** True when the event happened after the cursor. */
  readonly isLater: boolean;
  /** True for the one row that can be reached with Tab. */
  readonly isReached: boolean;
  readonly onKeyDown: (stroke: KeyboardEvent, id: number) => void;
}) {
  const { event, isSelected } = props;
  const { eventLog, causality, select } = labStore.getState();
  const { causes, effects } = neighboursOf(event, eventLog, causality);
  const [lane, isOwn, isFailure] = [
    laneName(eventLog, event.node),
    isWritten(event),
    failureOf(event) !== null,
  ];
  const guess = guessesOf(event).join(" ");
  return (
    <tr
      aria-rowindex={props.place + 2}
      className={cx(
        styles["row"],
        isSelected && styles["selected"],
        props.isLater && styles["later"],
        isFailure && styles["failed"],
      )}
      style={{ height: props.height }}
    >
      <td className={styles["number"]}>{event.id}</td>
      <td className={styles["number"]}>{describeTime(eventLog, event)}</td>
      <td className={styles["node"]} title={lane}>
        {abbreviate(lane, props.lanes, laneLettersMax)}
      </td>
      <td>
        <button
          type="button"
          data-event={event.id}
          aria-pressed={isSelected}
          tabIndex={props.isReached ? 0 : -1}
          onClick={() => select({ kind: "event", id: event.id })}
          onKeyDown={(stroke) => props.onKeyDown(stroke, event.id)}
        >
          {isFailure ? <FailedSign /> : !isOwn && <Sign op={event.op} />}{" "}
          {isOwn ? writtenHappening(event, eventLog) : event.name}
        </button>
      </td>
      <td>
        {guess !== "" && (
          <span className={styles["guess"]} title={guess}>
            guess
          </span>
        )}
        {isOwn ? writtenRemarks(event, eventLog) : sentenceOf(event, eventLog)}
      </td>
      <td className={styles["number"]}>{causes.join(", ")}</td>
      <td className={styles["number"]}>{effects.join(", ")}</td>
    </tr>
  );
}
