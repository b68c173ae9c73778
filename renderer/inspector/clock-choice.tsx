/** The heading of a table of event clocks: it switches between the two, and defines the one that is shown. */
import type { ReactNode } from "react";
import { clockWords, type EventClock, eventClocks } from "../../shared/trace/diagram/names.ts";
import { labStore } from "../base/store.ts";
import { WordChoice } from "../base/ui/toggle.tsx";
import styles from "./clock-table.module.css";

interface Props {
  readonly value: EventClock;
  /** False when a selected event has no diagram clock. */
  readonly hasBoth: boolean;
}

export function ClockChoice({ value, hasBoth }: Props): ReactNode {
  return (
    <div className={styles["choice"]}>
      <WordChoice
        label="Event clock"
        isLabelHidden
        options={eventClocks.map((name) => ({
          name,
          label: clockWords[name].title,
          about: `Counts ${clockWords[name].counts} (key T)`,
          isDisabled: name === "diagram" && !hasBoth,
        }))}
        value={value}
        onChange={(eventClock) => labStore.setState({ eventClock })}
      />
      <p>Counts {clockWords[value].counts}.</p>
    </div>
  );
}
