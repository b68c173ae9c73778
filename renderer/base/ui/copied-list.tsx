/** A list of facts, each with a button that copies it. */
import { Fragment } from "react";
import styles from "./copied-list.module.css";
import { CopyButton } from "./copy-button.tsx";

export interface Copied {
  readonly name: string;
  /** Its name inside a sentence. */
  readonly what: string;
  readonly text: string;
  /** True for a long text, which then stands below its name. */
  readonly isLong?: boolean;
}

export function CopiedList({ rows }: { readonly rows: readonly Copied[] }) {
  return (
    <dl className={styles["copied"]}>
      {rows.map(({ name, what, text, isLong }) => (
        <Fragment key={name}>
          <dt data-long={isLong}>{name}</dt>
          <dd className={styles["text"]}>{text}</dd>
          <CopyButton what={what} text={text} />
        </Fragment>
      ))}
    </dl>
  );
}
