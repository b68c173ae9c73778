/** A row of round options, such as nodes or small numbers. They are the browser's own inputs, so Enter sends the form. */
import { type CSSProperties, type ReactNode, useId } from "react";
import styles from "./picker.module.css";

interface PickerOption {
  readonly value: string;
  /** A few characters that fit into the circle. */
  readonly face: string;
  /** The full name, for screen readers and as a tooltip. */
  readonly label: string;
  readonly colour?: string;
  /** A word under the circle. */
  readonly note?: string | undefined;
  readonly isChosen: boolean;
  readonly isDisabled?: boolean;
}

export function Picker(props: {
  readonly label: string;
  readonly type: "radio" | "checkbox";
  readonly options: readonly PickerOption[];
  readonly hint?: ReactNode;
  readonly onPick: (value: string) => void;
}) {
  const name = useId();
  return (
    <fieldset className={styles["picker"]}>
      <legend>{props.label}</legend>
      <div className={styles["options"]}>
        {props.options.map(({ value, face, label, colour, note, isChosen, isDisabled }) => (
          <label key={value} title={label} style={{ "--colour": colour } as CSSProperties}>
            <input
              type={props.type}
              name={name}
              aria-label={label}
              checked={isChosen}
              disabled={isDisabled === true}
              onChange={() => props.onPick(value)}
            />
            <span className={styles["face"]} aria-hidden>
              {face}
            </span>
            {note !== undefined && (
              <span className={styles["note"]} aria-hidden>
                {note}
              </span>
            )}
          </label>
        ))}
      </div>
      {props.hint !== undefined && <p className={styles["note"]}>{props.hint}</p>}
    </fieldset>
  );
}
