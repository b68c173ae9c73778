/** A list of facts, each with a button that copies it. */
import { Fragment } from "react";
import styles from "./copied-list.module.css";
import { CopyButton } from "./copy-button.tsx";

export interface Copied {
  readonly name: string;
  /** Its name inside a sentence. */
  readonly what: string;
  readonly text: string;
  /** Keeps a long text to one line, by cutting off its start or its end. The tooltip and the copy are whole. */
  readonly cut?: "start" | "end" | undefined;
}

export function CopiedList({ rows }: { readonly rows: readonly Copied[] }) {
  return (
    <dl className={styles["copied"]}>
      {rows.map(({ name, what, text, cut }) => (
        <Fragment key={name}>
          <dt>{name}</dt>
          <dd className={styles["text"]} data-cut={cut} title={cut && text}>
            <span dir="ltr">{text}</span>
          </dd>
          <CopyButton what={what} text={text} />
        </Fragment>
      ))}
    </dl>
  );
}
