import type { KeyboardEvent } from "react";
import type { RecordedEvent } from "../../shared/trace/event.ts";
import { sentenceOf } from "../../shared/trace/sentences.ts";
import { labStore } from "../base/store.ts";
import { cx } from "../base/ui/cx.ts";
import { Sign } from "../base/ui/sign.tsx";
import { elapsed } from "../base/words.ts";
import styles from "./event-log.module.css";

export const columnTitles = ["Event", "Time", "Node", "Name", "What happened", "Follows", "Leads to"];

export function EventRow(props: {
  readonly event: RecordedEvent;
  /** Position among all rows of the table, from 0. */
  readonly place: number;
  readonly height: number;
  readonly isSelected: boolean;
  /** True when the event happened after the cursor. */
  readonly isLater: boolean;
  /** True for the one row that can be reached with Tab. */
  readonly isReached: boolean;
  readonly onKeyDown: (stroke: KeyboardEvent, id: number) => void;
}) {
  const { event, isSelected } = props;
  const { history, causality, select } = labStore.getState();
  return (
    <tr
      aria-rowindex={props.place + 2}
      className={cx(styles["row"], isSelected && styles["selected"], props.isLater && styles["later"])}
      style={{ height: props.height }}
    >
      <td className={styles["number"]}>{event.id}</td>
      <td className={styles["number"]}>{elapsed(event.at - history.first, 1)}</td>
      <td className={styles["node"]}>{event.node}</td>
      <td>
        <button
          type="button"
          data-event={event.id}
          aria-pressed={isSelected}
          tabIndex={props.isReached ? 0 : -1}
          onClick={() => select({ kind: "event", id: event.id })}
          onKeyDown={(stroke) => props.onKeyDown(stroke, event.id)}
        >
          <Sign op={event.op} /> {event.name}
        </button>
      </td>
      <td>{sentenceOf(event, history)}</td>
      <td className={styles["number"]}>{causality.causes(event.id).join(", ")}</td>
      <td className={styles["number"]}>{causality.effects(event.id).join(", ")}</td>
    </tr>
  );
}
