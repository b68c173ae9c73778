/** A bar beside the large ring, below its name and its value. */
import styles from "./ring.module.css";

export function Bar(props: {
  readonly name: string;
  readonly text: string;
  /** From 0 to 1. */
  readonly share: number;
  readonly colour: string;
}) {
  return (
    <p className={styles["method"]}>
      {props.name} <b>{props.text}</b>
      <span className={styles["track"]}>
        <span style={{ width: `${props.share * 100}%`, background: props.colour }} />
      </span>
    </p>
  );
}
