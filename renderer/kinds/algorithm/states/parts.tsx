/** What the views and the inspector of an algorithm share. */
import { labelTone } from "../../../../shared/kinds/algorithm/story/labels.ts";
import type { NodeAt } from "../../../../shared/kinds/algorithm/trace/states.ts";
import type { Json } from "../../../../shared/events/event.ts";
import { valueText } from "../../../../shared/trace/words/words.ts";
import { colourOf } from "../../../base/colours.ts";
import { useLab } from "../../../base/store.ts";
import styles from "./states.module.css";

/** A label in the colour of its band. */
export function LabelChip({ label }: { readonly label: string }) {
  const eventLog = useLab((state) => state.eventLog);
  const { strong, soft } = colourOf(labelTone(eventLog, label));
  return (
    <span className={styles["chip"]} style={{ color: strong, background: soft }}>
      {label}
    </span>
  );
}

/** The node's label, and whether it is down or a traitor. */
export function Standing({ label, isDown, snapshot }: NodeAt) {
  return (
    <>
      {label !== "" && <LabelChip label={label} />}
      {isDown && <span className={styles["alarm"]}>down</span>}
      {snapshot?.isTraitor === true && <span className={styles["alarm"]}>traitor</span>}
    </>
  );
}

/** A longer value is cut. The event's details have more of it. */
export function Value({ of, most = 300 }: { readonly of: Json | undefined; readonly most?: number }) {
  if (of === undefined) return <span className={styles["absent"]}>absent</span>;
  const text = valueText(of);
  const isCut = text.length > most;
  return (
    <code className={styles["value"]} title={isCut ? text.slice(0, 2_000) : undefined}>
      {isCut ? `${text.slice(0, most).toWellFormed()}…` : text}
    </code>
  );
}
